/** The chains of waits and failures, each followed to the box at which it ends. */
import { groupBy } from '../cluster/groups.ts';
import type { AppEdge, Trouble } from './facts.ts';

/** Whether the edge's callers spend their time waiting, rather than getting an error at once. */
export const isWait = ({ state, reason }: AppEdge): boolean =>
  state === 'slow' || state === 'silent' || reason === 'timeout';

/** A server's own calls can make it late, or make it answer with an error. They can't make it refuse. */
function explains(next: AppEdge, edge: AppEdge): boolean {
  // A server that has stopped calling isn't held up by its calls.
  if (edge.isActive && !next.isActive) return false;
  if (edge.reason === '5xx' || edge.reason === 'reset') return true;
  return isWait(edge) && isWait(next);
}

const gravityOf = (trouble: Trouble) =>
  100 * trouble.length + Number(trouble.at(-1)!.state !== 'slow');

export function troublesOf(edges: readonly AppEdge[]): Trouble[] {
  const bad = edges.filter(({ state, isIdle }) => state !== 'fine' && !isIdle);
  const from = groupBy(bad, (edge) => edge.from);
  const to = groupBy(bad, (edge) => edge.to);
  const leadsOn = (edge: AppEdge) =>
    from.get(edge.to)?.some((next) => next.to !== edge.to && explains(next, edge));
  const ends = bad.filter((edge) => !leadsOn(edge));
  // Services that wait for each other have no end.
  const chains = (ends.length > 0 ? ends : bad.slice(-1)).map((end) => {
    const chain = [end];
    const leadsHere = (edge: AppEdge) =>
      explains(chain[0]!, edge) && chain.every((each) => each.from !== edge.from);
    for (;;) {
      const previous = to.get(chain[0]!.from)?.find(leadsHere);
      if (!previous) return chain;
      chain.unshift(previous);
    }
  });
  const sorted = chains.sort((a, b) => gravityOf(b) - gravityOf(a));
  return [...groupBy(sorted, (chain) => chain.at(-1)!.to).values()].map(([first]) => first!);
}
