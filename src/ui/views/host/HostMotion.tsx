/** The requests that move and wait in the host scene. */
import { useMemo } from 'react';
import type { RequestLife, RequestPlace } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { useMoment } from '../marks/moment.ts';
import { Motion } from '../marks/Motion.tsx';
import type { Rect, Route, Ways } from '../marks/ways.ts';
import type { Layout } from './layout.ts';
import type { Wire } from './wires.ts';

interface Props {
  readonly node: string;
  readonly layout: Layout;
  readonly wires: readonly Wire[];
}

const STRIP = 20;
const MIN_STRIP = 70;
const MAX_STRIP = 150;
/** The room at the ends of a way, for a port and for the border of a network. */
const CLEARANCE = 18;
/** The length of the clients' way to a port. */
const APPROACH = { left: 110, edge: 0, top: 16, none: 0 };
const AT_ORIGIN = [0, 0, 1] as const;
const NO_NODES: readonly string[] = [];

const routeOf = (wires: readonly Wire[]): Route =>
  wires.flatMap(({ points }) => points.map(([x, y]) => ({ x, y })));

/** Requests wait above the end of a way from the left, and fail below it. It needs some length for that. */
function besideWay([from, to]: Route, side: 0 | 1): Rect | undefined {
  if (!from || !to || from.y !== to.y) return undefined;
  const width = Math.min(MAX_STRIP, to.x - from.x - 2 * CLEARANCE);
  const y = to.y + (side ? -STRIP - 8 : 8);
  return width < MIN_STRIP ? undefined : { x: to.x - CLEARANCE - width, y, width, height: STRIP };
}

/** The top border of a container would be next to the name of its network. */
const belowBox = ({ x, y, width, height }: Rect, side: 0 | 1): Rect => ({
  x: x + (side * width) / 2,
  y: y + height - 6,
  width: width / 2 - 4,
  height: STRIP,
});

function waysOf({ node, layout, wires }: Props, port: number | undefined): Ways {
  const { boxes, model, wall } = layout;
  const cardAt = (place: RequestPlace) =>
    model.containers.find(({ name }) => place.node === node && name === place.name)?.key ?? '';
  const portOf = (card: string) => {
    const serving = model.ports.filter(({ members }) => members.includes(card));
    return (serving.find((each) => each.port === port) ?? serving[0])?.key ?? `port:${port}`;
  };
  const wireTo = (card: string) =>
    wires.filter(({ from, to }) => from === portOf(card) && to === card).slice(0, 1);
  const host = boxes.get('host')!;
  const closed = {
    x: host.x,
    y: wall === 'left' || wall === 'edge' ? host.height / 2.5 : host.y,
    width: 0,
    height: 0,
  };
  const fromClients = ({ entry, place }: RequestLife): Route | undefined => {
    if (entry !== node && place.node !== node) return undefined;
    const card = cardAt(place);
    const gate = boxes.get(portOf(card)) ?? closed;
    const x = gate.x + gate.width / 2;
    const y = gate.y + gate.height / 2;
    // A client or a browser beside the host would be in the way.
    const free = boxes.has('client') || boxes.has('browser') ? gate.width / 2 + 24 : APPROACH.left;
    const start = wall === 'left' ? { x: x - free, y } : { x, y: y - APPROACH[wall] };
    return [start, { x, y }, ...routeOf(wireTo(card))];
  };
  const strip = (place: RequestPlace, side: 0 | 1): Rect | undefined => {
    if ((place.cutFrom ?? place.node) !== node) return undefined;
    const card = cardAt(place);
    const box = boxes.get(card);
    const gate = boxes.get(`port:${port}`) ?? closed;
    const middle = gate.y + gate.height / 2;
    const outside = [0, gate.x + 12].map((x) => ({ x, y: middle }));
    const way = box ? routeOf(wireTo(card)).slice(-2) : wall === 'left' ? outside : [];
    return (
      besideWay(way, side) ?? belowBox(box ?? { ...host, width: 2 * MAX_STRIP, height: 0 }, side)
    );
  };
  return {
    unit: 1,
    labels: model.ports.flatMap(({ key }) => boxes.get(key) ?? []),
    route(life) {
      if (!life.from) return fromClients(life);
      const own = routeOf(wires.filter(({ id }) => id === life.id));
      return own.length > 0 ? own : undefined;
    },
    crossing: () => undefined,
    waiting: (place) => strip(place, 1),
    // The failure of a user's own command is drawn with its client.
    failures: (place) => (port === undefined ? undefined : strip(place, 0)),
  };
}

export function HostMotion({ node, layout, wires }: Props) {
  const facts = useModel(({ inFlight }) => inFlight);
  const port = useModel(({ requests }) => requests?.report.port);
  const ways = useMemo(() => waysOf({ node, layout, wires }, port), [node, layout, wires, port]);
  const moment = useMoment();
  return (
    <div className="host-motion" style={{ height: layout.height }}>
      <Motion facts={facts} ways={ways} dead={NO_NODES} moment={moment} view={AT_ORIGIN} hasWhy />
    </div>
  );
}
