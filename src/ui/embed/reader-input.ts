/** The input in an embed: its commands, and the reader's own input as opposed to that of its scripts. */
import { joinLines, SECOND_US } from '../../lib/base/index.ts';
import { simulated } from '../state/cluster.ts';
import { useCommands } from '../state/command-store.ts';
import type { ClusterEvents } from './embed-api.ts';

type Listener = (input: ClusterEvents['interact']) => void;

const KEPT_LINES = 20;

let listener: Listener | undefined;
/** The lines that scripts have sent, and that the cluster hasn't reported yet. */
let scripted: string[] = [];

const squeezed = (line: string) => line.replace(/[\s\\]/g, '');

export function noteScripted(line: string): void {
  scripted = [...scripted, squeezed(line)].slice(-KEPT_LINES);
}

export const noteReset = (at: number): void =>
  listener?.({ kind: 'reset', seconds: at / SECOND_US });

function takeScripted(text: string): boolean {
  // A command of several lines is reported by one of them.
  const at = scripted.findIndex((line) => line.includes(squeezed(text)));
  scripted = scripted.filter((_, i) => i !== at);
  return at >= 0;
}

/** The initial commands ended at the time `since`. */
export function watchReader(since: number, onInput: Listener): void {
  listener = onInput;
  scripted = [];
  let isTouched = false;
  const onKey = ({ target, key }: KeyboardEvent) => {
    isTouched = true;
    const isInTerminal = target instanceof Element && target.closest('.xterm') !== null;
    if (!isInTerminal || /^(Shift|Control|Alt|Meta|F6)$/.test(key)) return;
    // The cluster answers this before it gets the key.
    void simulated()
      .clock()
      .then(({ now }) => onInput({ kind: 'key', seconds: now / SECOND_US }));
  };
  document.addEventListener('keydown', onKey, true);
  document.addEventListener('pointerdown', () => (isTouched = true), true);
  const seen = new Set<number>();
  /** The reader's commands that haven't changed anything so far. */
  const own = new Set<number>();
  useCommands.subscribe(({ commands }) => {
    for (const { id, at, text, changes, by } of commands) {
      const isNew = !seen.has(id) && at > since && by === undefined;
      if (isNew && !takeScripted(text) && isTouched) own.add(id);
      seen.add(id);
      if (changes && own.delete(id)) onInput({ kind: 'change', seconds: (at - 1) / SECOND_US });
    }
  });
}

/** Reports each command from the time `since` on, as the shell read it. The screen may lag behind the keys. */
export function watchCommands(
  since: number,
  onCommand: (command: ClusterEvents['command']) => void,
): void {
  const unread = new Set<number>();
  useCommands.subscribe(({ commands, traces }, before) => {
    const known = new Set(before.commands.map(({ id }) => id));
    for (const { id, at, node, text, did, facts } of commands) {
      if (did === 'type' && at >= since && !known.has(id)) unread.add(id);
      // An earlier simulator build has no traces.
      if ((traces && !facts) || !unread.delete(id)) continue;
      onCommand({ node, text: joinLines(facts?.lines[0]?.text ?? text).trim() });
    }
  });
}
