/**
 * Markdown parsed into a flat list of blocks, with warnings wherever the author probably meant something
 * else.
 * Untranslated: its messages are for lab authors.
 */
import type { Token } from 'markdown-it';
import { fenceLike, openingFence } from './fences.ts';
import { blockTokens, isComment, MarkdownLimit, parser } from './markdown-parser.ts';
import type { Problems } from './problems.ts';

interface Located {
  /** Indexes of the block's first line and of the line after its last. */
  readonly start: number;
  readonly end: number;
  /** The enclosing list, list item or blockquote. */
  readonly parent: Container | undefined;
}
export interface Container extends Located {
  readonly kind: 'list' | 'item' | 'quote';
}
export interface Heading extends Located {
  readonly kind: 'heading';
  readonly level: number;
  readonly text: string;
  /** A setext heading: underlined with `===` or `---` rather than prefixed with `#`. */
  readonly isUnderlined: boolean;
}
export interface Fence extends Located {
  readonly kind: 'fence';
  readonly mark: string;
  /** The first word after the opening fence, and the rest of that line. */
  readonly word: string;
  readonly rest: string;
  /** The block's lines, without the indentation and `>` marks of its containers. */
  readonly lines: readonly string[];
  readonly isClosed: boolean;
}
interface Leaf extends Located {
  readonly kind: 'paragraph' | 'code' | 'rule' | 'comment';
  /** For a comment node, the text that follows the comment on its last line. */
  readonly text: string;
}
export type MarkdownNode = Container | Heading | Fence | Leaf;

const KINDS: ReadonlyMap<string, (Container | Leaf)['kind']> = new Map([
  ['bullet_list_open', 'list'],
  ['ordered_list_open', 'list'],
  ['list_item_open', 'item'],
  ['blockquote_open', 'quote'],
  ['paragraph_open', 'paragraph'],
  ['code_block', 'code'],
  ['hr', 'rule'],
  ['comment', 'comment'],
] as const);

/**
 * CommonMark allows no backticks in a code fence's info string, but the title of a `check` block or the
 * caption of a `cluster` block may have them. During parsing they are replaced with CR, which no line
 * contains.
 */
function masked(line: string): string {
  const { before, mark } = openingFence(line) ?? {};
  if (!mark?.startsWith('`')) return line;
  return before + mark + line.slice(before!.length + mark.length).replaceAll('`', '\r');
}
const unmasked = (text: string): string => text.replaceAll('\r', '`');

/**
 * Returns nodes in document order, containers before their contents. If a limit is exceeded, reports an error
 * and returns no nodes.
 */
export function markdownNodes(lines: readonly string[], problems: Problems): MarkdownNode[] {
  let tokens: Token[];
  try {
    const text = `${lines.map(masked).join('\n')}\n`;
    tokens = blockTokens(text, (line, advice) => problems.advise(line + 1, advice));
  } catch (error) {
    if (!(error instanceof MarkdownLimit)) throw error;
    problems.error(error.line + 1, error.message);
    return [];
  }
  const nodes: MarkdownNode[] = [];
  const open: Container[] = [];
  for (const [i, token] of tokens.entries()) {
    if (!token.map) continue;
    open.length = Math.min(open.length, token.level);
    const [start, end] = token.map;
    const place = { start, end, parent: open.at(-1) };
    const kind = KINDS.get(token.type);
    const text = unmasked((token.nesting === 1 ? tokens[i + 1]! : token).content);
    if (token.type === 'fence') nodes.push(fenceOf(token, text, place));
    else if (token.type === 'heading_open') {
      const level = Number(token.tag.slice(1));
      const isUnderlined = !token.markup.startsWith('#');
      const title = withoutComments(text, start, problems).replaceAll('\n', ' ');
      nodes.push({ kind: 'heading', ...place, level, isUnderlined, text: title });
    } else if (kind === 'list' || kind === 'item' || kind === 'quote') {
      open.push({ kind, ...place });
      nodes.push(open.at(-1)!);
    } else if (kind) {
      const own = kind === 'code' ? text : withoutComments(text, start, problems);
      nodes.push({ kind, ...place, text: own });
    }
  }
  return nodes;
}

