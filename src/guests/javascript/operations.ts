/** What each instruction does, by its number. */
import { wordTable } from '../../lib/base';
import { OPS } from './code';
import type { Handler } from './handler';
import { BLOCKS, EXITS, JUMPS, LOOPS } from './operations-control';
import { CALLS, DISPLAYS, FUNCTIONS } from './operations-objects';
import { OPERATORS, PROPERTIES, VARIABLES } from './operations-values';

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
