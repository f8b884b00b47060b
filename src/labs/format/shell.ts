/** Further shells of a machine, as commands and solutions name them. */
import type { LabShell } from '../lab';

/** `number`: what stands behind the colon of `node1:2`, if anything does. */
export function shellOf(node: string, number: string | undefined): LabShell {
  const slot = Number(number ?? 1) - 1;
  return { node: node.toLowerCase(), ...(slot > 0 ? { slot } : {}) };
}
