/** The containers of the host scene on their networks, with the ports and sockets that are attached to them. */
import { t } from '../../../i18n/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { groupsOf } from '../../../model/index.ts';
import type { HostNetwork, HostRequest } from '../../../model/host/index.ts';
import type { Card, Shown } from './crowd.ts';
import { linesBlock } from './lines.ts';
import { column, flow, moved, row, single, type Block } from './pack.ts';
import { isOn, regionsBlock, tangleOf, zonesOf, type Zone } from './regions.ts';
import { flatFace, stackBlock } from './stack.ts';
import {
  METRICS,
  faceOf,
  isLarge,
  isSmall,
  networkSize,
  pillSize,
  titleSize,
  type Detail,
  type Face,
} from './sizes.ts';

/** A port of a container that refused a connection, or one that it listens on instead. */
export interface Socket {
  readonly key: string;
  readonly container: string;
  readonly text: string;
  readonly isOpen: boolean;
}

const MAX_OPEN_SOCKETS = 2;
const MAX_TANGLE = 3;
const STACK_COLUMNS = [1, 2, 3];
/** An arrow of this length has room for the label "depends on". */
export const labeledArrow = (): number => Math.max(88, textWidth(t`depends on`) + 12);

export const closedSocketKey = ({ to, refusal }: HostRequest) => `closed:${to} ${refusal?.port}`;

export function socketsOf(requests: readonly HostRequest[]): Socket[] {
  const all = requests.flatMap((request): Socket[] => {
    const { to: container, refusal } = request;
    if (!container || !refusal) return [];
    const { port, listening = [] } = refusal;
    const open = listening.slice(0, MAX_OPEN_SOCKETS);
    if (listening.length > open.length)
      open.push(`${open.pop()} +${listening.length - MAX_OPEN_SOCKETS}`);
    return [
      { key: closedSocketKey(request), container, text: `${port}`, isOpen: false },
      ...open.map((text) => ({ key: `open:${container} ${text}`, container, text, isOpen: true })),
    ];
  });
  return [...new Map(all.map((socket) => [socket.key, socket])).values()];
}

/** Containers that are connected by networks, or belong to one project. */
export interface Island {
  readonly cards: readonly Card[];
  readonly networks: readonly HostNetwork[];
  /** Undefined if its networks can't be drawn as regions. */
  readonly zones: readonly Zone[] | undefined;
}

export function islandsOf({ containers, networks, ports }: Shown): Island[] {
  const byKey = new Map(containers.map((card) => [card.key, card]));
  const published = new Set(ports.flatMap(({ members }) => members));
  const areLinked = (a: Card, b: Card) =>
    a.networks.some((name) => b.networks.includes(name)) ||
    (a.group === b.group && (a.group !== undefined || a.networks.length + b.networks.length === 0));
  return groupsOf([...byKey.keys()], (a, b) => areLinked(byKey.get(a)!, byKey.get(b)!)).map(
    (keys) => {
      const cards = keys.map((key) => byKey.get(key)!);
      const own = networks.filter((network) => cards.some((card) => isOn(card, network)));
      return { cards, networks: own, zones: zonesOf(cards, own, published) };
    },
  );
}

export interface FloorPlan {
  readonly model: Shown;
  readonly islands: readonly Island[];
  readonly sockets: readonly Socket[];
  readonly detail: Detail;
  /** Dependencies are arrows. Otherwise, each card lists its own. */
  readonly hasArrows: boolean;
  /** Overlapping networks are lines, even if they could be regions. */
  readonly hasLines: boolean;
  /** The host is narrow, so dependencies point down. */
  readonly isStacked: boolean;
  /** The keys of the ports that are on their containers instead of on the host's wall. */
  readonly attachedPorts: readonly string[];
  /** The only project's title is in the host's header. */
  readonly isTitled: boolean;
  readonly hasRequests: boolean;
  /** A packet was dropped between two networks, so its wire needs room there. */
  readonly hasBarrier: boolean;
}

export interface Floor extends Block {
  readonly faces: ReadonlyMap<string, Face>;
}

function emptyRegion(network: HostNetwork, detail: Detail): Block {
  const label = networkSize(network, false);
  const size = {
    width: label.width + 24,
    height: 26 + (isSmall(detail) ? 0 : METRICS[detail].height + 11),
  };
  const region = single(`region:${network.key}`, size);
  return {
    ...region,
    boxes: new Map([...region.boxes, ...moved(single(network.key, label), 12, 4)]),
  };
}

function cellsOf({ model, sockets, attachedPorts }: FloorPlan, faces: Floor['faces']) {
  const attached = model.ports.filter(({ key }) => attachedPorts.includes(key));
  const pills = ({ key }: Card) => [
    ...sockets.filter((s) => s.container === key).map((s) => single(s.key, pillSize(s.text))),
    ...attached
      .filter((p) => p.members[0] === key)
      .map((p) => single(p.key, pillSize(`:${p.name}`))),
  ];
  return {
    inColumn: (cards: readonly Card[]) => {
      const width = Math.max(...cards.map(({ key }) => faces.get(key)!.width));
      return cards.map((card) =>
        row(
          [column(pills(card), 4, 1), single(card.key, { ...faces.get(card.key)!, width })],
          0,
          0.5,
        ),
      );
    },
    onLine: (card: Card, side: number) => {
      const parts = [row(pills(card), 4), single(card.key, faces.get(card.key)!)];
      return column(side === 0 ? parts : parts.toReversed(), 0);
    },
  };
}

