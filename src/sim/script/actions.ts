/** The actions of the script language (docs/reference/lab-syntax.md#scripts), as plain data. */

/** The target of typed input: `node1`, or `node1:2` for a second shell on that node. */
export interface Shell {
  /** A node's name, or `leader`. */
  readonly node: string;
  /** Zero-based index of the shell on its node. Defaults to 0, the main shell. */
  readonly slot?: number;
}

export const shellName = ({ node, slot = 0 }: Shell): string =>
  slot === 0 ? node : `${node}:${slot + 1}`;

/** `number` is the part after the colon in `node1:2`, if any. */
export function shellOf(node: string, number: string | number | undefined): Shell {
  const slot = Number(number ?? 1) - 1;
  return { node: node.toLowerCase(), ...(slot > 0 && { slot }) };
}

/** What to wait for after typing a line: the shell's prompt, a program's prompt, or just a moment. */
export type Typed = 'shell' | 'program' | 'moment';

export interface NodeCommand {
  readonly node: string;
  readonly text: string;
}

export interface Condition {
  readonly sentence: string;
  /** The command that decides the condition, if the nodes' state can't. */
  readonly script?: NodeCommand;
}

export type Action = (
  | { readonly kind: 'command'; readonly command: Shell & NodeCommand; readonly typed?: Typed }
  /** Keystrokes, each as the bytes that a terminal sends for it. */
  | ({ readonly kind: 'keys'; readonly keys: readonly string[] } & Shell)
  | { readonly kind: 'chaos'; readonly line: string }
  /** `written` is the condition before it was normalized. */
  | { readonly kind: 'wait'; readonly check: Condition; readonly written?: string }
  | { readonly kind: 'pause'; readonly seconds: number }
) & {
  /** Whether `{leader}` in the text is a placeholder. */
  readonly namesLeader?: boolean;
};

/** A lab's `setup` block, which runs without a terminal and must succeed. */
export type Setup = { readonly kind: 'script' } & NodeCommand;

/** The names of the shells that get keys or a program's input, and therefore need a terminal. */
export const interactiveShells = (actions: readonly Action[]): string[] =>
  actions.flatMap((action) => {
    if (action.kind === 'keys') return shellName(action);
    return action.kind === 'command' && action.typed === 'program' ? shellName(action.command) : [];
  });
