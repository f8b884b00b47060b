/** The "not simulated" notices that are still open. `chaos limits` lists all of them. */
import { create } from 'zustand';
import { isMinorNotice, noticeKind, type RaisedNotice } from '../../../api/index.ts';
import { isPlanted } from '../../../labs/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { lastChange, useCommands } from '../../state/command-store.ts';
import { useSeek } from '../../state/seek.ts';

export const noticeKey = ({ subject, text }: RaisedNotice): string => `${subject}\n${text}`;

const useDismissed = create<ReadonlySet<string>>(() => new Set<string>());
/** The ID of the latest command at the time of each notice. */
const raisedBy = new Map<string, number>();

const raised = () => useCluster.getState().notices ?? [];
const lastId = () => useCommands.getState().commands.at(-1)?.id ?? 0;

export function dismissNotices(notices = raised()): void {
  useDismissed.setState((keys) => new Set([...keys, ...notices.map(noticeKey)]), true);
}

/** The newest comes first. */
export function useNotices(): RaisedNotice[] {
  const all = useCluster((s) => s.notices) ?? [];
  const dismissed = useDismissed();
  // A reload doesn't bring back what the user has read.
  const read = useSeek((s) => s.reopened?.notices)?.map(noticeKey) ?? [];
  const isOpen = (key: string) => !dismissed.has(key) && !read.includes(key);
  const lab = useLab((s) => s.isStarted && s.lab);
  const isForeign = useLab((s) => s.isForeign);
  const isIntended = (notice: RaisedNotice) =>
    lab && noticeKind(notice) === 'offer' && isPlanted(notice.subject, lab, !isForeign);
  return all
    .filter((notice) => isOpen(noticeKey(notice)) && !isIntended(notice) && !isMinorNotice(notice))
    .reverse();
}

export const isFromLastCommand = (notice: RaisedNotice): boolean =>
  (raisedBy.get(noticeKey(notice)) ?? lastId()) === lastId();

useCluster.subscribe(({ notices = [] }) => {
  // The same update may bring the command.
  for (const key of notices.map(noticeKey))
    if (!raisedBy.has(key)) queueMicrotask(() => raisedBy.set(key, lastId()));
});
// A notice is about its command, and may be false after the next change.
useCommands.subscribe(({ commands }) => {
  const { id = 0, facts } = lastChange(commands) ?? {};
  const older = raised().filter(
    (notice) =>
      (raisedBy.get(noticeKey(notice)) ?? id) < id &&
      !useDismissed.getState().has(noticeKey(notice)),
  );
  if (older.length > 0 && facts?.status === 0 && (facts.docker.length > 0 || facts.changesHost))
    dismissNotices(older);
});
useLab.subscribe(({ progress }, before) => {
  if (progress.step !== before.progress.step) dismissNotices();
});
