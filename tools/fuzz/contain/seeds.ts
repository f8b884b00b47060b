/**
 * Generation of the fuzz inputs for a random seed, in deterministic batches. Each batch holds one kind of
 * input.
 */
import { RandomSource } from '../../../src/lib/base/index.ts';
import { KINDS, type Kind } from './corpus.ts';
import { Machines, type Finding } from './machines.ts';
import { smallest } from './shrink.ts';
import { randomText } from './texts.ts';

export const BATCH = 20;
/** Number of attempts to shrink an input. */
const TRIES = 150;

export interface Batch {
  readonly seed: number;
  readonly number: number;
  readonly kind: Kind;
  readonly texts: readonly string[];
}

/** A finding with the smallest input known to reproduce it. */
export interface Found extends Finding {
  readonly seed: number;
  readonly kind: Kind;
  /** The inputs that reproduce the finding: usually one, or several if no single input does. */
  readonly texts: readonly string[];
}

export function batchOf(seed: number, number: number, size = BATCH): Batch {
  const random = new RandomSource(seed).stream(`fuzz/contain/${number}`);
  const kind = KINDS[(seed + number) % KINDS.length]!;
  const texts = Array.from({ length: size }, () => randomText(random, kind));
  return { seed, number, kind, texts };
}

/**
 * Feeds a batch of fuzzed inputs to the nodes. For each failure that hasn't been seen before, minimizes the
 * input that causes it.
 */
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
