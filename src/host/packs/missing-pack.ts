/**
 * Detection of a pack that a run had, but that its replay lacks. Every simulator build logs a failed download
 * as an input, so this also works for archived builds.
 */
import type { OutsideInput } from '../../sim/loop/index.ts';

export interface MissingPack {
  /** The pack's name, without its digest. */
  readonly pack: string;
  readonly at: number;
}

/** The first failed download of a pack among the inputs that were logged after the input `lastId`. */
export function missingPackIn(
  inputs: readonly OutsideInput[],
  lastId: number,
): MissingPack | undefined {
  for (const { id, at, action } of inputs) {
    if (id <= lastId || action.kind !== 'answer' || !('missing' in action.answer)) continue;
    const [, pack] = /^(.+)-[0-9a-f]{16}$/.exec(String(action.answer.missing)) ?? [];
    if (pack !== undefined) return { pack, at };
  }
  return undefined;
}
