/** Parts of an explanation, and how they are joined. */
import type { Fix, Link } from './chain';
import type { Fact } from './words';

/** A chain without its subject. The first link is the symptom. */
export interface Finding {
  readonly links: readonly Link<Fact>[];
  readonly fixes: readonly Fix[];
  /** Whether the last link is an established cause. */
  readonly isCause: boolean;
}

/** Continues `links` with another finding, whose symptom gets the given relation. */
export function follow(
  links: readonly Link<Fact>[],
  relation: 'because' | 'after' | 'and' | 'evidence',
  next: Finding | undefined,
): Finding {
  const [first, ...rest] = next?.links ?? [];
  if (!next || !first) return { links, fixes: [], isCause: false };
  if (relation === 'evidence')
    return { links: [...links, { ...first, relation }], fixes: [], isCause: false };
  return { ...next, links: [...links, { ...first, relation }, ...rest] };
}

export const disruptive = (fixes: readonly Fix[]): Fix[] =>
  fixes.map((fix) => ({ ...fix, isDisruptive: true }));
