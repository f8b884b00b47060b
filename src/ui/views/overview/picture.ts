/** The scene and the layout combined: the grid, and the place of every object in it. */
import { t } from '../../../i18n/index.ts';
import type { NetworkFacts } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import type { Interior } from './interior.ts';
import { centerOf, portSize } from './layout.ts';
import type { Contents, Grid, Rect, Size } from './layout.ts';
import type { ResourceModel, SceneModel } from '../swarm/model.ts';

export interface TilePlace extends Rect {
  /** The top of the node's first row of tiles. */
  readonly top: number;
  readonly isOnTop: boolean;
}

/** Where things are in the scene. */
export interface Places {
  readonly grid: Grid;
  /** The nodes, in the order of the grid. */
  readonly names: readonly string[];
  readonly network: NetworkFacts;
  readonly clients: Rect;
  readonly box: (node: string) => Rect | undefined;
  /** The port on a node's top border. On a small node, it is only a point. */
  port(node: string): Rect | undefined;
  /** The place of a task or container, or of the group that it is in. */
  tile(node: string, name: string | undefined): TilePlace | undefined;
  /** The free strip for requests that wait at a node or a task. It is right of their way. */
  waiting(node: string, task?: string): Rect | undefined;
  /** The free strip for their failures, left of their way. */
  failures(node: string, task?: string): Rect | undefined;
}

const STRIP = 22;
const LOW_STRIP = 18;
/** The distance of a strip from the way that it is beside. */
const CLEARANCE = 8;

/** Whether clients can reach anything. Traffic doesn't count, so that nothing moves when it starts. */
export const hasPorts = ({ nodes, services }: SceneModel): boolean =>
  [...services, ...nodes].some(({ ports }) => ports.length > 0);

export const usersOf = (resource: ResourceModel, services: SceneModel['services']): string[] => [
  ...services.filter(({ id }) => resource.services.includes(id)).map(({ label }) => label),
  ...new Set(resource.containers),
];

/** The distance from a node's left edge to its tap on a network. */
export const tapOffset = (network: number): number => 18 + 12 * network;

/** `canvas` includes the rows above and below the nodes, whose heights depend on the result. */
export function contentsOf(
  scene: SceneModel,
  hasFaultyLinks: boolean,
  hasTraffic: boolean,
  canvas: Size,
): Contents {
  const { nodes, islands, services, resources } = scene;
  const networks = resources.filter(({ type }) => type === 'network');
  const pitch = Math.min(canvas.width / nodes.length, 480);
  // A label must fit between the taps of two nodes.
  const hasRoom = (one: ResourceModel) =>
    usersOf(one, services).reduce(
      (sum, user) => sum + textWidth(user) + 14,
      textWidth(one.name) + Math.max(96, textWidth(t`network`) + 44),
    ) <
    pitch - tapOffset(networks.length - 1);
  const hasLines =
    !hasFaultyLinks &&
    islands.length < 2 &&
    pitch > 200 &&
    canvas.height >= 270 + 30 * networks.length &&
    networks.every(hasRoom);
  return {
    islands: islands.length > 1 ? islands.map(({ members }) => members.length) : [nodes.length],
    hasMesh: hasTraffic || hasPorts(scene),
    hasFaultyLinks,
    networks: hasLines ? networks.length : 0,
  };
}

/** The interiors were laid out `scale` times as large as their boxes. */
export function placesOf(
  { nodes }: SceneModel,
  network: NetworkFacts,
  { grid, clients }: Pick<Places, 'grid' | 'clients'>,
  interiors: readonly Interior[],
  scale = 1,
): Places {
  const indexes = new Map(nodes.map(({ name }, i) => [name, i]));
  const box = (node: string) => grid.boxes[indexes.get(node) ?? -1];
  const port = (node: string) => {
    const own = box(node);
    if (!own) return undefined;
    const size = portSize(own);
    return { x: Math.round(centerOf(own).x - size.width / 2), y: own.y - size.height / 2, ...size };
  };
  const tile = (node: string, name: string | undefined) => {
    const all = interiors[indexes.get(node) ?? -1]?.tiles ?? [];
    const named = all.filter(({ tiles }) =>
      tiles.some((one) => one.name === name && one.mark !== 'past'),
    );
    const place = named.find(({ tiles }) => tiles[0]!.disc === 'running') ?? named[0];
    if (!place) return undefined;
    const { x, y } = box(node)!;
    return {
      x: x + place.x / scale,
      y: y + place.y / scale,
      width: place.width / scale,
      height: place.height / scale,
      top: y + all[0]!.y / scale,
      isOnTop: place.y === all[0]!.y,
      queue: (place.gauge?.queueHeight ?? 0) / scale,
    };
  };
  const strips = (node: string, task: string | undefined) => {
    const own = box(node);
    if (!own) return undefined;
    const gate = port(node)!;
    const place = tile(node, task);
    const above = place?.isOnTop ? place.y - gate.y - gate.height : place?.queue;
    if (place && above! >= LOW_STRIP + 2) {
      const height = Math.min(STRIP, above! - 2);
      return split({ ...place, y: place.y - height - 2, height }, 0);
    }
    const hasLane = own.y === grid.boxes[0]!.y && own.y - grid.mesh.y >= 2 * STRIP;
    // A higher strip would cover the words of the node above.
    const lift = Math.min(LOW_STRIP - 4, grid.gap.height + 1);
    const [y, height] = hasLane ? [own.y - STRIP - 3, STRIP] : [own.y - lift, LOW_STRIP];
    return split({ ...own, y, height }, gate.width);
  };
  return {
    grid,
    names: [...indexes.keys()],
    network,
    clients,
    box,
    port,
    tile,
    waiting: (node, task) => strips(node, task)?.[1],
    failures: (node, task) => strips(node, task)?.[0],
  };
}

/** The parts of a strip that are left and right of something in its middle. */
function split({ x, y, width, height }: Rect, middle: number): [Rect, Rect] {
  const half = Math.max(0, (width - middle) / 2 - (middle > 0 ? CLEARANCE / 2 : CLEARANCE));
  return [
    { x, y, width: half, height },
    { x: x + width - half, y, width: half, height },
  ];
}
