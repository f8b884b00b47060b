/**
 * What the cluster has to know of a lab before its text is there: it starts first. The build reads it from
 * the labs' own settings (scripts/build/lab-catalogue.ts).
 */
export interface LabEntry {
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  readonly nodes: number;
  readonly seed: number;
  readonly engine?: string;
  readonly path?: string;
}

declare const DRYDOCK_LABS: readonly LabEntry[];

export const LAB_CATALOGUE: readonly LabEntry[] = DRYDOCK_LABS;

/** Groups of labs with their headings, in this order; others follow as they are called. */
const PATHS: readonly (readonly [string, string])[] = [
  ['containers', 'Containers'],
  ['swarm', 'Swarm'],
  ['inside', 'How it works inside'],
  ['challenges', 'Challenges'],
];
const REST = 'More';

/** The catalogue by paths. */
export function labPaths(): readonly (readonly [string, readonly LabEntry[]])[] {
  const groups = new Map<string, LabEntry[]>(PATHS.map(([, heading]) => [heading, []]));
  for (const entry of LAB_CATALOGUE) {
    const known = PATHS.find(([path]) => path === entry.path?.toLowerCase())?.[1];
    const heading = known ?? entry.path ?? REST;
    groups.set(heading, [...(groups.get(heading) ?? []), entry]);
  }
  return [...groups].filter(([, entries]) => entries.length > 0);
}
