/** The test of a fix that nobody asked for. The cluster waits during a test, so this one gives way to the user. */
import type { Sandbox } from '../../../host/index.ts';
import { sleep } from '../../state/cluster-waits.ts';
import { useSeek } from '../../state/seek.ts';

interface Copier {
  sandbox(): Sandbox | Promise<Sandbox>;
}

/** Longer than the gap between two keys of a command. */
const REST_MS = 700;
const POLL_MS = 100;

let activeAt = -Infinity;
for (const type of ['keydown', 'input', 'paste', 'pointerdown'])
  addEventListener(type, () => (activeAt = performance.now()), { capture: true, passive: true });

const isResting = () => performance.now() - activeAt >= REST_MS && !useSeek.getState().underway;

class Interrupted extends Error {}

/**
 * Runs `trial` while the user rests. A key or a click ends it before its next step, and it starts over after the
 * next rest. Resolves to undefined once the result isn't wanted.
 */
export async function whileResting<T>(
  host: Copier,
  isWanted: () => boolean,
  trial: (host: Copier) => Promise<T>,
): Promise<T | undefined> {
  const sandbox = async (): Promise<Sandbox> => {
    const copy = await host.sandbox();
    return {
      step: (step) =>
        isResting() && isWanted() ? copy.step(step) : Promise.reject(new Interrupted()),
      close: () => copy.close(),
    };
  };
  for (; isWanted(); await sleep(POLL_MS)) {
    try {
      if (isResting()) return await trial({ sandbox });
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
    }
  }
  return undefined;
}
