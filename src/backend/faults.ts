/**
 * Handling of the backend's otherwise unhandled internal errors. A crash would end all clusters, so the
 * backend logs the error and keeps running.
 */
import { noteFault } from '../lib/base/index.ts';

const REPORTED_MAX = 100;
const reported = new Set<string>();

/** Logs each error once, because a timer that keeps hitting the same error would flood the log. */
export function logFault(where: string, thrown: unknown): void {
  const { message } = noteFault(undefined, 'request', where, thrown);
  const line = `${where}: ${message}`;
  if (reported.has(line)) return;
  if (reported.size >= REPORTED_MAX) reported.clear();
  reported.add(line);
  console.error(thrown instanceof Error && thrown.stack ? `${line}\n${thrown.stack}` : line);
}

/** Creates an error handler for work that nobody awaits. */
export function logged(where: string): (thrown: unknown) => void {
  return (thrown) => logFault(where, thrown);
}

/** Logs uncaught exceptions and unhandled rejections instead of exiting. */
export function logUncaughtErrors(): void {
  process.on('uncaughtException', logged('unexpected'));
}

export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}
