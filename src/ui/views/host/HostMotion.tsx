/** The requests that move and wait in the host scene. */
import { useMemo } from 'react';
import type { RequestLife, RequestPlace } from '../../../model';
import { useModel } from '../../state/cluster-store';
import { useMoment } from '../marks/moment';
import { Motion } from '../marks/Motion';
import type { Rect, Route, Ways } from '../marks/ways';
import type { Layout } from './layout';
import type { Wire } from './wires';

interface Props {
  readonly node: string;
  readonly layout: Layout;
  readonly wires: readonly Wire[];
}

const STRIP = 20;
/** The length of the clients' way to a port. */
const APPROACH = { left: 110, top: 16, none: 0 };
const AT_ORIGIN = [0, 0, 1] as const;
const NO_NODES: readonly string[] = [];

const routeOf = (wires: readonly Wire[]): Route =>
  wires.flatMap(({ points }) => points.map(([x, y]) => ({ x, y })));

function waysOf({ node, layout, wires }: Props, port: number | undefined): Ways {
  const { boxes, model, wall, requests } = layout;
  const cardAt = (place: RequestPlace) =>
    model.containers.find(({ name }) => place.node === node && name === place.name)?.key ?? '';
  const portOf = (card: string) => {
    const serving = model.ports.filter(({ members }) => members.includes(card));
    return (serving.find((each) => each.port === port) ?? serving[0])?.key ?? `port:${port}`;
  };
  const host = boxes.get('host')!;
  const closed = {
    x: host.x,
    y: wall === 'left' ? host.height / 2.5 : host.y,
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
    const inside = wires.filter(({ from, to }) => from === portOf(card) && to === card).slice(0, 1);
    return [start, { x, y }, ...routeOf(inside)];
  };
  const own = routeOf(wires.filter(({ id }) => id !== undefined && id === requests[0]?.id));
  // A strip lies on a container's top border or, at a port, outside the host.
  const strip = (place: RequestPlace, side: 0 | 1): Rect | undefined => {
    if ((place.cutFrom ?? place.node) !== node) return undefined;
    const card = boxes.get(cardAt(place));
    const gate = boxes.get(`port:${port}`) ?? closed;
    if (!card && wall === 'left') {
      const y = gate.y + gate.height / 2 + (side ? -STRIP - 8 : 8);
      const x = Math.max(0, gate.x - 130);
      return { x, y, width: gate.x - x - 4, height: STRIP };
    }
    const { x, y, width } = card ?? { ...host, width: Math.min(host.width, 260) };
    return { x: x + (side * width) / 2, y: y - STRIP + 4, width: width / 2 - 4, height: STRIP };
  };
  return {
    unit: 1,
    labels: model.ports.flatMap(({ key }) => boxes.get(key) ?? []),
    route(life) {
      if (!life.from) return fromClients(life);
      return life.entry === node && own.length > 0 ? own : undefined;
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
