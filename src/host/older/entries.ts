/** Conversion of the Raft log entries of earlier simulator builds, which describe their contents in English. */
import type { EntryChange, RaftLogEntry } from '../../api/index.ts';

interface OlderEntry extends RaftLogEntry {
  /** "2 running, 1 shutdown" or "node2 ready". */
  readonly about?: string;
  /** The service or the task that `about` refers to. */
  readonly of?: string;
}

const WRITE =
  /^(service|node|network|secret|config) (\S+) (?:(create|update|remove)d|rolled back)$/;

export function changeOfOlderEntry({ kind, summary, about, of }: OlderEntry): EntryChange {
  if (kind === 'empty') return { kind: 'leader' };
  if (summary === 'swarm updated') return { kind: 'update-swarm', isByClient: true };
  const [, object, name = '', verb] = WRITE.exec(summary) ?? [];
  if (object !== undefined) {
    if (verb === undefined) return { kind: 'rollback', name, isByClient: true };
    return { kind: verb as 'create' | 'update' | 'remove', object, name, isByClient: true };
  }
  const text = about?.replace(/\bmade\b/, 'created').replaceAll('to stop', 'stopping') ?? summary;
  return { kind: 'described', names: of === undefined ? [text] : [`${of}: ${text}`, of] };
}
