/** Cutting links with a drawn line: the links that it crosses, and the chaos commands that cut them. */
import { groupsOf } from '../../../model/index.ts';
import type { Point } from './layout.ts';

export interface LinkPosition {
  readonly from: string;
  readonly to: string;
  readonly start: Point;
  readonly end: Point;
}

/** Whether the line from a to b crosses the one from c to d. */
export function crosses(a: Point, b: Point, c: Point, d: Point): boolean {
  const side = (p: Point, q: Point, r: Point) =>
    (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
  return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

export function crossed(
  links: readonly LinkPosition[],
  from: Point,
  to: Point,
): readonly LinkPosition[] {
  return links.filter((link) => crosses(from, to, link.start, link.end));
}

/**
 * The shortest chaos commands that cut these links: one `partition` if they are exactly the links between
 * groups of nodes, and otherwise one `cut` for each.
 */
export function cutLines(
  names: readonly string[],
  links: readonly { readonly from: string; readonly to: string }[],
): readonly string[] {
  const gone = new Set(links.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  const groups = groupsOf(names, (a, b) => !gone.has(`${a} ${b}`));
  const group = (name: string) => groups.findIndex((g) => g.includes(name));
  const apart = names.length > 2 && groups.length > 1;
  if (apart && links.every(({ from, to }) => group(from) !== group(to))) {
    // untranslated: a chaos command
    return [`partition ${groups.map((g) => g.join(',')).join(' / ')}`];
  }
  // untranslated: a chaos command
  return links.map(({ from, to }) => `cut ${from} ${to}`);
}
