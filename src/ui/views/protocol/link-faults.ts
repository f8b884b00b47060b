/** The faulty links between the nodes of a live board, and the faults that get a mark. */
import type { ActiveFault } from '../../../api/index.ts';
import { faultsOnLink, reaches, type NetworkFacts } from '../../../model/index.ts';
import type { BoardLink, BoardSide } from '../board/board.ts';

/** More lines than this would hide the messages. A fault of so many links has its mark beside the caption. */
const MAX_LINES = 24;

export interface MarkedFault {
  readonly fault: ActiveFault;
  /** The links on the board that it affects. */
  readonly pairs: readonly (readonly [string, string])[];
}

const pairsOf = (names: readonly string[]) =>
  names.flatMap((a, i) => names.slice(i + 1).map((b) => [a, b] as const));

/** The faults of links within a side. A wall stands for the cuts between sides. */
export function markedFaults(
  faults: readonly ActiveFault[],
  sides: readonly BoardSide[],
): MarkedFault[] {
  const pairs = faults.length === 0 ? [] : sides.flatMap(({ names }) => pairsOf(names));
  return faults.flatMap((fault) => {
    const affects = (from: string, to: string) =>
      faultsOnLink({ faults: [fault] }, from, to).length > 0;
    const own = pairs.filter(([a, b]) => affects(a, b) || affects(b, a));
    return own.length > 0 ? { fault, pairs: own } : [];
  });
}

/** One line for each link within a side that is cut, or that works badly. */
export function faultyLinks(
  network: NetworkFacts,
  faults: readonly ActiveFault[],
  sides: readonly BoardSide[],
): BoardLink[] {
  const troubled = new Set(
    markedFaults(faults, sides)
      .filter(({ fault, pairs }) => fault.place.kind !== 'all-links' && pairs.length <= MAX_LINES)
      .flatMap(({ pairs }) => pairs.map(String)),
  );
  if (troubled.size === 0 && network.faulty.length === 0) return [];
  return sides
    .flatMap(({ names }) => pairsOf(names))
    .flatMap(([from, to]): BoardLink[] => {
      const there = reaches(network, from, to);
      const back = reaches(network, to, from);
      if (there && back)
        return troubled.has(`${from},${to}`) ? [{ from, to, state: 'troubled' }] : [];
      if (!there && !back) return [{ from, to, state: 'cut' }];
      return [there ? { from, to, state: 'one-way' } : { from: to, to: from, state: 'one-way' }];
    });
}
