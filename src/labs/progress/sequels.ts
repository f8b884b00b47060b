/** Labs that have a sequel, which continues on the same cluster. The sequel's listing names the first lab. */
import { SEQUEL_TABLE } from './sequels.generated.ts';

export interface Sequel {
  readonly id: string;
  /**
   * For a pair that was a single lab in early releases, the number of steps that stayed in the first lab. Browsers
   * may still have progress from those releases, under the first lab's name.
   */
  readonly after?: number;
}

export const SEQUELS: ReadonlyMap<string, Sequel> = new Map(Object.entries<Sequel>(SEQUEL_TABLE));

/**
 * Converts a step number saved before lab `id` was split in two into the sequel's ID and step, as numbered at the
 * time of the split. Returns undefined if the step stayed in the first lab.
 */
export function inSequel(id: string, step: number, isFinished: boolean) {
  const sequel = SEQUELS.get(id);
  if (!sequel?.after || step < sequel.after || (step === sequel.after && isFinished))
    return undefined;
  return { id: sequel.id, step: step - sequel.after };
}
