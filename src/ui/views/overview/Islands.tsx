/** One island for each group of nodes, with cracks between the sides of a partition. */
import type { MouseEvent } from 'react';
import type { ActiveFault } from '../../../api/index.ts';
import { whyWidth } from '../why/why-width.ts';
import { t } from '../../../i18n/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { useModel } from '../../state/cluster-store.ts';
import { useScreen } from '../../state/screen-store.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { islandsOf, storeIslandsOf, type Island } from './island-words.ts';
import './islands.css';
import { boxStyle, type Grid, type Rect } from './layout.ts';
import { FaultMark } from '../faults/FaultMark.tsx';
import { markWidth } from '../faults/mark-size.ts';
import { openMenu } from '../menu/menu-store.ts';
import { faultText } from '../words/fault-words.ts';
import type { OuterFaults } from './troubles.ts';
import { svgPath } from '../marks/ways.ts';

interface Props {
  readonly grid: Grid;
  readonly cuts: OuterFaults['walls'];
}

export function Islands({ grid, cuts }: Props) {
  const describe = useScreen((s) => s.hidesRoles) ? storeIslandsOf : islandsOf;
  const islands = describe(useModel((model) => model)).slice(0, grid.islands.length);
  const countOn = ({ side }: Island) =>
    islands.flatMap((each) => (each.side === side ? each.members : [])).length;
  return islands.map((island, i) => {
    const before = islands[i - 1];
    const to = island.members[0]!;
    return (
      <div key={to}>
        <Region island={island} place={grid.islands[i]!} grid={grid} />
        {before && before.side !== island.side && (
          <Wall
            from={before.members[0]!}
            to={to}
            isOneLink={countOn(before) + countOn(island) === 2}
            place={grid.walls[i - 1]!}
            cuts={cuts[i - 1] ?? []}
          />
        )}
      </div>
    );
  });
}

interface WallProps {
  readonly from: string;
  readonly to: string;
  /** Otherwise `from` and `to` only name the sides, and the menu has nothing for that one pair. */
  readonly isOneLink: boolean;
  readonly place: Rect;
  readonly cuts: readonly ActiveFault[];
}

function Wall({ from, to, isOneLink, place, cuts }: WallProps) {
  const target = isOneLink ? ({ kind: 'link', from, to } as const) : undefined;
  const open = (event: MouseEvent) => openMenu(event, target, cuts);
  const text = cuts[0] && faultText(cuts[0]);
  // The mark may reach across the islands' margins, up to their nodes.
  const hasWords = markWidth(text) <= 2 * place.width;
  return (
    <div className="swarm-wall nopan" style={boxStyle(place)} data-object={`link:${from}:${to}`}>
      <button
        type="button"
        aria-label={t`Partition between ${from} and ${to}`}
        aria-haspopup="menu"
        onClick={open}
        onContextMenu={open}
      >
        <svg aria-hidden>
          <path d={crack(place)} />
        </svg>
      </button>
      {text && (
        <FaultMark
          faults={cuts}
          text={hasWords ? text : undefined}
          target={target}
          className="link-mark"
          isEcho
        />
      )}
    </div>
  );
}

interface RegionProps {
  readonly island: Island;
  readonly place: Rect;
  readonly grid: Grid;
}

function Region({ island, place, grid }: RegionProps) {
  const { members, kind, headings, notes, stranded } = island;
  const [px, padding] = place.width > 160 ? [15, 12] : [12, 3];
  const room = place.width - 2 * padding;
  const heading = headings.find((text) => textWidth(text, px) <= room) ?? '';
  const hasWhy = stranded !== undefined && textWidth(heading, px) + whyWidth() + 8 <= room;
  const left = grid.hasNotes
    ? room
    : room - textWidth(heading, px) - (hasWhy ? whyWidth() : 0) - 16;
  const note = <p>{notes.find((text) => textWidth(text) <= left)}</p>;
  return (
    <div
      className="island"
      style={{ ...boxStyle(place), paddingInline: padding }}
      data-kind={kind}
      data-below={grid.mesh.height > 0}
      role="group"
      aria-label={[members.join(', '), headings[0], notes[0]].filter(Boolean).join('. ')}
    >
      <div>
        <b style={{ fontSize: px }}>{heading}</b>
        {hasWhy && <WhyButton subject={{ type: 'node', name: stranded }} />}
        {!grid.hasNotes && note}
      </div>
      {grid.hasNotes && note}
    </div>
  );
}

/** A zigzag along the longer side of a gap. */
function crack({ width, height }: Rect): string {
  const length = Math.max(width, height);
  const breadth = Math.min(width, height);
  const steps = Math.max(3, Math.round(length / 24));
  const points = Array.from({ length: steps + 1 }, (_, i) => {
    const along = 2 + (i * (length - 4)) / steps;
    const across = breadth * (i % 2 ? 0.68 : 0.32);
    return height > width ? { x: across, y: along } : { x: along, y: across };
  });
  return svgPath(points);
}
