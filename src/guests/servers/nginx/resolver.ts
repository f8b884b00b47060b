/** The `resolver`, which looks names up while nginx runs, and keeps each answer for its `valid` time. */
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import type { Memory } from '../coroutine.ts';
import { placesOf } from './read-upstream.ts';

export type Names = Readonly<
  Record<string, { readonly addresses: readonly string[]; readonly untilUs: number }>
>;

export function* lookUp(
  name: string,
  validUs: number,
  kept: Memory<{ readonly names: Names }>,
): Sys<readonly string[]> {
  const { monotonicUs } = yield* sys.clock();
  const known = Object.hasOwn(kept.value.names, name) ? kept.value.names[name] : undefined;
  if (known && monotonicUs < known.untilUs) return known.addresses;
  const addresses = (yield* placesOf(name, 0)).map(({ address }) => address);
  const answer = { addresses, untilUs: monotonicUs + validUs };
  if (addresses.length > 0)
    kept.value = { ...kept.value, names: { ...kept.value.names, [name]: answer } };
  return addresses;
}
