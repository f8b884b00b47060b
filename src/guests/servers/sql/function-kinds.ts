/** What a function of one row is, and the common ways to make one. */
import { textOf } from './text-of.ts';
import { numberOf } from './comparison.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

export interface SqlFunction {
  /** How many arguments at least and at most. */
  readonly args: readonly [least: number, most: number];
  /** `first`: that of the first argument; `list`: that of a list among them. */
  readonly type: string;
  /** Without it null makes null. */
  readonly takesNull?: boolean;
  readonly run: (args: readonly SqlValue[], work: Work, types: readonly string[]) => SqlValue;
}
export type Functions = Readonly<Record<string, SqlFunction>>;

/** A function of texts. */
export const ofTexts = (
  least: number,
  most: number,
  run: (texts: readonly string[], work: Work) => SqlValue,
  type = 'text',
): SqlFunction => ({
  args: [least, most],
  type,
  run: (args, work) => {
    const result = run(args.map(textOf), work);
    if (typeof result === 'string') work.write(result.length);
    return result;
  },
});

/** A function of numbers, in floating point. */
export const ofNumbers = (run: (x: number, y: number) => number, count = 1): SqlFunction => ({
  args: [count, count],
  type: 'double precision',
  run: ([x = 0, y = 0]) => run(numberOf(x), numberOf(y)),
});
