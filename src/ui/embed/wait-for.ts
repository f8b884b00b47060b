/**
 * Waits for scripts: until a lab check passes, or a terminal prints some text.
 * Untranslated: the embed API's errors are for programmers.
 */
import { stripControls } from '../../labs/index.ts';
import { parseSentence, plainSentence } from '../../labs/texts.ts';
import { useCluster } from '../state/cluster-store.ts';
import { onPrinted } from '../terminal/terminal-session.ts';
import { checkView } from '../state/check-view.ts';

/** How much of each terminal's output is kept. */
const PRINTED_MAX = 20_000;
const US = 1_000_000;

/** Each node's terminal output since a script last typed there. */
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

/** Waits for `us` of virtual time. */
export async function pass(us: number): Promise<void> {
  const end = useCluster.getState().clock.now + us;
  await new Promise<void>((resolve) => {
    const stop = useCluster.subscribe(({ clock }) => {
      if (clock.now < end) return;
      stop();
      resolve();
    });
  });
}

/** Rejects after `seconds` of virtual time. */
export function waitFor(
  what: string,
  seconds = Infinity,
  check = parseSentence(plainSentence(what)),
): Promise<void> {
  if (useCluster.getState().outline)
    void import('../views/large/follow.ts').then((m) => m.followNodesIn(what));
  const { now } = useCluster.getState().clock;
  const holds = () => {
    if (!check) return Object.values(printed).some((text) => text.includes(what));
    return check.evaluate({ ...checkView(), printed }).done;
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
      const kind = check ? 'did not become true' : 'is not a known check, and was not printed';
      end(() => reject(new Error(`"${what}" ${kind} within ${seconds} s`)));
    };
    const stop = useCluster.subscribe(look);
    lookers.add(look);
    look();
  });
}
