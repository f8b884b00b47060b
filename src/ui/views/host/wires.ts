/** The wires between the objects of the host scene. */
import {
  goalsIn,
  isRemoved,
  wasStopped,
  type Attachment,
  type HostRequest,
} from '../../../model/host/index.ts';
import { closedSocketKey } from './floor.ts';
import type { Layout } from './layout.ts';
import { route, type Point } from './router.ts';

interface Link {
  readonly kind: 'image' | 'port' | 'mount' | 'needs' | 'transfer' | 'request' | 'failure';
  /** The keys of the boxes at its ends. */
  readonly from: string;
  readonly to: string;
  /** Restarts the wire's motion when it changes. */
  readonly id?: string;
  readonly tone?: string | undefined;
  /** It would clutter the scene, so it is drawn only while one of its ends is pointed at or selected. */
  readonly isOptional?: boolean;
}

export interface Wire extends Link {
  readonly points: readonly Point[];
}

const FEW = 6;
const MAX_OPTIONAL = 16;

/** Whether a box is a border or a line, which wires may cross. */
export const isFrame = (key: string): boolean =>
  /^(host$|browser-arrow$|region:|line:|stem:)/.test(key);

function requestLinks({ boxes, attachedPorts }: Layout, request: HostRequest): Link[] {
  const { id, from = 'client', to = '', publishedPort, deadEnd, refusal, barrier } = request;
  const port = `port:${publishedPort}`;
  // A container's own ports touch it, and need no wire.
  if (from === to) return [];
  const edge = [`region:${barrier}`, to].find((key) => boxes.has(key)) ?? '';
  const end = deadEnd ? 'failure' : refusal ? closedSocketKey(request) : edge;
  const stops = [from, port, attachedPorts.includes(port) ? '' : end].filter((key) =>
    boxes.has(key),
  );
  return stops.slice(1).map((stop, i) => {
    const kind = wasStopped(request) && i === stops.length - 2 ? 'failure' : 'request';
    return { id, kind, from: stops[i]!, to: stop };
  });
}

function linksOf(layout: Layout): Link[] {
  const { model, boxes, requests, attachedPorts, hasArrows } = layout;
  const { transfer } = model;
  const cards = model.containers.filter((card) => !isRemoved(card));
  const goals = new Set(goalsIn(model).map(({ key }) => key));
  const attach = (kind: Link['kind'], few: number, items: readonly Attachment[]) =>
    items
      .filter((item) => !isRemoved(item))
      .flatMap(({ key, members }) =>
        members
          .filter((to) => boxes.has(to))
          .map((to) => ({
            kind,
            from: key,
            to,
            tone: goals.has(key) || goals.has(to) ? 'goal' : undefined,
          })),
      )
      .map((link, _, all) => ({ ...link, isOptional: all.length > few }));
  const images = model.images.map((image) => ({
    ...image,
    members: cards.filter((card) => card.image && card.imageId === image.id).map(({ key }) => key),
  }));
  const isOneRow = cards.every((a) =>
    cards.every((b) => boxes.get(a.key)!.y < boxes.get(b.key)!.y + boxes.get(b.key)!.height),
  );
  const links: Link[] = [
    ...attach(
      'port',
      2 * FEW,
      model.ports.filter(({ key }) => !attachedPorts.includes(key)),
    ),
    ...cards.flatMap(({ key, needs }) =>
      needs.map(({ on, tone }): Link => ({
        kind: 'needs',
        from: key,
        to: on,
        tone,
        isOptional: !hasArrows,
      })),
    ),
    ...attach('image', isOneRow ? FEW : 0, images),
    ...attach('mount', FEW, model.mounts),
  ];
  if (transfer) {
    const registry = transfer.container ?? 'registry';
    const [from, to] =
      transfer.kind === 'pull' ? [registry, transfer.image] : [transfer.image, registry];
    links.push({ kind: 'transfer', from, to });
  }
  // A request replaces the wire of the port or the dependency that it follows.
  const isFollowed = ({ from, to }: Link) =>
    requests.some((r) => r.to === to && (r.from === from || `port:${r.publishedPort}` === from));
  return [
    ...requests.flatMap((request) => requestLinks(layout, request)),
    ...links.filter((link) => boxes.has(link.from) && boxes.has(link.to) && !isFollowed(link)),
  ];
}

export const hasOptionalWires = (layout: Layout): boolean =>
  linksOf(layout).some((link) => link.isOptional);

/** `focus`: the keys of the objects whose wires are drawn even in a crowded scene. */
export function wiresOf(layout: Layout, focus: readonly string[]): Wire[] {
  const { boxes, height } = layout;
  const all = linksOf(layout);
  const isInFocus = ({ from, to }: Link) => focus.includes(from) || focus.includes(to);
  // Optional wires are routed last, so that they don't move the others.
  const links = [
    ...all.filter((link) => !link.isOptional),
    ...all.filter((link) => link.isOptional && isInFocus(link)).slice(0, MAX_OPTIONAL),
  ];
  const connections = links.map(({ kind, from, to }) => ({
    from: boxes.get(from)!,
    to: boxes.get(to)!,
    bundle: `${kind} ${kind === 'needs' ? to : from}`,
    isAcross: (kind === 'needs' && !layout.isStacked) || kind === 'failure' || kind === 'transfer',
  }));
  const those = (areFrames: boolean) =>
    [...boxes].flatMap(([key, box]) => (isFrame(key) === areFrames ? box : []));
  const host = boxes.get('host')!;
  const routes = route(connections, those(false), those(true), {
    width: host.x + host.width,
    height,
  });
  return links
    .map((link, i) => ({ ...link, points: routes[i]! }))
    .filter(({ points }) => points.length > 1);
}
