/**
 * A lesson's page, split into headings, prose and the blocks that may hold commands or a file.
 * Untranslated: its messages are for lab authors.
 */
import type { MarkdownNode } from '../../format/markdown-nodes.ts';
import type { Prose } from '../../format/markdown-split.ts';
import { nodesOf } from '../markdown.ts';
import { splitWithBoxes, type BoxPiece } from './boxes.ts';
import { segmentsOf, startsWithProgram, statementsOf, type Segment } from './commands.ts';
import { directivesIn, withMore, withoutDirectives, type Directives } from './directives.ts';
import { fileShown, fileUsed, type CodeBlock } from './files.ts';
import { placeOf, type Expanded } from './includes.ts';
import { commandsOrdered, isListedOrder } from './instructions.ts';
import { withItemNumbers } from './lists.ts';
import { indentOf, outdented, plainInline, withoutContainers } from './markup.ts';
import { isWindowsCommand, linesForWindows, WindowsParts } from './windows.ts';

export interface FilePiece {
  readonly kind: 'file';
  readonly line: number;
  readonly name: string;
  readonly text: string;
  /** The paragraph above the block. */
  readonly before: string;
  readonly said?: Directives | undefined;
}

export interface CommandsPiece {
  readonly kind: 'commands';
  readonly line: number;
  readonly segments: readonly Segment[];
  /** The text after the block's opening fence. */
  readonly info?: string;
  /** The author's comments above the block. */
  readonly said?: Directives | undefined;
}

export type Piece =
  | Prose
  | BoxPiece
  | FilePiece
  | { readonly kind: 'heading'; readonly level: number; readonly text: string }
  | CommandsPiece;

/** Deeper headings stay in their step's text. */
const STEP_LEVEL = 3;
/** A page with this many commands as plain paragraphs is a command sheet. */
const SHEET_MIN = 3;
const PARAGRAPH_MAX = 1000;
/** How many nodes below a paragraph or a file may hold the command that belongs to it. */
const NEARBY = { paragraph: 3, file: 12 };
const ANNOUNCES_OUTPUT =
  /\b(output|prints|should see)\b(?![^]*\b(run|command|use|type)\b)[^.]*[.:]?$/i;

export function piecesOfPage(page: Expanded): Piece[] {
  const { lines, boxes } = withoutContainers(page.lines);
  const forWindows = linesForWindows(boxes);
  const nodes = nodesOf(lines);
  const plain = nodes.filter(
    (node) => node.kind === 'paragraph' && startsWithProgram(node.text.slice(0, PARAGRAPH_MAX)),
  );
  let before: string[] = [];
  const ordered = new Map<MarkdownNode, CommandsPiece>();
  const withOrders = nodes.flatMap((node, i) => {
    const piece =
      !forWindows.has(node.start) &&
      !isIncomplete(node, page) &&
      orderIn(node, below(nodes, i, NEARBY.paragraph));
    if (!piece) return [node];
    // An empty node after the paragraph takes its commands, so that the sentence stays.
    const slot = { ...node, start: node.end };
    ordered.set(slot, piece);
    return [node, slot];
  });
  const indexes = new Map(nodes.map((node, i) => [node, i]));
  const windows = new WindowsParts();
  const isSheet = plain.length >= SHEET_MIN;
  const isTarget = (node: MarkdownNode) =>
    ordered.has(node) || blockOf(node, isSheet) !== undefined;
  const directives = directivesOf(withOrders, lines, page, isTarget);
  const shown = [...lines];
  for (const { kind, start, end } of directives.size > 0 ? nodes : [])
    if (kind === 'paragraph')
      for (let i = start; i < end; i++) shown[i] = withoutDirectives(shown[i]!);
  return splitWithBoxes<Piece>(withItemNumbers(shown, nodes), withOrders, boxes, (node) => {
    if (isIncomplete(node, page)) return undefined;
    const said = directives.get(node);
    const order = ordered.get(node);
    if (order) return said || !windows.covers(node) ? [{ ...order, said }] : undefined;
    const found = blockOf(node, isSheet);
    if (!found) windows.read(node);
    const isForWindows = (found && windows.takes(node, found)) || forWindows.has(node.start);
    const block = isForWindows && !said?.run && !said?.file ? undefined : found;
    const line = node.start + (node.kind === 'fence' ? 2 : 1);
    const after = () => below(nodes, indexes.get(node)!, NEARBY.file);
    const piece = block && pieceOf(block, line, before, after(), said);
    if (said && !said.skip && !piece)
      throw new Error(
        `${placeOf(page, line)}: the comment above has no command to apply to: add "run" to it`,
      );
    if (node.kind === 'heading' || node.kind === 'fence' || block) before = [];
    if (piece) return [piece];
    if (node.kind === 'heading' || node.kind === 'paragraph')
      before.push(node.text.slice(-PARAGRAPH_MAX));
    if (node.kind !== 'heading' || node.parent || node.level > STEP_LEVEL) return undefined;
    return [{ kind: 'heading', level: node.level, text: plainHeading(node.text) }];
  });
}

/** Matches `_MariaDB_` and `*now*`, but not `MY_DB_NAME`. Code is matched too, so that its marks stay. */
const CODE_OR_EMPHASIS =
  /`([^`]*)`|(?<![\p{L}\p{N}])(_{1,3}|\*{1,3})(?! )([^_*]+)(?<! )\2(?![\p{L}\p{N}])/gu;

const plainHeading = (text: string): string =>
  plainInline(text)
    .replace(CODE_OR_EMPHASIS, '$1$3')
    .replace(/\[([^[\]]*)\]\([^()]*\)|`|\*\*/g, '$1')
    .trim();

