/**
 * The parser of the script language (docs/reference/lab-syntax.md#scripts). Solutions, demos, what-ifs, embeds and
 * transcript tests all use it. Each can add directives of its own, such as a solution's `write`.
 */
import { shellOf, type Action, type Shell } from './actions.ts';
import { conditionOf } from './conditions.ts';
import { keysOf } from './keys.ts';
import { placeholdersIn } from './values.ts';

export interface ScriptProblem {
  readonly kind: 'unknown-line' | 'unknown-key' | 'unknown-condition';
  readonly text: string;
}

interface Invalid {
  readonly kind: 'invalid';
  readonly problem: ScriptProblem;
}

export interface Dialect<Directive> {
  /** Gets each line first, and returns undefined if it isn't a directive. */
  readonly directive?: (line: string) => Directive | undefined;
  /** If set, any other line is a command for this node. */
  readonly defaultNode?: string;
  /** Whether the driver has conditions of its own. */
  readonly hasOwnConditions?: boolean;
  /** The shells that were named so far, as `node1/b`. Scripts that share terminals share this list. */
  readonly shells?: string[];
}

export interface Parsed<Directive> {
  /** The index of the first line. */
  readonly at: number;
  readonly value: Action | Directive | Invalid;
}

const TYPED = /^(\w+)(?::([1-9])|\/(\w+))?([$>&^])(?: (.*))?$/;
const DURATION =
  /^(?:sleep +)?\+?(\d{1,12}(?:\.\d*)?|\.\d+) *(us|ms|s|seconds?|m|min|minutes?|h)?$/;
const SECONDS_IN: Readonly<Record<string, number>> = {
  us: 1e-6,
  ms: 1e-3,
  m: 60,
  min: 60,
  minute: 60,
  minutes: 60,
  h: 3600,
};

/** Parses `10`, `1.5s`, `200ms` or `2 minutes` into seconds. */
export function parseSeconds(text: string): number | undefined {
  const [, count, unit = 's'] = DURATION.exec(text) ?? [];
  return count === undefined ? undefined : Number(count) * (SECONDS_IN[unit] ?? 1);
}

/** Never throws: a line that can't be parsed has the kind `invalid`. Blank lines and comments are left out. */
export function parseScript<Directive = never>(
  lines: readonly string[],
  dialect: Dialect<Directive> = {},
): Parsed<Directive>[] {
  const { directive, shells = [] } = dialect;
  const parsed: Parsed<Directive>[] = [];
  /** The command that a line starting with `>` continues. */
  let open: (Action & { kind: 'command' }) | undefined;
  for (const [at, written] of lines.entries()) {
    const line = written.trimStart();
    if (line === '') continue;
    // Where bare commands are allowed, `> file` is one of them, unless the previous line ends in an operator.
    const continues =
      dialect.defaultNode === undefined || /(&&|\|) *$/.test(open?.command.text ?? '');
    if (open && continues && line.startsWith('>')) {
      const more = line.replace(/^> ?/, '');
      const command = { ...open.command, text: `${open.command.text}\n${more}` };
      open = { ...open, command, ...leaderIn(more) };
      parsed.push({ at: parsed.pop()!.at, value: open });
      continue;
    }
    const own = directive?.(line.trimEnd());
    const action = own || line.startsWith('#') ? undefined : actionOf(line, dialect, shells);
    const value = own ?? action;
    if (value) parsed.push({ at, value });
    open = action?.kind === 'command' ? action : undefined;
  }
  return parsed;
}

const invalid = (kind: ScriptProblem['kind'], text: string): Invalid => ({
  kind: 'invalid',
  problem: { kind, text },
});
const leaderIn = (text: string) => placeholdersIn(text).includes('leader') && { namesLeader: true };

function actionOf(line: string, dialect: Dialect<unknown>, shells: string[]): Action | Invalid {
  const { defaultNode, hasOwnConditions } = dialect;
  const [, node = '', number, name, sign, text = ''] = TYPED.exec(line) ?? [];
  // Where bare commands are allowed, `date> file` and `top&` are two of them.
  const isBare = defaultNode !== undefined && sign !== '$' && !/^(node\d+|leader)$/i.test(node);
  if (sign !== undefined && !isBare)
    return typedOf(shellOf(node, name ? numberOf(node, name, shells) : number), sign, text);
  const [word = ''] = line.split(/\s/, 1);
  const rest = line.slice(word.length).trim();
  if (word === 'chaos' && rest !== '') return { kind: 'chaos', line: rest, ...leaderIn(rest) };
  if (word === 'wait' && rest !== '') {
    const seconds = parseSeconds(rest);
    if (seconds !== undefined) return { kind: 'pause', seconds };
    const check = conditionOf(rest) ?? (hasOwnConditions && { sentence: rest });
    return check
      ? { kind: 'wait', check, written: rest, ...leaderIn(rest) }
      : invalid('unknown-condition', rest);
  }
  return defaultNode === undefined
    ? invalid('unknown-line', line.trimEnd())
    : typedOf({ node: defaultNode }, '$', line);
}

function typedOf(shell: Shell, sign: string, text: string): Action | Invalid {
  if (sign === '^') {
    const keys = keysOf(text);
    return keys ? { kind: 'keys', ...shell, keys } : invalid('unknown-key', text);
  }
  const typed = sign === '>' ? 'program' : 'moment';
  return {
    kind: 'command',
    command: { ...shell, text },
    ...(sign !== '$' && { typed }),
    ...leaderIn(text),
  };
}

/** A node's first named shell is its shell 2, and so on. */
function numberOf(node: string, name: string, shells: string[]): number {
  const prefix = `${node.toLowerCase()}/`;
  if (!shells.includes(prefix + name)) shells.push(prefix + name);
  return 2 + shells.filter((each) => each.startsWith(prefix)).indexOf(prefix + name);
}