function fenceOf({ info, markup }: Token, text: string, place: Located): Fence {
  const lines = text.split('\n').slice(0, -1);
  const head = unmasked(info).trim();
  const [word = ''] = head.split(/\s/, 1);
  const rest = head.slice(word.length).trim();
  const isClosed = lines.length === place.end - place.start - 2;
  return { kind: 'fence', ...place, mark: markup, word, rest, lines, isClosed };
}

function withoutComments(text: string, start: number, problems: Problems): string {
  if (!text.includes('<!--')) return text;
  const tokens: Token[] = [];
  parser.inline.parse(text, parser, {}, tokens);
  if (tokens.some(({ type, content }) => type === 'text' && content.includes('<!--')))
    problems.advise(
      start + text.slice(0, text.lastIndexOf('<!--')).split('\n').length,
      'this <!-- does not start a comment: close it with -->, and put it on its own line if the comment spans paragraphs',
    );
  let kept = '';
  let from = 0;
  for (const { content } of tokens.filter(isComment)) {
    const at = text.indexOf(content, from);
    if (at < 0) continue;
    kept += text.slice(from, at).trimEnd();
    from = at + content.length;
  }
  return (kept + text.slice(from)).trim();
}

/** The block type that a line names, if the line looks like an opening fence that doesn't start a list item. */
function typeOn(line: string): string | undefined {
  const fence = fenceLike(line);
  return fence && !/[^ \t>]/.test(fence.before) ? /^[a-z]+/i.exec(fence.info)?.[0] : undefined;
}

/**
 * Reports fenced blocks that are unclosed or that Markdown parses as plain text. `isLive` tests whether the
 * word after a fence names a lab block type, such as `run`. Returns whether the block's text can be trusted.
 */
export function checkFences(
  node: MarkdownNode,
  lines: readonly string[],
  isLive: (word: string) => boolean,
  problems: Problems,
): boolean {
  const liveWord = (line: string) => {
    const word = typeOn(line);
    return word !== undefined && isLive(word.toLowerCase()) ? word : undefined;
  };
  if (node.kind === 'paragraph' || node.kind === 'code') {
    for (let i = node.start; i < node.end; i++) {
      const word = liveWord(lines[i]!);
      if (word === undefined) continue;
      const { mark, info } = fenceLike(lines[i]!)!;
      const isCodeSpan = mark.startsWith('`') && info.startsWith('```', info.indexOf('`'));
      if (isCodeSpan) continue;
      const why = info.includes('`')
        ? 'its first line contains a backtick'
        : 'it is indented too far';
      problems.advise(i + 1, `this ${word} block is only shown as text, because ${why}`);
    }
  }
  if (node.kind !== 'fence') return true;
  const { start, mark, word, parent, isClosed } = node;
  const inner = node.lines.findIndex(
    (line) =>
      line
        .slice(0, mark.length + 3)
        .trimStart()
        .startsWith(mark) && typeOn(line) !== undefined,
  );
  if (isClosed && inner < 0) return true;
  const where = inner < 0 ? 'below it' : `before line ${start + inner + 2}`;
  const text = `this block is not closed: add a ${mark} line ${where}`;
  // An unclosed code sample inside a list item or quote ends with that container, so it is only a warning as
  // long as it swallows no other block.
  const isLost = inner >= 0 && liveWord(node.lines[inner]!) !== undefined;
  const isWrong = isLost || (!isClosed && (!parent || isLive(word.toLowerCase())));
  if (!isWrong) problems.advise(start + 1, text);
  else if (isClosed) problems.tolerate(start + 1, text);
  else problems.error(start + 1, text);
  return !isWrong;
}