/** The author's comments, by the block or inline command that follows each. */
function directivesOf(
  nodes: readonly MarkdownNode[],
  lines: readonly string[],
  page: Expanded,
  isTarget: (node: MarkdownNode) => boolean,
): Map<MarkdownNode, Directives> {
  const directives = new Map<MarkdownNode, Directives>();
  let pending: Directives | undefined;
  let where = '';
  for (const node of nodes) {
    const isText = node.kind === 'comment' || node.kind === 'paragraph';
    const text = isText ? lines.slice(node.start, node.end).join('\n') : '';
    const own = directivesIn(text, placeOf(page, node.start + 1));
    if (own) [pending, where] = [withMore(pending, own), placeOf(page, node.start + 1)];
    if (!pending || !isTarget(node)) continue;
    directives.set(node, pending);
    pending = undefined;
  }
  if (pending) throw new Error(`${where}: this comment needs a command or a code block below it`);
  return directives;
}

/** Whether a block has an include or a parameter that couldn't be filled in. */
function isIncomplete({ kind, start, end }: MarkdownNode, { withheld }: Expanded): boolean {
  if (kind !== 'fence' && kind !== 'code' && kind !== 'paragraph') return false;
  for (let line = start; line < end; line++) if (withheld.has(line)) return true;
  return false;
}

const below = (nodes: readonly MarkdownNode[], i: number, count: number) =>
  nodes.slice(i + 1, i + 1 + count);

/** The text of the first code block among these nodes. */
function firstBlock(nodes: readonly MarkdownNode[]): string {
  const node = nodes.find(({ kind }) => kind === 'fence' || kind === 'code');
  return (node && blockOf(node, false)?.text.slice(0, PARAGRAPH_MAX)) ?? '';
}

const ordersOf = (node: MarkdownNode): string[] =>
  node.kind === 'paragraph' && node.parent?.kind !== 'quote'
    ? commandsOrdered(node.text.slice(0, PARAGRAPH_MAX))
    : [];

/** The commands that a paragraph asks for, unless the block below it repeats them. */
function orderIn(node: MarkdownNode, after: readonly MarkdownNode[]): CommandsPiece | undefined {
  const segments = ordersOf(node)
    .filter((text) => !isWindowsCommand(text))
    .filter((text) => !firstBlock(after).includes(text.replace(/ <.*/, '')))
    .map((text) => ({ isCommand: true, text, at: 0 }));
  return segments.length > 0 ? { kind: 'commands', line: node.start + 1, segments } : undefined;
}

function nextCommands(after: readonly MarkdownNode[]): string {
  for (const node of after) {
    const text = firstBlock([node]) || ordersOf(node).join('\n');
    if (text !== '') return text;
  }
  return '';
}

function blockOf(node: MarkdownNode, isSheet: boolean): CodeBlock | undefined {
  if (node.kind === 'code')
    return { language: '', info: '', text: flushLeft(node.text.split('\n')) };
  if (node.kind === 'fence') {
    const info = `${node.word} ${node.rest}`;
    const language = /^[{. ]*([\w-]*)(?![\w=])/.exec(info)?.[1] ?? '';
    return { language: language.toLowerCase(), info, text: flushLeft(node.lines) };
  }
  if (node.kind !== 'paragraph') return undefined;
  const span = /^`+([^`\n]+)`+$/.exec(node.text)?.[1];
  if (node.parent?.start === node.start && !isListedOrder(span ?? '')) return undefined;
  const text = span ?? node.text;
  const isMarked = span !== undefined || isSheet || text.startsWith('$ ');
  const isCommand =
    isMarked && startsWithProgram(text.replace(/^\$ /, '')) && !/[a-z]\.$|`/.test(text);
  return isCommand ? { language: 'console', info: '', text } : undefined;
}

function flushLeft(lines: readonly string[]): string {
  const width = lines
    .filter(Boolean)
    .reduce((least, line) => Math.min(least, indentOf(line)), Infinity);
  return lines.map((line) => outdented(line, width).trimEnd()).join('\n');
}

function pieceOf(
  block: CodeBlock,
  line: number,
  before: readonly string[],
  after: readonly MarkdownNode[],
  said: Directives | undefined,
): Piece | undefined {
  const lines = block.text.split('\n');
  const segments = segmentsOf(lines, block.language, said?.run).map((segment) =>
    said?.run || !isWindowsCommand(segment.text) ? segment : { ...segment, isCommand: false },
  );
  const hasCommands = segments.some((each) => each.isCommand);
  const text = block.text.replace(/^\n+/, '');
  const last = before.at(-1) ?? '';
  if (said?.file) return { kind: 'file', line, name: said.file, text, before: '', said };
  const commands = { kind: 'commands', line, segments, info: block.info, said } as const;
  if (said && hasCommands) return commands;
  if (said?.skip) return undefined;
  const name =
    / path="([^"]+)"$/.exec(block.info)?.[1] ??
    fileShown({ ...block, text }, before, segments.length > 0) ??
    fileUsed({ ...block, text }, nextCommands(after));
  if (name !== undefined) return { kind: 'file', line, name, text, before: last, said };
  const statements = hasCommands ? [] : statementsOf(lines, block.language);
  if (statements.length > 0) return { ...commands, segments: statements };
  const isCertain = segments.some(
    (each) => each.prompt || /^(docker|podman|curl|cat|SELECT) /.test(each.text),
  );
  // Some authors mark every block as a script, output too.
  const isScript =
    /sh/.test(block.language) &&
    segments.some((each) => each.isCommand && startsWithProgram(each.text));
  const isOutput = !isCertain && !isScript && ANNOUNCES_OUTPUT.test(last);
  return !hasCommands || isOutput ? undefined : commands;
}
