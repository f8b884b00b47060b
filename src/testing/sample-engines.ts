/** Labs with their Docker versions. The gate plays every lab on its first version, and a few on the others. */
import type { Lab } from '../labs';
import { enginesOf } from '../labs/authoring/engines';
import { sample } from './sample';

export function sampleEngines<T extends Lab>(labs: readonly T[]) {
  const plays = labs.map((lab) => enginesOf(lab).map((engine) => [lab, engine] as const));
  const first = plays.map((own) => own[0]!);
  const others = plays.flatMap((own) => own.slice(1));
  // With an odd interval, the gate has both of the other versions.
  return [...sample(first, 1), ...sample(others, 19)];
}
