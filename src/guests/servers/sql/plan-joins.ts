/** How two parts of a plan are joined: by a table of hashes, or each row with each. */
import { wordTable } from '../../../lib/base/index.ts';
import type { PlanNode } from './explain.ts';
import { clamped, OPERATOR, TUPLE } from './plan-costs.ts';

type Sides = readonly [PlanNode, PlanNode];
type Counted = Pick<PlanNode, 'counted'>;

/** `kind`: '', 'Left ' and their like. */
export function nestedLoop(sides: Sides, kind: string, count: Counted): PlanNode {
  const [outer, inner] = sides[0].rows >= sides[1].rows ? sides : [sides[1], sides[0]];
  const { rows, width } = inner;
  const kept: PlanNode = {
    name: 'Materialize',
    startup: 0,
    total: inner.total + rows * 2 * OPERATOR,
    rows,
    width,
    lines: [],
    parts: [inner],
  };
  const all = clamped(outer.rows * rows);
  const total = outer.total + kept.total + all * TUPLE + (outer.rows - 1) * rows * OPERATOR;
  return {
    name: kind === '' ? 'Nested Loop' : `Nested Loop ${kind}Join`,
    startup: 0,
    total,
    rows: all,
    width: outer.width + width,
    lines: [],
    parts: [outer, kept],
    ...count,
  };
}

const TURNED: Readonly<Record<string, string>> = wordTable({
  'Left ': 'Right ',
  'Right ': 'Left ',
});

/** `conditions`: with the alias of the outer side first. */
export function hashJoin(
  sides: Sides,
  kind: string,
  conditions: (isTurned: boolean, outer: PlanNode, inner: PlanNode) => readonly string[],
  count: Counted,
): PlanNode {
  // The smaller side is put into the table.
  const isTurned = sides[1].rows > sides[0].rows;
  const [outer, inner] = isTurned ? [sides[1], sides[0]] : sides;
  const shown = isTurned ? (TURNED[kind] ?? kind) : kind;
  const least = kind === '' ? 1 : inner.rows;
  const rows = clamped(Math.max(outer.rows, least) * (inner.rows / Math.max(inner.rows, 200)));
  const startup = outer.startup + inner.total + inner.rows * (OPERATOR + TUPLE);
  const total = startup + outer.total + outer.rows * OPERATOR * 1.05 + rows * TUPLE;
  const texts = conditions(isTurned, outer, inner);
  const hash: PlanNode = {
    name: 'Hash',
    startup: inner.total,
    total: inner.total,
    rows: inner.rows,
    width: inner.width,
    lines: [],
    parts: [inner],
  };
  const condition = texts.length === 1 ? texts[0]! : `(${texts.join(' AND ')})`;
  return {
    name: `Hash ${shown}Join`,
    startup,
    total,
    rows,
    width: outer.width + inner.width,
    lines: [`Hash Cond: ${condition}`],
    parts: [outer, hash],
    ...count,
  };
}
