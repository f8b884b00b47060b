/** The schedule for reading a node's files again. */
import { currentMode } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { newestInput } from '../../state/command-store.ts';
import { pauseAfter, SOON_MS, startPoll } from '../../state/poll.ts';

/** Reads now, and whenever files may have changed. */
export function followFiles(read: () => Promise<void>, everyMs: number) {
  const poll = startPoll(read, () => undefined);
  let input = newestInput();
  const unsubscribe = useCluster.subscribe((now, before) => {
    // A drop changes files even while time is paused.
    if (input !== newestInput()) poll.request(SOON_MS);
    else poll.request(pauseAfter(now, before, everyMs, currentMode() === 'real'));
    input = newestInput();
  });
  const stop = () => {
    poll.stop();
    unsubscribe();
  };
  return { readNow: () => poll.request(0), stop };
}
