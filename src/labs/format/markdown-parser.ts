/**
 * The Markdown parser of labs and talks: markdown-it in CommonMark mode. Raw HTML is text here, so a comment is
 * the only HTML block.
 * Untranslated: its messages are for lab authors.
 */
import MarkdownIt, { type Env, type StateBlock, type Token } from 'markdown-it';
import { fenceLike, openingFence } from './fences.ts';

const NESTING_MAX = 20;
/**
 * Limit on the parser's work. It is needed because blockquote lines without their `>` make the parser rescan
 * the same lines repeatedly.
 */
const STEPS_MAX = 3_000_000;
const TOKENS_MAX = 300_000;

/** The text exceeds a limit. `line` is zero-based, like all line numbers in this file. */
export class MarkdownLimit extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

interface Parsing extends Env {
  steps?: number;
  /**
   * Caches the last search for `-->` (start and result), so that unclosed comments don't each scan the whole
   * text.
   */
  search?: readonly [number, number];
  advise?: (line: number, text: string) => void;
}

export const parser = new MarkdownIt('commonmark', { maxNesting: NESTING_MAX + 3 });
const INTERRUPTS = { alt: ['paragraph', 'reference', 'blockquote'] };
parser.block.ruler.before('code', 'limits', limits, INTERRUPTS);
parser.block.ruler.before('fence', 'align_fence', alignFence);
parser.block.ruler.at('html_block', comment, INTERRUPTS);

/** Parses the block structure of a text with LF line endings. Throws `MarkdownLimit`. */
export function blockTokens(text: string, advise: (line: number, text: string) => void): Token[] {
  const tokens: Token[] = [];
  parser.block.parse(text, parser, { advise }, tokens);
  return tokens;
}

export const isComment = ({ type, content }: Token): boolean =>
  type === 'html_inline' && content.startsWith('<!--');

const textAt = ({ src, bMarks, tShift, eMarks }: StateBlock, line: number): string =>
  src.slice(bMarks[line]! + tShift[line]!, eMarks[line]);

function count(state: StateBlock, line: number): void {
  const env: Parsing = state.env;
  env.steps = (env.steps ?? 0) + 1;
  if (env.steps > STEPS_MAX || state.tokens.length > TOKENS_MAX)
    throw new MarkdownLimit(line, 'the text has too many paragraphs, list items or quotes');
}

/** A block rule that enforces our limits. Without it, markdown-it would silently drop text nested too deeply. */
function limits(state: StateBlock, line: number, _end: number, isProbe: boolean): boolean {
  count(state, line);
  if (!isProbe && state.level > NESTING_MAX)
    throw new MarkdownLimit(line, 'lists and quotes are nested too deeply here');
  return false;
}

/**
 * The markdown-it block rule for HTML comments. It consumes the lines from `<!--` through `-->`. The token's
 * content is the text after `-->` on the last line.
 */
function comment(state: StateBlock, start: number, end: number, isProbe: boolean): boolean {
  const { src, eMarks } = state;
  const env: Parsing = state.env;
  const at = state.bMarks[start]! + state.tShift[start]!;
  if (state.sCount[start]! - state.blkIndent >= 4 || !src.startsWith('<!--', at)) return false;
  const [from = Infinity, found = -1] = env.search ?? [];
  const isKnown = from <= at && (found < 0 || found >= at + 2);
  const close = isKnown ? found : src.indexOf('-->', at + 2);
  if (!isKnown) env.search = [at, close];
  if (close < 0 || close > eMarks[end - 1]!) return false;
  if (isProbe) return true;
  let last = start;
  while (eMarks[last]! < close) last++;
  state.line = last + 1;
  const token = state.push('comment', '', 0);
  token.map = [start, state.line];
  token.content = src.slice(close + 3, eMarks[last]).trim();
  return true;
}

/**
 * Realigns a fenced block with uneven indentation before markdown-it parses it. Strict CommonMark would end
 * the block with its list item, or run on past a closing fence that is indented too far, and no author
 * intends either.
 */
function alignFence(state: StateBlock, start: number, end: number): boolean {
  const { sCount, blkIndent, src } = state;
  const { before, mark } = openingFence(textAt(state, start)) ?? {};
  const lineStart = start === 0 ? 0 : state.eMarks[start - 1]! + 1;
  if (!mark || before || !/^ {0,3}[`~]/.test(src.slice(lineStart, lineStart + 4))) return false;
  const close = closingLine(state, start, end, mark);
  if (close === undefined) return false;
  const { advise }: Parsing = state.env;
  const indent = sCount[start]!;
  let shallow: number | undefined;
  for (let line = start + 1; line < close; line++) {
    if (state.isEmpty(line) || sCount[line]! >= indent) continue;
    shallow ??= line;
    sCount[start] = Math.min(sCount[start]!, sCount[line]!);
    sCount[line] = indent;
  }
  if (sCount[close]! < blkIndent || sCount[close]! - blkIndent >= 4) shallow ??= close;
  sCount[close] = blkIndent;
  if (shallow !== undefined)
    advise?.(
      shallow,
      `indent this line like the ${mark} on line ${start + 1}: other Markdown viewers read this block differently`,
    );
  return false;
}

/**
 * Finds the line that closes a fenced code block. An indented fence may be part of the block's text, so it
 * counts only if no properly placed closing fence follows.
 */
function closingLine(state: StateBlock, start: number, end: number, mark: string) {
  let indented: number | undefined;
  for (let line = start + 1; line < end; line++) {
    if (state.blkIndent > 0 || indented !== undefined) count(state, line);
    const text = textAt(state, line);
    if (!text.startsWith(mark)) continue;
    const isBare = fenceLike(text)?.info === '';
    if (state.sCount[line]! - state.blkIndent < 4) return isBare ? line : indented;
    indented = isBare ? line : undefined;
  }
  return indented;
}
