/** The package managers of images, with their size tables. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { apk, aptGet, yum } from '../servers/packages.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['apk', apk],
  ['apt-in-image', aptGet],
  ['yum', yum],
  ['dnf', yum],
  ['microdnf', yum],
]);
