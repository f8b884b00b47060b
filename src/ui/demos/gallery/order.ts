/** The order of the gallery's demos: three easy ones, and then the rest by subject. */
import { demoGroups, demoNamed, type Demo } from '../../../host/index.ts';

/** These need no knowledge of Raft or gossip. */
export const EASY_DEMOS = ['container-killed', 'worker-crash', 'bad-update'].map((name) =>
  demoNamed(name)!,
);

/** The subjects that need no knowledge of Swarm's internals come first. */
const FIRST_GROUPS = ['slow-database', 'worker-crash', 'too-few-replicas', 'copy-up'].map(
  (name) => demoNamed(name)?.group,
);

const rank = (title: string) =>
  FIRST_GROUPS.includes(title) ? FIRST_GROUPS.indexOf(title) : FIRST_GROUPS.length;

export const OTHER_GROUPS = demoGroups()
  .map(([title, demos]) => ({
    title,
    id: title.toLowerCase().replace(/\W+/g, '-'),
    demos: demos.filter((demo) => !EASY_DEMOS.includes(demo)),
  }))
  .toSorted((a, b) => rank(a.title) - rank(b.title));

/** The last demo leads back to the first. */
export function demoAfter(demo: Demo): Demo {
  const all = [...EASY_DEMOS, ...OTHER_GROUPS.flatMap(({ demos }) => demos)];
  return all[(all.indexOf(demo) + 1) % all.length]!;
}
