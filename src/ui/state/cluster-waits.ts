/** Waits for the cluster that end the same way on a slow computer as on a fast one. */
import { host, simulated } from './cluster.ts';
import { useCluster } from './cluster-store.ts';

const POLL_MS = 50;
/** The clock may be moved during a wait, so it is read again after this long. */
const RETRY_MS = 1000;

export const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/**
 * Waits until the page has the simulator's current state. Updates otherwise lag behind it, and behind the
 * terminals. `onSynced` runs in that very update, because later ones may arrive together with it.
 */
export async function syncState(onSynced?: () => void): Promise<void> {
  if (!host().can.pacing) return onSynced?.();
  let { now } = await simulated().clock();
  const synced = new Promise<true>((resolve) => {
    const unsubscribe = useCluster.subscribe(({ clock }, before) => {
      if (clock === before.clock || (clock.paused ? clock.now !== now : clock.now < now)) return;
      unsubscribe();
      onSynced?.();
      resolve(true);
    });
  });
  for (;;) {
    const unanswered = simulated()
      .refresh()
      .then(() => sleep(RETRY_MS));
    if (await Promise.race([synced, unanswered])) return;
    ({ now } = await simulated().clock());
  }
}

/**
 * Waits until the condition holds, for up to `ms` on the cluster's clock. A simulator that falls behind the wall
 * clock therefore gets more time.
 */
export async function waitInCluster(holds: () => boolean, ms: number): Promise<void> {
  if (holds()) return;
  const readClock = () => (host().can.pacing ? simulated().clock() : undefined);
  const start = await readClock();
  for (let waited = 0; !holds(); waited += POLL_MS) {
    if (waited >= ms) {
      const clock = await readClock();
      if (!clock || !start) return;
      const isOver = Math.abs(clock.now - start.now) >= ms * 1000 * Math.min(1, clock.speed);
      if (isOver || clock.paused) return syncState();
    }
    await sleep(POLL_MS);
  }
}
