/**
 * A Markdown text in pieces: headings of steps, prose, and fenced blocks that have a meaning for labs. Blocks of
 * any other language are prose.
 */
import { nearest } from './near';
import type { Problems } from './problems';

export const BLOCKS = [
  'run',
  'type',
  'file',
  'check',
  'hint',
  'solution',
  'question',
  'predict',
  'setup',
  'chaos',
  'picture',
] as const;
export type BlockKind = (typeof BLOCKS)[number];

export type Piece =
  | { readonly kind: 'heading'; readonly line: number; readonly text: string }
  | { readonly kind: 'prose'; readonly line: number; readonly markdown: string }
  | Block;

export interface Block {
  readonly kind: 'block';
  /** Line of its fence; its text begins on the next one. */
  readonly line: number;
  readonly block: BlockKind;
  /** What follows the kind: "node1 app.py". */
  readonly rest: string;
  readonly lines: readonly string[];
}

const FENCE = /^ {0,3}(`{3,}|~{3,}) *([^\s`]*) *([^`]*)$/;
/** Markdown has no such block, but a check's title may well name a file in backticks. */
const TITLED = /^ {0,3}(`{3,}) *(check) +(.*[^`])$/;
/** Near to a block's name, and yet meant. */
const LANGUAGES = new Set(['text', 'txt', 'sh', 'make', 'rust', 'ruby', 'tree']);

/** `first`: the number of the first line. */
export function piecesOf(lines: readonly string[], first: number, problems: Problems): Piece[] {
  const pieces: Piece[] = [];
  let prose: string[] = [];
  let proseAt = first;
  const flush = () => {
    const markdown = prose.join('\n').trim();
    if (markdown !== '') pieces.push({ kind: 'prose', line: proseAt, markdown });
    prose = [];
  };
  const take = (line: string, at: number) => {
    if (prose.length === 0) proseAt = at;
    if (prose.length > 0 || line.trim() !== '') prose.push(line);
  };
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!;
    const at = first + i;
    const fence = FENCE.exec(line) ?? TITLED.exec(line);
    if (line.startsWith('## ')) {
      flush();
      pieces.push({ kind: 'heading', line: at, text: headingText(line) });
    } else if (fence) {
      const end = endOf(lines, i, fence[1]!);
      if (end === undefined)
        problems.error(at, `this block has no end: a line ${fence[1]} is missing below it`);
      const block = kindOf(fence[2]!, at, problems);
      const last = end ?? lines.length;
      if (block) {
        flush();
        const inside = lines.slice(i + 1, last);
        pieces.push({ kind: 'block', line: at, block, rest: fence[3]!.trim(), lines: inside });
      } else
        for (let own = i; own <= last && own < lines.length; own++) take(lines[own]!, first + own);
      i = last;
    } else {
      if (/^##[^#\s]/.test(line)) problems.advise(at, 'the heading of a step has a blank after ##');
      take(line, at);
    }
  }
  flush();
  return pieces;
}

const headingText = (line: string): string =>
  line
    .slice(3)
    .replace(/\s+#+\s*$/, '')
    .trim();

/** A fence ends with one of the same letters that is at least as long. */
function endOf(lines: readonly string[], from: number, mark: string): number | undefined {
  for (let i = from + 1; i < lines.length; i++) {
    const line = lines[i]!.trim();
    if (line.length >= mark.length && line === mark[0]!.repeat(line.length)) return i;
  }
  return undefined;
}

function kindOf(word: string, line: number, problems: Problems): BlockKind | undefined {
  const name = word.toLowerCase();
  const kind = BLOCKS.find((each) => each === name);
  if (kind || name === '' || LANGUAGES.has(name)) return kind;
  const meant = nearest(name, BLOCKS);
  if (meant) problems.error(line, `there is no block "${word}"; is "${meant}" meant?`);
  return undefined;
}
