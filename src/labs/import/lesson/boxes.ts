/** A page's notes, tabs and folded parts. A lab has them between a `::: KIND Label` line and a `:::` line. */
import type { MarkdownNode } from '../../format/markdown-nodes.ts';
import { splitMarkdown, type Prose } from '../../format/markdown-split.ts';
import type { BoxKind } from '../../lab/document.ts';
import type { LabText } from '../lab-text.ts';

export interface Box {
  readonly kind: BoxKind;
  label: string;
  /** The indexes of its first line, and of the line after its last. A box that is never closed has no end. */
  readonly start: number;
  end?: number;
  /** The index of the heading that represents its label in the page's lines. */
  labelAt?: number;
}

/** Opens a box, or without one, closes the innermost. */
export interface BoxPiece {
  readonly kind: 'box';
  readonly box?: Box;
}

/** Like `splitMarkdown`, and also splits where a box opens or closes. */
export function splitWithBoxes<Piece>(
  lines: readonly string[],
  nodes: readonly MarkdownNode[],
  boxes: readonly Box[],
  cut: (node: MarkdownNode) => readonly Piece[] | undefined,
): (Piece | Prose | BoxPiece)[] {
  const closed = boxes.filter(({ start, end = 0 }) => end > start);
  const labels = new Set(closed.map(({ labelAt }) => labelAt));
  const edges = [
    ...closed.map(({ end }) => ({ line: end!, piece: { kind: 'box' } as BoxPiece })),
    ...closed.map((box) => ({ line: box.start, piece: { kind: 'box', box } as BoxPiece })),
  ].toSorted((a, b) => a.line - b.line);
  const slots = new Map<MarkdownNode, BoxPiece>();
  let reached = 0;
  // Each edge is an empty node before the next node, so that it never divides a block.
  const slotsBefore = (start: number, parent: MarkdownNode['parent']) => {
    const own: MarkdownNode[] = [];
    while ((edges[reached]?.line ?? Infinity) <= start) {
      own.push({ kind: 'rule', start, end: start, parent, text: '' });
      slots.set(own.at(-1)!, edges[reached++]!.piece);
    }
    return own;
  };
  const all = nodes.flatMap((node) => [
    ...(node.end > node.start ? slotsBefore(node.start, node.parent) : []),
    node,
  ]);
  all.push(...slotsBefore(lines.length, undefined));
  return splitMarkdown<Piece | BoxPiece>([...lines, ''], all, (node) => {
    if (slots.has(node)) return [slots.get(node)!];
    const pieces = cut(node);
    return node.kind === 'heading' && labels.has(node.start) ? [] : pieces;
  });
}

/** Writes a box only once it has content, and again in each step that it reaches into. */
export class OpenBoxes {
  private readonly lab: LabText;
  private readonly open: Box[] = [];
  private written = 0;
  private empty: Box | undefined;

  constructor(lab: LabText) {
    this.lab = lab;
  }

  /** Whether the piece closes a box that says everything in its label. */
  endsLabel({ box }: BoxPiece): boolean {
    return !box && Boolean(this.empty?.label);
  }

  take({ box }: BoxPiece): void {
    this.empty = box;
    if (box) return void this.open.push(box);
    this.open.pop();
    this.closeTo(this.open.length);
  }

  beforeContent(inline: (label: string) => string): void {
    for (const { kind, label } of this.open.slice(this.written))
      this.lab.mark(`::: ${kind} ${inline(label)}`.replace(/\s+/g, ' ').trim());
    this.written = this.open.length;
    this.empty = undefined;
  }

  closeTo(depth: number): void {
    for (; this.written > depth; this.written--) this.lab.mark(':::');
  }
}
