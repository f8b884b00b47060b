/** Routes the lines between the objects of the host scene, from their measured boxes. */
import type { Changes } from './changes';
import type { Fitted } from './fit';
import type { HostRequest } from './request';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Wire {
  readonly key: string;
  readonly kind: 'image' | 'network' | 'port' | 'mount' | 'transfer' | 'request' | 'failure';
  /** An SVG path. */
  readonly path: string;
  /** The network's position in the model, which selects its color. */
  readonly index?: number;
}

type Point = readonly [x: number, y: number];

const through = (...points: readonly Point[]) =>
  `M${points.map(([x, y]) => `${Math.round(x)} ${Math.round(y)}`).join('L')}`;
const right = (box: Box) => box.x + box.width;
const bottom = (box: Box) => box.y + box.height;
const middleX = (box: Box) => box.x + box.width / 2;
const middleY = (box: Box) => box.y + box.height / 2;

/** From a port on the wall to the top of its container. Each port has a lane of its own above the containers. */
function portRoute(port: Box, container: Box, wall: Box, lane: number): Point[] {
  const [x, y] = [wall.x - 4 - 4 * (lane % 3), container.y - 7 - 4 * (lane % 3)];
  const entry = container.x + 18 + 8 * (lane % 3);
  return [
    [right(port), middleY(port)],
    [x, middleY(port)],
    [x, y],
    [entry, y],
    [entry, container.y],
  ];
}

export function routeWires(
  model: Fitted,
  boxes: ReadonlyMap<string, Box>,
  transfer: Changes['transfer'],
  request: HostRequest | undefined,
  selected: string | undefined,
): Wire[] {
  const wires: Wire[] = [];
  const containerOf = (id: string | undefined) => boxes.get(`container:${id}`);
  const inside = boxes.get('inside');
  if (!inside) return [];
  const all = model.images.flatMap(({ containers }) => containers);
  const isOneRow = new Set(all.map(({ id }) => containerOf(id)?.y)).size <= 1;
  // Wires would cross the other rows, so then only the selected container has them.
  const wiredBox = (id: string | undefined) =>
    isOneRow || id === selected ? containerOf(id) : undefined;

  for (const { id, containers } of model.images) {
    const image = boxes.get(`image:${id}`)!;
    for (const box of containers.flatMap((container) => wiredBox(container.id) ?? [])) {
      const path = through([middleX(box), bottom(box)], [middleX(box), image.y]);
      wires.push({ key: `image ${path}`, kind: 'image', path });
    }
  }
  const dropAt = (box: Box, index: number) => right(box) - 16 - 10 * index;
  for (const [index, { name, members }] of model.networks.entries()) {
    const bar = boxes.get(`network:${name}`)!;
    for (const id of members) {
      const box = wiredBox(id);
      if (!box) continue;
      const path = through([dropAt(box, index), middleY(bar)], [dropAt(box, index), box.y]);
      wires.push({ key: `${name} ${id}`, kind: 'network', path, index });
    }
  }
  const portRoutes = new Map<number, Point[]>();
  for (const [lane, { name, port, members }] of model.ports.entries()) {
    const box = containerOf(members[0]);
    if (!box) continue;
    portRoutes.set(port, portRoute(boxes.get(`port:${name}`)!, box, inside, lane));
    if (wiredBox(members[0]))
      wires.push({ key: `port ${name}`, kind: 'port', path: through(...portRoutes.get(port)!) });
  }
  for (const [lane, { kind, name, members }] of model.mounts.entries()) {
    const mount = boxes.get(`${kind}:${name}`)!;
    for (const id of members) {
      const box = wiredBox(id);
      if (!box) continue;
      const [x, y] = [right(box) - 24 - 8 * (lane % 3), bottom(box) + 5 + 3 * (lane % 3)];
      const path = through(
        [x, bottom(box)],
        [x, y],
        [middleX(mount), y],
        [middleX(mount), y < mount.y ? mount.y : bottom(mount)],
      );
      wires.push({ key: `${name} ${id}`, kind: 'mount', path });
    }
  }

  const [registry, image] = [boxes.get('registry'), boxes.get(`image:${transfer?.image}`)];
  if (transfer && registry && image) {
    const y = Math.max(bottom(inside), bottom(image)) + 4;
    const points: Point[] = [
      [middleX(registry), bottom(registry)],
      [middleX(registry), y],
      [right(image) - 12, y],
      [right(image) - 12, bottom(image) + 3],
    ];
    const path = through(...(transfer.kind === 'pull' ? points : points.toReversed()));
    wires.push({ key: `${transfer.kind} ${transfer.image}`, kind: 'transfer', path });
  }

  if (request) {
    const [from, to, client] = [
      containerOf(request.from),
      containerOf(request.to),
      boxes.get('client'),
    ];
    const points: Point[] = [];
    const network = model.networks.findIndex(({ members }) =>
      [request.from, request.to].every((id) => members.includes(id ?? '')),
    );
    const route = request.isPublished ? portRoutes.get(request.port ?? 0) : undefined;
    const closed = boxes.get('closed');
    if (from && to && network >= 0 && !route) {
      const y = middleY(boxes.get(`network:${model.networks[network]!.name}`)!);
      const [x1, x2] = [dropAt(from, network), dropAt(to, network)];
      points.push([x1, from.y], [x1, y], [x2, y], [x2, to.y]);
    } else if (client) {
      const start: Point = [right(client), middleY(client)];
      const end =
        route ??
        (closed ? [[closed.x, middleY(closed)] as const] : to && [[to.x, middleY(to)] as const]);
      if (end) points.push(start, [start[0] + 8, start[1]], [start[0] + 8, end[0]![1]], ...end);
    }
    const kind = request.hasFailed ? 'failure' : 'request';
    if (points.length > 0)
      wires.push({ key: `request ${request.flow}`, kind, path: through(...points) });
  }
  return wires;
}
