/** A moment of a run as it is passed on: a stretch of its time, the view that shows it, and a caption. */
import { SECOND_US } from '../../lib/base';

export interface SharedMoment {
  /** Virtual microseconds. */
  readonly from: number;
  readonly to: number;
  /** Name of a lens; another release may have others. */
  readonly view: string;
  /** Machine whose terminal is in sight; '' for none. */
  readonly terminal: string;
  /** Plain text. */
  readonly caption: string;
}

export const MAX_CAPTION = 240;
export const MAX_MOMENT_US = 300 * SECOND_US;
/** Of wall time: what lasts longer is played faster. */
const PLAYED_US = 20 * SECOND_US;

export const speedOf = ({ from, to }: SharedMoment): number =>
  Math.max(1, Math.ceil((to - from) / PLAYED_US));

/** The moment that a link holds, if that is one. */
export function momentIn(value: unknown): SharedMoment | undefined {
  const { from, to, view, terminal, caption } = (value ?? {}) as Record<string, unknown>;
  if (!isInstant(from) || !isInstant(to) || to < from || to - from > MAX_MOMENT_US)
    return undefined;
  if (typeof view !== 'string' || typeof terminal !== 'string' || typeof caption !== 'string')
    return undefined;
  return { from, to, view, terminal, caption: caption.slice(0, MAX_CAPTION) };
}

const isInstant = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;