const emptyRegions = ({ model, detail }: FloorPlan): Block[] =>
  model.networks
    .filter((network) => !model.containers.some((card) => isOn(card, network)))
    .map((network) => emptyRegion(network, detail));

function withTitles(
  { model, isTitled }: FloorPlan,
  island: Island,
  body: Block,
  width: number,
): Block {
  const groups = model.groups.filter(
    ({ key }) => !isTitled && island.cards.some(({ group }) => group === key),
  );
  const titles = groups.map((group) => single(group.key, titleSize(group)));
  return column([flow(titles, width, 4), body], 4, 0);
}

/** The islands below each other, each with at most `columns` cards in a row. */
function stackedFloor(
  plan: FloorPlan,
  natural: Floor['faces'],
  width: number,
  columns: number,
): Floor {
  const { islands, detail, hasArrows, hasRequests } = plan;
  const faces = new Map(natural);
  const { inColumn } = cellsOf(plan, faces);
  // The cards stretch, so that each has room for its image beside its name.
  const cell = (card: Card, room: number): Block => {
    faces.set(card.key, natural.get(card.key)!);
    const spare = Math.max(0, room - inColumn([card])[0]!.width);
    faces.set(card.key, flatFace(card, natural.get(card.key)!, detail, spare));
    return inColumn([card])[0]!;
  };
  const blocks = islands.map((island) => {
    const options = { width, columns, hasArrows, isWired: hasRequests };
    return withTitles(
      plan,
      island,
      stackBlock(island.zones!, island.networks, cell, options),
      width,
    );
  });
  return {
    ...column([...blocks, flow(emptyRegions(plan), width, 12)], plan.hasBarrier ? 32 : 12),
    faces,
  };
}

/** The arrangements that are at most `width` wide, best first. Columns are at most about `height` high. */
export function floorsOf(plan: FloorPlan, width: number, height: number): Floor[] {
  const { model, islands, detail, hasArrows } = plan;
  const { gap, ...least } = METRICS[detail];
  const all = islands.flatMap(({ cards }) => cards);
  const isLined = ({ zones }: Island) => !zones || (plan.hasLines && zones.length > 1);
  const hasNeeds = ({ cards }: Island) => hasArrows && cards.some(({ needs }) => needs.length > 0);
  if (all.length * least.width * least.height > width * height) return [];
  if (islands.some((island) => isLined(island) && hasNeeds(island))) return [];
  const faces = new Map(
    islands.flatMap(({ cards }) => {
      // Among containers from elsewhere, only its full name tells a container's project.
      const isMixed = cards.some(({ group }) => group !== cards[0]!.group);
      const named = cards.map((card) =>
        isMixed && !card.pile ? { ...card, label: card.name } : card,
      );
      return named.map((card) => [card.key, faceOf(card, detail, !hasArrows)] as const);
    }),
  );
  if (plan.isStacked) {
    // A chip has no state, and the services of a project are easier to compare as flat cards.
    const isUnfit =
      detail === 'chip' || (isLarge(detail) && model.groups.length > 0 && all.length > 1);
    if (isUnfit || islands.some(isLined)) return [];
    const floors = STACK_COLUMNS.map((columns) => stackedFloor(plan, faces, width, columns));
    return floors.filter((floor) => floor.width <= width && floor.height <= height);
  }
  const cells = cellsOf(plan, faces);
  const empty = emptyRegions(plan);
  const lined = islands.map((island) =>
    isLined(island)
      ? linesBlock(island.cards, island.networks, cells.onLine, width, gap - 4)
      : undefined,
  );
  const entries = all.filter(
    ({ key, group }) =>
      group &&
      model.ports.some(({ members }) => members.includes(key)) &&
      !all.some(({ needs }) => needs.some(({ on }) => on === key)),
  );
  const arrange = (rows: number, wide: number) => {
    const blocks = islands.map((island, i) => {
      const across = hasNeeds(island) || plan.hasRequests ? wide : gap;
      const spacing = { rows, gap, across, entries, hasArrows: hasNeeds(island) };
      const body =
        lined[i] ?? regionsBlock(island.zones!, island.networks, cells.inColumn, spacing);
      return withTitles(plan, island, body, width);
    });
    return flow([...blocks, ...empty], width, plan.hasBarrier ? wide : gap, 0.5, 1);
  };
  const longest = Math.max(
    1,
    ...islands.flatMap((island) =>
      isLined(island) ? [] : island.zones!.map((zone) => zone.length),
    ),
  );
  const most = Math.max(1, Math.min(longest, Math.floor(height / (least.height + gap))));
  const isWired = islands.some(hasNeeds);
  const unwired = plan.hasBarrier ? [labeledArrow() + 16, 32] : plan.hasRequests ? [60, 24] : [gap];
  const widths = isWired ? [labeledArrow(), 60, 44] : unwired;
  // Arrows are clearest with one column for each rank. Without them, a row is easier to read.
  return Array.from({ length: most }, (_, i) => (isWired ? most - i : i + 1))
    .flatMap((rows) => widths.map((wide) => arrange(rows, wide)))
    .filter((block) => block.width <= width && block.height <= height)
    .filter((block) => !isWired || tangleOf(all, block) <= MAX_TANGLE)
    .map((block) => ({ ...block, faces }));
}
