/** The numbers of a lesson's list items. Authors often write "1." for each, and leave the counting to Markdown. */
import type { Container, MarkdownNode } from '../../format/markdown-nodes.ts';

const NUMBER = /^([ \t>]*)(\d+)(?=[.)])/;

/** Writes out each item's number, because a list starts again after every command that is cut from it. */
export function withItemNumbers(source: readonly string[], nodes: readonly MarkdownNode[]) {
  const lines = [...source];
  const next = new Map<Container | undefined, number>();
  for (const { kind, start, end, parent: list } of nodes) {
    const [, margin = '', written] = (kind === 'item' && NUMBER.exec(lines[start]!)) || [];
    // In "2. 1. Text", the first number is the outer item's.
    const isShared = list?.parent?.kind === 'item' && list.parent.start === start;
    if (written === undefined || isShared) continue;
    const number = next.get(list) ?? Number(written);
    next.set(list, number + 1);
    const digits = String(number).padStart(written.length, '0');
    lines[start] = margin + digits + lines[start]!.slice(margin.length + written.length);
    // A wider number needs more indentation below it.
    const extra = ' '.repeat(digits.length - written.length);
    for (let i = start + 1; extra && i < end; i++)
      if (lines[i]?.startsWith(`${margin} `))
        lines[i] = margin + extra + lines[i]!.slice(margin.length);
  }
  return lines;
}
