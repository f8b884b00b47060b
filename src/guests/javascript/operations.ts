/** What each instruction does, by its number. */
import { wordTable } from '../../lib/base/index.ts';
import { OPS } from './code.ts';
import type { Handler } from './handler.ts';
import { BLOCKS, EXITS, JUMPS, LOOPS } from './operations-control.ts';
import { CALLS, DISPLAYS, FUNCTIONS } from './operations-objects.ts';
import { OPERATORS, PROPERTIES, VARIABLES } from './operations-values.ts';

const ALL: Readonly<Record<string, unknown>> = wordTable({
  ...VARIABLES,
  ...PROPERTIES,
  ...OPERATORS,
  ...JUMPS,
  ...BLOCKS,
  ...LOOPS,
  ...EXITS,
  ...CALLS,
  ...DISPLAYS,
  ...FUNCTIONS,
});
export const HANDLERS = OPS.map((name) => ALL[name] as Handler);
