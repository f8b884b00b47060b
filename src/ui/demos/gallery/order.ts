/** The order of the gallery's demos: three easy ones, the rest of their group, and then the other groups. */
import { demoGroups, demoNamed, type Demo } from '../../../host';

/** These need no knowledge of Raft or gossip. */
export const EASY_DEMOS = ['container-killed', 'worker-crash', 'bad-update'].map((name) =>
  demoNamed(name)!,
);

const rank = (title: string) => (title === EASY_DEMOS[0]!.group ? 0 : 1);

export const OTHER_GROUPS = demoGroups()
  .map(([title, demos]) => ({ title, demos: demos.filter((demo) => !EASY_DEMOS.includes(demo)) }))
  .toSorted((a, b) => rank(a.title) - rank(b.title));

/** The last demo leads back to the first. */
export function demoAfter(demo: Demo): Demo {
  const all = [...EASY_DEMOS, ...OTHER_GROUPS.flatMap(({ demos }) => demos)];
  return all[(all.indexOf(demo) + 1) % all.length]!;
}
