/**
 * The programs in Ruby images and those installed by gems: a single interpreter that dispatches on its
 * program name.
 */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { ruby } from '../ruby/index.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['ruby', ruby],
  ['irb', ruby],
  ['gem', ruby],
  ['bundle', ruby],
  ['ruby-program', ruby],
]);
