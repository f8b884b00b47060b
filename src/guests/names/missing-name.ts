/** The notice for a program that fails on a name which the real image has. */
import { english } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { loadNames } from '../on-demand.ts';
import { namesOf, presenceIn, seriesOf, type Runtime } from './name-list.ts';

export interface MissingName {
  /** The list's owners in which the program looked, each with the way to show the name. */
  readonly owners: readonly (readonly [owner: string, shown: string])[];
  readonly name: string;
}

/**
 * Returns the name as the notice shows it, or undefined if the program keeps the language's own error. Without a
 * version, the runtime came from a distribution's package, whose real version may be any.
 */
export function* reportMissing(
  runtime: Runtime,
  version: string | undefined,
  { owners, name }: MissingName,
): Sys<string | undefined> {
  const list = owners.length > 0 ? (yield* loadNames())?.[runtime] : undefined;
  if (!list) return undefined;
  const found = owners.flatMap(([owner, shown]) =>
    namesOf(list, owner)
      .filter((each) => each.name === name)
      .map((each) => {
        const nearest = each.first || each.last || list.versions.split(' ')[0]!;
        const presence = version === undefined ? 'unknown' : presenceIn(list, version, each);
        return {
          shown,
          nearest,
          presence: each.first + each.last === '' && !version ? 'present' : presence,
        };
      }),
  );
  const present = found.find(({ presence }) => presence === 'present');
  const possible = found.find(({ presence }) => presence === 'unknown');
  if (present) {
    const real = `${list.title} ${seriesOf(list, version ?? '')}`.trim();
    yield* sys.notice(present.shown, english`${real} has this, but Drydock doesn't simulate it.`);
  } else if (possible) {
    const real = `${list.title} ${possible.nearest}`;
    yield* sys.notice(
      possible.shown,
      english`Drydock lacks this here. ${real} has it, and your version may have it too.`,
    );
  }
  return present?.shown;
}
