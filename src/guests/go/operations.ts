/** What instructions do that steps.ts has no time for. */
import { OPS, type OpName } from './code.ts';
import { CALLS } from './operations-calls.ts';
import { CHANNELS } from './operations-channels.ts';
import { LISTS } from './operations-lists.ts';
import { VALUES } from './operations-values.ts';
import { RuntimeError } from './values.ts';
import type { Handler } from './handler.ts';

export const outOfRange = (at: number, length: number): RuntimeError =>
  new RuntimeError(
    at < 0 ? `index out of range [${at}]` : `index out of range [${at}] with length ${length}`,
  );

const BY_NAME: Partial<Record<OpName, Handler>> = { ...CALLS, ...CHANNELS, ...LISTS, ...VALUES };

export const HANDLERS: readonly (Handler | undefined)[] = OPS.map((name) => BY_NAME[name]);
