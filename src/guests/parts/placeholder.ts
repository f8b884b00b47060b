/** The placeholder server. */
import type { ProgramTable } from '../../linux/kernel';
import { placeholder } from '../placeholder/server';

export const programs: ProgramTable = new Map([['placeholder', placeholder]]);
