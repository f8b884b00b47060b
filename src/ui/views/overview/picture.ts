/** The scene and the layout combined: the grid, and the place of every object in it. */
import { t } from '../../../i18n';
import type { NetworkFacts } from '../../../model';
import { textWidth } from '../../kit/measure-text';
import type { Interior } from './interior';
import { centerOf, type Contents, type Grid, type Point, type Rect, type Size } from './layout';
import { faultsOf } from './links';
import type { ResourceModel, SceneModel } from '../swarm/model';
import { LEVEL, type PlacedTile } from './tile-layout';

/** Where things are in the scene. */
export interface Places {
  readonly grid: Grid;
  /** The nodes, in the order of the grid. */
  readonly names: readonly string[];
  readonly network: NetworkFacts;
  box(node: string): Rect | undefined;
  /** The place of a task or container, or of the group that it is in. */
  tile(node: string, name: string | undefined): (Rect & { readonly isOnTop: boolean }) | undefined;
  /** The ends of a node's wires from the mesh: its topmost published tasks, or else its border. */
  gates(node: string): readonly Point[];
}

export const usersOf = (resource: ResourceModel, services: SceneModel['services']): string[] => [
  ...services.filter(({ id }) => resource.services.includes(id)).map(({ label }) => label),
  ...new Set(resource.containers),
];

/** The distance from a node's left edge to its tap on a network. */
export const tapOffset = (network: number): number => 18 + 12 * network;

/** `canvas` includes the rows above and below the nodes, whose heights depend on the result. */
export function contentsOf(
  scene: SceneModel,
  network: NetworkFacts,
  hasTraffic: boolean,
  canvas: Size,
): Contents {
  const { nodes, services, resources } = scene;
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
    network.faulty.length === 0 &&
    pitch > 200 &&
    canvas.height >= 230 + 30 * networks.length &&
    networks.every(hasRoom);
  return {
    islands:
      network.partitions.length > 1
        ? network.partitions.map(({ length }) => length)
        : [nodes.length],
    hasMesh: hasTraffic || services.some(({ ports }) => ports.length > 0),
    hasFaultyLinks: faultsOf(network).length > 0,
    networks: hasLines ? networks.length : 0,
  };
}

/** The interiors were laid out `scale` times as large as their boxes. */
export function placesOf(
  { nodes, services }: SceneModel,
  network: NetworkFacts,
  grid: Grid,
  interiors: readonly Interior[],
  scale = 1,
): Places {
  const indexes = new Map(nodes.map(({ name }, i) => [name, i]));
  const published = new Set(services.flatMap(({ id, ports }) => (ports.length > 0 ? [id] : [])));
  const inScene = (i: number, place: PlacedTile) => {
    // Requests arrive at the back of the queue.
    const queue = place.gauge?.queueHeight ?? 0;
    return {
      x: grid.boxes[i]!.x + place.x / scale,
      y: grid.boxes[i]!.y + (place.y - queue) / scale,
      width: place.width / scale,
      height: (place.height + queue) / scale,
      isOnTop: place.y === interiors[i]!.tiles[0]!.y,
    };
  };
  return {
    grid,
    names: [...indexes.keys()],
    network,
    box: (node) => grid.boxes[indexes.get(node) ?? -1],
    tile: (node, name) => {
      const i = indexes.get(node) ?? -1;
      const named = interiors[i]?.tiles.filter(({ tiles }) =>
        tiles.some((tile) => tile.name === name && tile.mark !== 'past'),
      );
      const place = named?.find(({ tiles }) => tiles[0]!.disc === 'running') ?? named?.[0];
      return place && inScene(i, place);
    },
    gates: (node) => {
      const i = indexes.get(node)!;
      const served = (interiors[i]!.level < LEVEL.row ? interiors[i]!.tiles : [])
        .filter(
          ({ tiles: [tile] }) => tile!.disc === 'running' && published.has(tile!.service ?? ''),
        )
        .map((place) => inScene(i, place))
        .filter(({ isOnTop }) => isOnTop);
      return (served.length > 0 ? served : [grid.boxes[i]!]).map((end) => ({
        x: centerOf(end).x,
        y: end.y,
      }));
    },
  };
}
