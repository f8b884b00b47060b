/** A difference between the learner's run and the lab's. */
import type { ObjectId } from '../effects/object-id.ts';
import type { Check } from '../lab/lab.ts';
import { isVital, type Version } from './expected.ts';

export interface Difference {
  readonly id: ObjectId;
  /** A flag, a field, or one of `exists`, `state`, `power` and `member`. */
  readonly aspect: string;
  /** The flag as the learner typed it, such as `-p`. */
  readonly spelling?: string;
  /** The learner's value and the lab's. '' means the default. */
  readonly own: string;
  readonly lab: string;
  /** The two values' fields that differ, if a value has several. */
  readonly parts?: { readonly own: string; readonly lab: string } | undefined;
  /** The version that it is measured against. A command whose container is already removed has none. */
  readonly version?: Version;
  /** The learner's other object that publishes a port which this one needs. */
  readonly holder?: ObjectId;
}

/** A difference, or a false `assume` check. */
export type Trouble = Difference | Check;

export const keyOf = ({ id, aspect, own }: Difference): string => `${id} ${aspect} ${own}`;

/** Whether the step can't work as written, because something is missing, stopped or in the way. */
export const isBlocking = ({ aspect, holder }: Difference): boolean =>
  isVital(aspect) || holder !== undefined;

export const hasOtherSetting = (run: { readonly differences: readonly Difference[] }): boolean =>
  !run.differences.every(isBlocking);
