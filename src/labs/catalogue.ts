/**
 * Lab metadata that the cluster needs before the lab's text has loaded, since the cluster starts first. The
 * build extracts it from each lab's front matter (scripts/build/lab-catalogue.ts).
 */
export interface LabEntry {
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  readonly nodes: number;
  readonly seed: number;
  readonly engine?: string;
  readonly path?: string;
  readonly renumbered?: readonly number[];
}

declare const DRYDOCK_LABS: readonly LabEntry[];

export const LAB_CATALOGUE: readonly LabEntry[] = DRYDOCK_LABS;

/** Lab groups and their headings, in display order. Other groups follow under their own names. */
const PATHS: readonly (readonly [string, string])[] = [
  ['containers', 'Containers'],
  ['swarm', 'Swarm'],
  ['inside', 'How it works inside'],
  ['challenges', 'Challenges'],
];
const REST = 'More';

/** The catalog, grouped by learning path. */
export function labPaths(): readonly (readonly [string, readonly LabEntry[]])[] {
  const groups = new Map<string, LabEntry[]>(PATHS.map(([, heading]) => [heading, []]));
  for (const entry of LAB_CATALOGUE) {
    const known = PATHS.find(([path]) => path === entry.path?.toLowerCase())?.[1];
    const heading = known ?? entry.path ?? REST;
    groups.set(heading, [...(groups.get(heading) ?? []), entry]);
  }
  return [...groups].filter(([, entries]) => entries.length > 0);
}
