/** Names for a node's additional shells, as used in commands and solutions. */
import type { LabShell } from '../lab';

/** Identifies one of a node's shells. `number` is the part after the colon in `node1:2`, if any. */
export function shellOf(node: string, number: string | undefined): LabShell {
  const slot = Number(number ?? 1) - 1;
  return { node: node.toLowerCase(), ...(slot > 0 ? { slot } : {}) };
}
