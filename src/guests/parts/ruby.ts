/** The programs of Ruby's images, and those that gems bring: one interpreter, which looks at its name. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { ruby } from '../ruby';

export const programs: ProgramTable = new Map<string, Program>([
  ['ruby', ruby],
  ['irb', ruby],
  ['gem', ruby],
  ['bundle', ruby],
  ['ruby-program', ruby],
]);
