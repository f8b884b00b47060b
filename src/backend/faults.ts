/**
 * Faults of the backend's own code that nobody else answers for. All clusters end with its process, so it says
 * them in its log and goes on.
 */
import { noteFault } from '../lib/base';

const SAID_MAX = 100;
const said = new Set<string>();

/** Each is said once: what a timer meets again and again would fill the log. */
export function logFault(where: string, thrown: unknown): void {
  const { message } = noteFault(undefined, 'request', where, thrown);
  const line = `${where}: ${message}`;
  if (said.has(line)) return;
  if (said.size >= SAID_MAX) said.clear();
  said.add(line);
  console.error(thrown instanceof Error && thrown.stack ? `${line}\n${thrown.stack}` : line);
}

/** For work that nobody waits for. */
export function logged(where: string): (thrown: unknown) => void {
  return (thrown) => logFault(where, thrown);
}

/** Whatever is left over, rejected promises too. */
export function outliveFaults(): void {
  process.on('uncaughtException', logged('unexpected'));
}

export function sentenceOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}
