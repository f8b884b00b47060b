/** The horizontal layout of a scene: one column per node, and a gap for the wall between partitions. */
import type { SceneNode, Scene } from '../../../model/index.ts';

export interface Column {
  readonly node: SceneNode;
  /** The column's center. */
  readonly x: number;
}

export interface Side {
  readonly left: number;
  readonly right: number;
  readonly nodes: readonly SceneNode[];
}

export interface Layout {
  readonly width: number;
  /** The width of a column. */
  readonly cell: number;
  readonly columns: readonly Column[];
  readonly sides: readonly Side[];
}

export const HEIGHT = 820;
export const WIDE = 1920;
/** Half a projector, or a phone. */
export const NARROW = 940;

export function layOut({ partitions }: Scene, width: number): Layout {
  const [margin, gap] = width < WIDE ? [6, 44] : [60, 110];
  const cell = (width - 2 * margin - gap * (partitions.length - 1)) / partitions.flat().length;
  const columns: Column[] = [];
  let left = margin;
  const sides = partitions.map((nodes) => {
    const side = { left, right: left + cell * nodes.length, nodes };
    for (const [i, node] of nodes.entries()) columns.push({ node, x: left + cell * (i + 0.5) });
    left = side.right + gap;
    return side;
  });
  return { width, cell, columns, sides };
}

export const xOf = ({ columns }: Layout, name: string | undefined): number | undefined =>
  columns.find(({ node }) => node.name === name)?.x;
