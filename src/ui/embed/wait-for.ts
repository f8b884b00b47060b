/** Waits of scripts: for a sentence that labs know, or for a text in a terminal. */
import { stripControls } from '../../labs';
import { parseSentence, plainSentence } from '../../labs/texts';
import { useCluster } from '../state/cluster-store';
import { onPrinted } from '../terminal/terminal-session';

/** Kept of each terminal's output. */
const PRINTED_MAX = 20_000;
const US = 1_000_000;

/** What each machine's terminals have printed since a script typed there. */
let printed: Readonly<Record<string, string>> = {};
const lookers = new Set<() => void>();

export function listenToTerminals(): void {
  onPrinted((node, text) => {
    const all = (printed[node] ?? '') + stripControls(text);
    printed = { ...printed, [node]: all.slice(-PRINTED_MAX) };
    for (const look of lookers) look();
  });
}

export function forgetPrinted(node: string): void {
  printed = { ...printed, [node]: '' };
}

/** So many seconds of the cluster's time. */
export async function pass(seconds: number): Promise<void> {
  const end = useCluster.getState().clock.now + seconds * US;
  await new Promise<void>((resolve) => {
    const stop = useCluster.subscribe(({ clock }) => {
      if (clock.now < end) return;
      stop();
      resolve();
    });
  });
}

/** Rejects once so many seconds of the cluster's time have passed. */
export function waitFor(what: string, seconds = Infinity): Promise<void> {
  const check = parseSentence(plainSentence(what));
  const { now } = useCluster.getState().clock;
  const holds = () => {
    if (!check) return Object.values(printed).some((text) => text.includes(what));
    const { screens, requests } = useCluster.getState();
    return check.evaluate({ screens, requests, printed }).done;
  };
  return new Promise((resolve, reject) => {
    const end = (how: () => void) => {
      stop();
      lookers.delete(look);
      how();
    };
    const look = () => {
      if (holds()) return end(resolve);
      if (useCluster.getState().clock.now < now + seconds * US) return;
      const kind = check ? 'was not so' : 'is no sentence that labs know, and was not printed';
      end(() => reject(new Error(`"${what}" ${kind} within ${seconds} s`)));
    };
    const stop = useCluster.subscribe(look);
    lookers.add(look);
    look();
  });
}
