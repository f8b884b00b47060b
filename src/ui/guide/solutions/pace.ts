/**
 * Time while the guide plays a solution. The simulator stays paused and is advanced in short slices, so a solution
 * sees the same timing on a slow computer as in `drydock labs`. Real nodes are polled.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import { host, simulated } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { sleep, syncState } from '../../state/cluster-waits.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { injectFaults } from '../steps/step-clock.ts';
import { PATIENCE_US, type Pace } from './perform.ts';

/** Most commands finish at once, so slices start short. */
const FIRST_SLICE_US = SECOND_US / 20;
const LONGEST_SLICE_US = SECOND_US;
const POLL_MS = 100;

/** Resumes the simulator and waits until the page knows, so that the guide's pause never looks like the user's. */
export async function resumeClock(): Promise<void> {
  host().resume();
  const isBehind = async () =>
    useCluster.getState().clock.paused && host().can.pacing && !(await simulated().clock()).paused;
  while (await isBehind()) await sleep(POLL_MS / 5);
}

/** Pauses the simulator and returns its pace. `onSlice` runs before each look at a condition, and may throw. */
export async function fastForward(onSlice?: (isSynced: boolean) => void): Promise<Pace> {
  const { pacing } = host().can;
  host().pause();
  const readClock = async () =>
    pacing ? (await simulated().clock()).now : performance.now() * 1000;
  let now = await readClock();
  const advance = async (us: number) => {
    const { due } = useLab.getState();
    if (pacing) await simulated().runTo(Math.ceil(Math.min(now + us, ...due.map(({ at }) => at))));
    else await sleep(POLL_MS);
    now = await readClock();
    await injectFaults(pacing ? now : useCluster.getState().clock.now);
  };
  return {
    now: () => now,
    async until(holds, { limitUs = PATIENCE_US, readsState = false } = {}) {
      now = await readClock();
      const end = now + limitUs;
      for (let slice = FIRST_SLICE_US; ; slice = Math.min(LONGEST_SLICE_US, slice * 1.5)) {
        if (readsState) await syncState();
        onSlice?.(readsState);
        if (await holds()) return true;
        if (now >= end) return false;
        await advance(Math.min(readsState ? Math.max(slice, SECOND_US / 4) : slice, end - now));
      }
    },
  };
}
