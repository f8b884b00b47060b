/** The programs in golang images, and the binaries they build. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { air, goCommand, goProgram } from '../go/index.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['go', goCommand],
  ['gofmt', goCommand],
  ['go-program', goProgram],
  ['air', air],
]);
