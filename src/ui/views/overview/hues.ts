/** Service colors. A service keeps its hue when others come and go, and when a rewind brings it back. */

const HUES = 8;
/** The hue of every service seen so far, by ID. */
const assigned = new Map<string, number>();

/** The color of each service. A new service gets the first hue that the fewest of the others have. */
export function huesOf(ids: readonly string[]): string[] {
  return ids.map((id) => {
    if (!assigned.has(id)) {
      const uses = Array.from(
        { length: HUES },
        (_, hue) => ids.filter((other) => assigned.get(other) === hue).length,
      );
      assigned.set(id, uses.indexOf(Math.min(...uses)));
    }
    return `var(--service-${assigned.get(id)})`;
  });
}
