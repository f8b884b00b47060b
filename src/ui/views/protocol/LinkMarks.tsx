/** The marks of faulty links on a live board: on the line of a single link, and otherwise beside the caption. */
import { useMemo } from 'react';
import type { ActiveFault } from '../../../api/index.ts';
import type { Board, BoardMark, BoardNode, BoardSide } from '../board/board.ts';
import { FaultMark } from '../faults/FaultMark.tsx';
import { useFaults } from '../faults/use-faults.ts';
import { faultText, placedFaultText } from '../words/fault-words.ts';
import { markedFaults } from './link-faults.ts';

/** The marks beside the caption that have words. The caption needs the rest of the room. */
const MAX_WORDED = 2;

/** A fault in one direction names its receiver: "50% loss → node4". */
function textOf(fault: ActiveFault): string {
  const { place } = fault;
  if (place.kind !== 'links' || !place.isOneWay) return faultText(fault);
  return `${faultText({ ...fault, place: { ...place, isOneWay: false } })} → ${place.to[0]}`;
}

const isOneLink = ({ place }: ActiveFault) =>
  place.kind === 'links' && place.from.length + place.to.length === 2;

export function useLinkMarks(sides: Board<BoardNode>['sides'] = []) {
  const faults = useFaults();
  // The sides are new with every update, but their nodes seldom change.
  const groups = JSON.stringify(sides.map(({ names }) => ({ names })));
  return useMemo(() => {
    const marked = markedFaults(faults, JSON.parse(groups) as BoardSide[]);
    const onLines = marked.filter(({ fault }) => isOneLink(fault));
    const marks = onLines.map(({ fault, pairs }): BoardMark => {
      const text = textOf(fault);
      const draw = (hasText: boolean) => (
        <FaultMark faults={[fault]} text={hasText ? text : undefined} />
      );
      return { ends: pairs[0]!, text, draw };
    });
    const others = marked
      .filter((each) => !onLines.includes(each))
      .map(({ fault }, i) => (
        <FaultMark
          key={i}
          faults={[fault]}
          text={i < MAX_WORDED ? placedFaultText(fault) : undefined}
        />
      ));
    return { marks, others };
  }, [faults, groups]);
}
