/**
 * The runs that tabs have open. Web Locks know them exactly, but need a secure context, so tabs also tell each
 * other.
 */
import { ownKey } from '../../kit/own-storage.ts';

const LOCK = 'drydock-run-';
const CHANNEL = ownKey('drydock.open-runs');
/** The time that other tabs get to answer. */
const ANSWER_MS = 500;

const locks = () => navigator.locks as LockManager | undefined;

/** Without Web Locks there are none: an open run then counts as free, and is copied. */
export async function lockedRuns(): Promise<string[]> {
  const { held = [] } = (await locks()?.query()) ?? {};
  return held.flatMap(({ name = '' }) => (name.startsWith(LOCK) ? name.slice(LOCK.length) : []));
}

/** The IDs of the runs that are open in any tab. */
export async function openRuns(): Promise<string[]> {
  if (locks()) return lockedRuns();
  const ids: string[] = [];
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = ({ data }) => typeof data === 'string' && ids.push(data);
  // `null` is the question, and a run's ID is an answer.
  channel.postMessage(null);
  await new Promise((resolve) => setTimeout(resolve, ANSWER_MS));
  channel.close();
  return ids;
}

let release: (() => void) | undefined;

/** Holds the run until this tab closes or moves on to another. False if another tab has locked it. */
export function holdRun(id: string): Promise<boolean> {
  const manager = locks();
  release?.();
  if (!manager) {
    const channel = new BroadcastChannel(CHANNEL);
    channel.onmessage = ({ data }) => data === null && channel.postMessage(id);
    release = () => channel.close();
    return Promise.resolve(true);
  }
  const held = new Promise<void>((resolve) => (release = resolve));
  return new Promise((resolve) => {
    void manager.request(LOCK + id, { ifAvailable: true }, (lock) => {
      resolve(lock !== null);
      return lock ? held : undefined;
    });
  });
}
