/** The process's own signal listeners, noted before a library that adds some is imported. */
import { constants } from 'node:os';

const signals = Object.keys(constants.signals) as NodeJS.Signals[];
// Node ignores this signal, so that a write past `ulimit -f` fails. Removing its last listener would undo that.
if (process.listenerCount('SIGXFSZ') === 0) process.on('SIGXFSZ', () => undefined);
const own = new Set(signals.flatMap((signal) => process.listeners(signal)));

export function removeLaterSignalListeners(): void {
  for (const signal of signals)
    for (const listener of process.listeners(signal))
      if (!own.has(listener)) process.off(signal, listener);
}
