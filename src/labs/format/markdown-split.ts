/**
 * Splitting of a Markdown text at selected blocks. Each piece of prose between them is self-contained
 * Markdown.
 */
import type { Container, MarkdownNode } from './markdown-nodes.ts';

export interface Prose {
  readonly kind: 'prose';
  readonly markdown: string;
}

/**
 * Splits Markdown into prose and extracted blocks. For each block, `cut` returns the pieces that replace it,
 * or undefined to leave it in the prose. Comments in the Markdown are dropped.
 */
export function splitMarkdown<Piece>(
  source: readonly string[],
  nodes: readonly MarkdownNode[],
  cut: (node: MarkdownNode) => readonly Piece[] | undefined,
): (Piece | Prose)[] {
  const lines: (string | undefined)[] = [...source];
  const pieces: (Piece | Prose)[] = [];
  /**
   * Markdown container blocks (such as list items or quotes) that were split, so that their first line is in
   * an earlier piece of the text.
   */
  const broken = new Set<Container | undefined>();
  /** Lines that need a blank line inserted above them, each with the text to insert (its `>` marks). */
  const gaps = new Map<number, string>();
  let from = 0;
  let previous: MarkdownNode | undefined;
  const flush = (end: number) => {
    const own = lines.slice(from, end).flatMap((line, i) => {
      const gap = gaps.get(from + i);
      return line === undefined ? [] : gap === undefined ? [line] : [gap, line];
    });
    const markdown = trimmed(own);
    if (markdown !== '') pieces.push({ kind: 'prose', markdown });
  };
  for (const node of nodes) {
    const { start, end, parent } = node;
    if (broken.has(parent)) {
      const quotes = outdent(lines, node);
      // In Markdown, an item such as "2. Next" cannot interrupt a paragraph, so it needs a blank line above
      // it.
      const isAfterText = previous?.kind === 'paragraph' && broken.has(previous.parent);
      if (node.kind === 'item' && isAfterText && previous!.end === start) gaps.set(start, quotes);
    }
    previous = node;
    if (node.kind === 'comment') {
      const line = lines[start]!;
      lines.fill(undefined, start, end);
      lines[start] = (line.slice(0, line.indexOf('<!--')) + node.text).trimEnd();
      continue;
    }
    const taken = cut(node);
    if (!taken) continue;
    flush(start);
    pieces.push(...taken);
    from = end;
    for (let each = parent; each; each = each.parent) broken.add(each);
  }
  flush(lines.length);
  return pieces;
}

/**
 * Removes the indentation that enclosing list items add to a block's lines. Returns the blockquote markers
 * (`>`) that remain on those lines.
 */
function outdent(lines: (string | undefined)[], { kind, start, end, parent }: MarkdownNode) {
  let depth = 0;
  for (let each = parent; each; each = each.parent) if (each.kind === 'quote') depth++;
  const marks = new RegExp(depth === 0 ? '^' : `^(?:[ \\t]*>){0,${depth}} ?`);
  const bare = (line: string) =>
    line
      .replace(marks, '')
      .replace(/^ {0,3}\t+/, (tabs) => '    '.repeat(tabs.split('\t').length - 1));
  const indentOf = (line: string) => /^ */.exec(line)![0].length;
  const width = Math.max(0, indentOf(bare(lines[start]!)) - (kind === 'code' ? 4 : 0));
  const quotes = '> '.repeat(depth);
  for (let i = start; i < end && i < lines.length; i++) {
    const line = bare(lines[i]!);
    lines[i] = quotes + line.slice(Math.min(width, indentOf(line)));
  }
  return quotes;
}

/** Strips leading and trailing blank lines. Indented code keeps its indentation. */
function trimmed(lines: readonly string[]): string {
  const hasText = (line: string) => /[^\s>]/.test(line);
  const text = lines.slice(lines.findIndex(hasText), lines.findLastIndex(hasText) + 1).join('\n');
  return /^( {4}| {0,3}\t)/.test(text) ? text.trimEnd() : text.trim();
}
