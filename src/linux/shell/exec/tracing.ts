/** Trace output of `set -x`. Models bash `print_cmd.c: xtrace_print_*` and ash `eval.c: evalcommand`. */
import type { Sys } from '../../kernel/index.ts';
import type { Assign } from '../syntax/index.ts';
import { countsBytes } from './locale.ts';
import { expandPrompt } from './prompt.ts';
import { quoteAsh, quoteForTrace } from './quoting.ts';
import type { Shell } from './shell.ts';

/**
 * Returns the prefix of a `set -x` line: the expanded PS4. bash repeats its first character (`++`) for each
 * enclosing command substitution, `eval` or `.` command.
 */
export function* tracePrompt(sh: Shell): Sys<string> {
  const ps4 = sh.vars.get('PS4') ?? '+ ';
  let text = ps4;
  if (/[$`\\]/.test(ps4)) {
    // Expanding PS4 is not traced, and must not affect the status of the traced command.
    const { substitutionStatus } = sh;
    sh.options.delete('xtrace');
    text = yield* expandPrompt(sh, ps4);
    sh.options.add('xtrace');
    sh.substitutionStatus = substitutionStatus;
  }
  return sh.isBash ? (text[0] ?? '').repeat(sh.traceLevel) + text : text;
}

export function* trace(sh: Shell, text: string, prompt?: string): Sys<void> {
  yield* sh.stderr(`${prompt ?? (yield* tracePrompt(sh))}${text}\n`);
}

export function traceAssign(sh: Shell, text: string, item?: Assign): string {
  // bash shows an array assignment as it was typed.
  if (sh.isBash && item?.array) return item.text;
  const cut = text.indexOf('=');
  return `${text.slice(0, cut + 1)}${quoteTrace(sh, text.slice(cut + 1), true)}`;
}

function quoteTrace(sh: Shell, text: string, value: boolean): string {
  if (sh.dialect === 'dash') return text;
  if (sh.isBash) return value && text === '' ? '' : quoteForTrace(text, !countsBytes(sh));
  return traceAsh(text);
}

const ASH_KEYWORDS = [
  '!',
  '{',
  '}',
  'case',
  'do',
  'done',
  'elif',
  'else',
  'esac',
  'fi',
  'for',
  'function',
  'if',
  'in',
  'then',
  'until',
  'while',
];

/** ash quotes keywords and anything that is not a plain word. */
function traceAsh(text: string): string {
  if (text === '') return text;
  if (ASH_KEYWORDS.includes(text)) return quoteAsh(text);
  if (text === '[' || text === ']') return text === '[' ? "'['" : text;
  return /[^\w@%+:,./-]/.test(text) ? quoteAsh(text) : text;
}

export function* traceCommand(
  sh: Shell,
  assigns: readonly string[],
  argv: readonly string[],
): Sys<void> {
  if (!sh.has('xtrace')) return;
  const words = [
    ...assigns.map((a) => traceAssign(sh, a)),
    ...argv.map((a) => quoteTrace(sh, a, false)),
  ];
  yield* trace(sh, words.join(' '));
}
