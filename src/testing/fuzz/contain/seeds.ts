/** What a seed throws: batches of texts of one kind each, the same in every run. */
import { RandomSource } from '../../../lib/base';
import { KINDS, type Kind } from './corpus';
import { Machines, type Finding } from './machines';
import { smallest } from './shrink';
import { randomText } from './texts';

export const BATCH = 20;
/** Tries to make a text smaller. */
const TRIES = 150;

export interface Batch {
  readonly seed: number;
  readonly number: number;
  readonly kind: Kind;
  readonly texts: readonly string[];
}

/** A finding with the smallest text that is known to do it. */
export interface Found extends Finding {
  readonly seed: number;
  readonly kind: Kind;
  /** Several where no single one does it. */
  readonly texts: readonly string[];
}

export function batchOf(seed: number, number: number, size = BATCH): Batch {
  const random = new RandomSource(seed).stream(`fuzz/contain/${number}`);
  const kind = KINDS[(seed + number) % KINDS.length]!;
  const texts = Array.from({ length: size }, () => randomText(random, kind));
  return { seed, number, kind, texts };
}

/** Gives a batch to machines; makes the texts small of findings that are not known yet. */
export function giveBatch(machines: Machines, batch: Batch, known: Set<string>): Found[] {
  const { seed, kind, texts } = batch;
  return machines.give(kind, texts).map((finding) => {
    if (known.has(finding.cause)) return { ...finding, seed, kind, texts: [] };
    known.add(finding.cause);
    const does = (some: readonly string[]) =>
      machines.give(kind, some).some(({ cause }) => cause === finding.cause);
    const culprit = texts.find((text) => does([text]));
    if (culprit === undefined) return { ...finding, seed, kind, texts };
    const text = smallest(culprit, (shorter) => does([shorter]), TRIES);
    return { ...finding, seed, kind, texts: [text] };
  });
}
