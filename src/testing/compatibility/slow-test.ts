/**
 * Golden tests that only `--all` runs. The gate has one test of each stored format, one saved run of each archived
 * simulator build, and the cases that take under about 0.3 seconds.
 */
import { test } from 'vitest';
import { IS_GATE } from '../sample';

export const slowTest = test.skipIf(IS_GATE);
