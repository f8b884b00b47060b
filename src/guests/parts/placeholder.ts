/** The placeholder server. */
import type { ProgramTable } from '../../linux/kernel/index.ts';
import { placeholder } from '../placeholder/server.ts';

export const programs: ProgramTable = new Map([['placeholder', placeholder]]);
