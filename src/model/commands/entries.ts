/** The contents of Raft log entries. */
import type { EntryChange, RaftLogEntry } from '../../api/index.ts';
import { changeOfOlderEntry } from '../../host/index.ts';

export const entryChange = (entry: RaftLogEntry): EntryChange =>
  entry.change ?? changeOfOlderEntry(entry);

/** Whether an entry is a write through the Engine API, rather than the swarm's own follow-up work. */
export const isClientWrite = (entry: RaftLogEntry): boolean =>
  entryChange(entry).isByClient === true;
