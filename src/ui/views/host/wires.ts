/** Routes the lines between the objects of the host scene, from their measured boxes. */
import type { Transfer } from './changes';
import type { Fitted } from './fit';
import type { HostPort } from './model';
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
  /** The position of its network, port or mount in the model. It selects a network's color. */
  readonly index?: number;
}

type Point = readonly [x: number, y: number];

const through = (...points: readonly Point[]) =>
  `M${points.map(([x, y]) => `${Math.round(x)} ${Math.round(y)}`).join('L')}`;
const right = (box: Box) => box.x + box.width;
const bottom = (box: Box) => box.y + box.height;
const middleX = (box: Box) => box.x + box.width / 2;
const middleY = (box: Box) => box.y + box.height / 2;

/** The point on a container's top edge where the wire of a network arrives. */
const dropAt = (box: Box, network: number) => right(box) - 16 - 10 * network;

/** Boxes by `KIND:ID`. The host's interior is `inside`. */
type Boxes = ReadonlyMap<string, Box>;

/** From a port on the wall to the top of its container. Neighboring ports take different lanes. */
function portRoute(boxes: Boxes, { name, members }: HostPort, index: number): Point[] | undefined {
  const [port, container] = [boxes.get(`port:${name}`), boxes.get(`container:${members[0]}`)];
  if (!port || !container) return undefined;
  const lane = index % 3;
  const [x, y] = [boxes.get('inside')!.x - 4 - 4 * lane, container.y - 7 - 4 * lane];
  const entry = container.x + 18 + 8 * lane;
  return [
    [right(port), middleY(port)],
    [x, middleY(port)],
    [x, y],
    [entry, y],
    [entry, container.y],
  ];
}

/** The wires from one container to its image, networks, ports and mounts. */
function wiresOf(model: Fitted, boxes: Boxes, id: string, imageId: string): Wire[] {
  const box = boxes.get(`container:${id}`)!;
  const wires: Wire[] = [];
  const add = (kind: Wire['kind'], index: number, points: readonly Point[]) =>
    wires.push({ key: `${id} ${kind} ${index}`, kind, index, path: through(...points) });
  add('image', 0, [
    [middleX(box), bottom(box)],
    [middleX(box), boxes.get(`image:${imageId}`)!.y],
  ]);
  for (const [index, { name, members }] of model.networks.entries()) {
    const [x, bar] = [dropAt(box, index), boxes.get(`network:${name}`)!];
    if (members.includes(id))
      add('network', index, [
        [x, middleY(bar)],
        [x, box.y],
      ]);
  }
  for (const [index, port] of model.ports.entries())
    if (port.members.includes(id)) add('port', index, portRoute(boxes, port, index)!);
  for (const [index, { kind, name, members }] of model.mounts.entries()) {
    const mount = boxes.get(`${kind}:${name}`)!;
    const [x, y] = [right(box) - 24 - 8 * (index % 3), bottom(box) + 5 + 3 * (index % 3)];
    const end: Point = [middleX(mount), y < mount.y ? mount.y : bottom(mount)];
    if (members.includes(id)) add('mount', index, [[x, bottom(box)], [x, y], [end[0], y], end]);
  }
  return wires;
}

function transferWire(boxes: Boxes, { kind, image: id }: Transfer): Wire[] {
  const [registry, image] = [boxes.get('registry'), boxes.get(`image:${id}`)];
  if (!registry || !image) return [];
  const [x, y] = [right(image) - 12, Math.max(bottom(boxes.get('inside')!), bottom(image)) + 4];
  const pull: Point[] = [
    [middleX(registry), bottom(registry)],
    [middleX(registry), y],
    [x, y],
    [x, bottom(image) + 3],
  ];
  const path = through(...(kind === 'pull' ? pull : pull.toReversed()));
  return [{ key: `${kind} ${id}`, kind: 'transfer', path }];
}

/** Over a network between two containers, or from the client to a port. Empty if an end isn't drawn. */
function requestRoute(model: Fitted, boxes: Boxes, request: HostRequest): Point[] {
  const [from, to] = [request.from, request.to].map((id) => boxes.get(`container:${id}`));
  const network = model.networks.findIndex(({ members }) =>
    [request.from, request.to].every((id) => members.includes(id ?? '')),
  );
  if (from && to && network >= 0 && !request.isPublished) {
    const y = middleY(boxes.get(`network:${model.networks[network]!.name}`)!);
    const [x1, x2] = [dropAt(from, network), dropAt(to, network)];
    return [
      [x1, from.y],
      [x1, y],
      [x2, y],
      [x2, to.y],
    ];
  }
  const lane = model.ports.findIndex(({ port }) => request.isPublished && port === request.port);
  const target = boxes.get('closed') ?? to;
  const rest: Point[] | undefined =
    lane >= 0
      ? portRoute(boxes, model.ports[lane]!, lane)
      : target && [[target.x, middleY(target)]];
  const client = boxes.get('client');
  if (!client || !rest) return [];
  const [x, y] = [right(client), middleY(client)];
  return [[x, y], [x + 8, y], [x + 8, rest[0]![1]], ...rest];
}

export function routeWires(
  model: Fitted,
  boxes: Boxes,
  transfer: Transfer | undefined,
  request: HostRequest | undefined,
  selected: string | undefined,
): Wire[] {
  const all = model.images.flatMap(({ id: image, containers }) =>
    containers.map(({ id }) => ({ id, image })),
  );
  // Wires would cross the other rows, so with several rows only the selected container has them.
  const isOneRow = new Set(all.map(({ id }) => boxes.get(`container:${id}`)!.y)).size <= 1;
  const wires = all
    .filter(({ id }) => isOneRow || id === selected)
    .flatMap(({ id, image }) => wiresOf(model, boxes, id, image));
  if (transfer) wires.push(...transferWire(boxes, transfer));
  const route = request ? requestRoute(model, boxes, request) : [];
  if (request && route.length > 0) {
    const kind = request.hasFailed ? 'failure' : 'request';
    wires.push({ key: `request ${request.flow}`, kind, path: through(...route) });
  }
  return wires;
}
