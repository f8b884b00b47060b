/** The comparison of one of the learner's objects with the versions that the lab's own run goes through. */
import { UNKNOWN, type Facts } from '../effects/specs';
import { mismatches } from '../effects/state';
import { isVital, type Version } from './expected';

export interface Difference {
  readonly id: string;
  /** A flag, a field, or one of `exists`, `state`, `power` and `member`. */
  readonly aspect: string;
  /** The learner's value and the lab's. '' means the default. */
  readonly own: string;
  readonly lab: string;
  /** The version that it is measured against. A command whose container is already removed has none. */
  readonly version?: Version;
  /** The learner's other object that publishes a port which this one needs. */
  readonly holder?: string;
}

export const keyOf = ({ id, aspect, own }: Pick<Difference, 'id' | 'aspect' | 'own'>): string =>
  `${id} ${aspect} ${own}`;

/** Whether the step can't work as written, because something is missing, stopped or in the way. */
export const isBlocking = ({ aspect, holder }: Difference): boolean =>
  isVital(aspect) || holder !== undefined;

export interface Rules {
  /** The keys of the differences that were there before the learner began the step. */
  readonly inherited: readonly string[];
  /** Whether an aspect can be compared at all. */
  readonly canTell: (difference: Difference) => boolean;
  /** Whether the learner is free to change the object, because they have come to this line of an exercise. */
  readonly isFree: (line: number) => boolean;
  /** Whether the learner has run a command like this line's on the object. */
  readonly isTried: (line: number) => boolean | undefined;
}

export interface Comparison {
  /** The version that the learner's object is, or is an attempt at. */
  readonly version: Version;
  readonly differences: readonly Difference[];
}

const valueOf = (facts: Facts | null, aspect: string) =>
  aspect === 'exists' ? (facts ? 'yes' : '') : (facts?.[aspect] ?? '');

const isKnown = (facts: Version['facts'], aspect: string) =>
  (facts?.[aspect] ?? facts?.['*']) !== UNKNOWN;

/** The first of the versions that match, unless a later one matches in an aspect that the first leaves open. */
function surest<Match extends Comparison>([first, ...later]: readonly Match[]): Match | undefined {
  const knowsMore = ({ version: { facts } }: Match) =>
    Object.keys(facts ?? {}).some(
      (each) => isKnown(facts, each) && !isKnown(first!.version.facts, each),
    );
  return later.find(knowsMore) ?? first;
}

/** `versions` starts with the one that the learner is known to have reached. */
export function compare(
  id: string,
  own: Facts | null,
  versions: readonly Version[],
  { inherited, canTell, isFree, isTried }: Rules,
): Comparison {
  const [current, ...later] = versions.map((version) => {
    const { facts } = version;
    const differences = (facts === undefined ? [] : mismatches(own, facts))
      .map((aspect) => ({
        id,
        aspect,
        version,
        own: valueOf(own, aspect),
        lab: valueOf(facts!, aspect),
      }))
      .filter(canTell);
    const fresh = differences.filter((each) => !inherited.includes(keyOf(each)));
    return { version, differences, fresh };
  });
  const known = [current!, ...later].filter(({ version }) => version.facts !== undefined);
  const same =
    surest(known.filter(({ differences }) => differences.length === 0)) ??
    surest(known.filter(({ fresh }) => fresh.length === 0));
  const isBroken = current!.differences.some(
    (each) => isBlocking(each) && inherited.includes(keyOf(each)),
  );
  const free = later.find(({ version }) => version.facts === undefined && isFree(version.line));
  if (free && !isBroken && !(same && same !== current))
    return same?.differences.length === 0 ? same : free;
  // Where the settings so far were the learner's own choice, only their command shows an attempt.
  const isOpen = same === current && current!.version.facts?.['*'];
  if (isOpen && known[1]?.version.facts && isTried(known[1].version.line)) return known[1];
  if (same || current!.version.facts === undefined) return same ?? current!;
  // The learner has tried the next change if they have touched something that it changes.
  const { facts } = current!.version;
  const attempts = known.slice(1).filter(({ version }) => Boolean(version.facts) === Boolean(own));
  const tried = attempts.filter(({ version }) =>
    current!.fresh.some(({ aspect }) => mismatches(version.facts!, facts).includes(aspect)),
  );
  return tried.toSorted((a, b) => a.differences.length - b.differences.length)[0] ?? current!;
}
