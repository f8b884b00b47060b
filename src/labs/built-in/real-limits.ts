/**
 * The step at which each built-in lab stops working on real Docker engines, and why. The lab panel shows this
 * notice before the first step. `npm run real:labs` verifies that the listed step fails and that all earlier
 * steps pass.
 */
import { LIMIT_TABLE } from './real-limits.generated.ts';

export interface RealLimit {
  /** The ID of the first lab step that can't be completed on real engines. */
  readonly step: string;
  readonly why: string;
  /**
   * The condition under which the step fails, if that depends on the host: "if ...", "unless ...", "with
   * ...".
   */
  readonly where?: string;
  /** The variations that the limit applies to, if not all. Real mode chooses among the others. */
  readonly variations?: readonly number[];
}

export const REAL_LIMITS: ReadonlyMap<string, RealLimit> = new Map(
  Object.entries<RealLimit>(LIMIT_TABLE),
);

/** The limit of one variation of a built-in lab. */
export function realLimit(id: string, variation = 1): RealLimit | undefined {
  const limit = REAL_LIMITS.get(id);
  return limit?.variations?.includes(variation) === false ? undefined : limit;
}

/** The variation that real mode opens by default: the first without a limit, or else 1. */
export function realVariation(id: string): number {
  const limited = REAL_LIMITS.get(id)?.variations ?? [];
  let variation = 1;
  while (limited.includes(variation)) variation++;
  return variation;
}
