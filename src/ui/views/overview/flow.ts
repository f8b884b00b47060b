/** Where too many messages fly for dots: a line for each pair and channel that talked a moment ago. */
import type { Flight } from '../../../host';

/** Lines that are stroked at once: a path each would take most of a frame in a large swarm. */
export interface Strand<Colour> {
  readonly colour: Colour;
  readonly width: number;
  readonly lines: readonly (readonly [from: string, to: string])[];
}

export function strandsOf<Colour>(
  flights: readonly Flight[],
  colourOf: (flight: Flight) => Colour,
): readonly Strand<Colour>[] {
  const counts = new Map<Colour, Map<string, Map<string, number>>>();
  for (const flight of flights) {
    const { from, to } = flight;
    const colour = colourOf(flight);
    const pairs = counts.get(colour) ?? new Map<string, Map<string, number>>();
    const targets = pairs.get(from) ?? new Map<string, number>();
    counts.set(colour, pairs.set(from, targets.set(to, (targets.get(to) ?? 0) + 1)));
  }
  return [...counts].flatMap(([colour, pairs]) => {
    const byWidth = new Map<number, [string, string][]>();
    for (const [from, targets] of pairs)
      for (const [to, count] of targets) {
        const width = Math.min(3, 1 + Math.floor(count / 10) / 2);
        const lines = byWidth.get(width) ?? [];
        lines.push([from, to]);
        byWidth.set(width, lines);
      }
    return [...byWidth].map(([width, lines]) => ({ colour, width, lines }));
  });
}
