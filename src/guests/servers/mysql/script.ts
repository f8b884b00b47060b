/**
 * How the program mysql cuts what it reads into statements: by the delimiter, outside of quotes and comments.
 * Some words at the beginning of a statement and some letters behind a backslash are its own commands.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { lexeme, type Lexeme } from '../sql/lexeme.ts';
import { readLexeme } from '../sql/lexer.ts';

export type Piece =
  /** `sign`: what ended it. */
  | {
      readonly kind: 'statement';
      readonly text: string;
      readonly sign: string;
      readonly at: number;
      readonly end: number;
    }
  | {
      readonly kind: 'command';
      readonly name: string;
      readonly argument: string;
      readonly at: number;
      readonly end: number;
    }
  /** It goes on; `why` stands before the sign of the prompt. */
  | { readonly kind: 'open'; readonly text: string; readonly why: string; readonly at: number };

/** Commands by their letter. */
const LETTERS: Readonly<Record<string, string>> = wordTable({
  '?': 'help',
  h: 'help',
  c: 'clear',
  r: 'connect',
  d: 'delimiter',
  e: 'edit',
  G: 'ego',
  q: 'exit',
  g: 'go',
  n: 'nopager',
  t: 'notee',
  P: 'pager',
  p: 'print',
  R: 'prompt',
  '#': 'rehash',
  '.': 'source',
  s: 'status',
  '!': 'system',
  T: 'tee',
  u: 'use',
  C: 'charset',
  W: 'warnings',
  w: 'nowarning',
  x: 'resetconnection',
  '-': 'sandbox',
});
const WORDS = new Set([...Object.values(LETTERS), 'quit', '?']);
const OPEN: Readonly<Record<string, string>> = wordTable({
  'open-string': "'",
  'open-name': '`',
  'open-comment': '/*',
});

/** The rest of a line, without what ends a statement. */
function lineFrom(text: string, at: number): { readonly line: string; readonly end: number } {
  const end = text.indexOf('\n', at);
  const last = end < 0 ? text.length : end;
  return { line: text.slice(at, last).trim(), end: last };
}

function startCommand(text: string, at: number, delimiter: string): Piece | undefined {
  const word = /^[a-z?]+/i.exec(text.slice(at, at + 20))?.[0].toLowerCase() ?? '';
  // What follows a command's name is a blank or the end.
  const isCommand =
    WORDS.has(word) && /^(\s|;|$)/.test(text.slice(at + word.length, at + word.length + 1));
  if (!isCommand) return undefined;
  const { line, end } = lineFrom(text, at + word.length);
  if (word === 'delimiter')
    return { kind: 'command', name: word, argument: line.split(/\s/)[0]!, at, end };
  // Another statement may stand behind it on the line: `USE shop; SELECT 1;`
  const stop = text.slice(0, end).indexOf(delimiter, at + word.length);
  if (stop < 0) return { kind: 'command', name: word, argument: line, at, end };
  const argument = text.slice(at + word.length, stop).trim();
  return { kind: 'command', name: word, argument, at, end: stop + delimiter.length };
}

export function nextPiece(text: string, begin: number, delimiter: string): Piece {
  let from = begin;
  for (let gap = blank(text, from); gap > from; gap = blank(text, from)) from = gap;
  const command = startCommand(text, from, delimiter);
  if (command) return command;
  let kept = '';
  for (let at = from; at < text.length;) {
    if (text.startsWith(delimiter, at))
      return {
        kind: 'statement',
        text: kept.trimEnd(),
        sign: delimiter,
        at: from,
        end: at + delimiter.length,
      };
    if (text[at] === '\\') {
      const letter = text[at + 1] ?? '';
      const name = Object.hasOwn(LETTERS, letter) ? LETTERS[letter]! : `\\${letter}`;
      if (name === 'go' || name === 'ego')
        return { kind: 'statement', text: kept.trimEnd(), sign: name, at: from, end: at + 2 };
      const { line, end } = lineFrom(text, at + 2);
      return { kind: 'command', name, argument: line.replace(/\s*;+$/, ''), at, end };
    }
    const next = piece(text, at, delimiter);
    if (next.open !== undefined) {
      const isDouble = next.open === 'open-string' && text[at] === '"';
      return {
        kind: 'open',
        text: kept + text.slice(at),
        why: isDouble ? '"' : (OPEN[next.open] ?? '-'),
        at: from,
      };
    }
    // Comments stay here, but for those that the server reads.
    const isComment = !next.token && /^(#|--|\/\*(?![!M]))/.test(text.slice(at, at + 3));
    kept += isComment ? (text[next.end - 1] === '\n' ? '\n' : '') : text.slice(at, next.end);
    at = next.end;
  }
  return { kind: 'open', text: kept, why: '-', at: from };
}

/** Word by word; a delimiter such as `//` or `$$` may stand right behind one. */
function piece(text: string, at: number, delimiter: string): Lexeme {
  const letter = text[at]!;
  // A comment for one version is passed on as it is: only its end is looked for.
  if (/^\/\*(!|M!)/.test(text.slice(at, at + 4))) return { end: at + 3 };
  if (/\s/.test(letter)) return { end: at + 1 };
  const next = readLexeme(text, at, 'mysql');
  const isQuoted = next.token ? /^['"`]/.test(letter) : true;
  const inside = isQuoted ? -1 : text.slice(at, next.end).indexOf(delimiter);
  return inside > 0 ? lexeme('word', at + inside, '') : next;
}

/** Behind blanks and comments before a statement. */
function blank(text: string, at: number): number {
  const found = /^(?:\s+|#[^\n]*|--(?=\s|$)[^\n]*)/.exec(text.slice(at, at + 4096));
  if (found) return at + found[0].length;
  if (!text.startsWith('/*', at) || /^\/\*(!|M!)/.test(text.slice(at, at + 4))) return at;
  const end = text.indexOf('*/', at + 2);
  return end < 0 ? at : end + 2;
}
