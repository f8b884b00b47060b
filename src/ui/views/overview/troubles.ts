/** The scene with its faults and timers, each on the object that it belongs to. */
import { isPartOf, type ActiveFault, type LinkPlace } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { groupBy, type TimerFacts } from '../../../model/index.ts';
import type { NodeModel, SceneModel } from '../swarm/model.ts';
import type { Tile } from '../swarm/tiles.ts';

export type LinkFault = ActiveFault & { readonly place: LinkPlace };

/** The faults that are on neither a node nor a tile. */
export interface OuterFaults {
  readonly links: readonly LinkFault[];
  /** The cuts that each wall between two islands stands for. */
  readonly walls: readonly (readonly ActiveFault[])[];
  /** Those that the row below the nodes names: the links' faults, and those that have no place in the scene. */
  readonly listed: readonly ActiveFault[];
}

const isOnLinks = (fault: ActiveFault): fault is LinkFault => fault.place.kind.endsWith('links');

const isOnTile = ({ place }: ActiveFault, node: string, { workload }: Tile) =>
  (place.kind === 'service' || place.kind === 'task' || place.kind === 'container') &&
  workload !== undefined &&
  isPartOf(place, node, workload);

const isOnNode = ({ place }: ActiveFault, node: string) =>
  place.kind === 'node' && place.node === node;

/** Nodes without faults and timers keep their identity. */
export function withTroubles(
  scene: SceneModel,
  faults: readonly ActiveFault[],
  timers: readonly TimerFacts[],
): SceneModel {
  if (faults.length + timers.length === 0) return scene;
  const timersOn = groupBy(timers, ({ on }) => on.id);
  const tileOf = (node: string, tile: Tile): Tile => {
    const own = faults.filter((fault) => isOnTile(fault, node, tile));
    const timer = timersOn.get(tile.id)?.[0];
    if (own.length === 0 && !timer) return tile;
    const isHung = own.some(({ detail }) => detail.kind === 'hang');
    const look = isHung && { isHung, state: t`not responding`, midState: undefined };
    return {
      ...tile,
      ...look,
      ...(look && { longState: t`running, but not responding` }),
      faults: own,
      timer,
    };
  };
  const nodes = scene.nodes.map((node): NodeModel => {
    const tiles = node.tiles.map((tile) => tileOf(node.name, tile));
    const own = faults.filter((fault) => isOnNode(fault, node.name));
    const running = timersOn.get(node.name);
    const isSame = own.length === 0 && !running && tiles.every((tile, i) => tile === node.tiles[i]);
    return isSame ? node : { ...node, tiles, faults: own, timers: running };
  });
  return { ...scene, nodes };
}

/** The pairs of nodes whose links have the fault. */
export function pairsOf(place: LinkPlace, names: readonly string[]): [string, string][] {
  const from =
    place.kind === 'links' ? place.from : place.kind === 'node-links' ? place.nodes : names;
  const to = place.kind === 'links' ? place.to : names;
  return from.flatMap((a) =>
    to.flatMap((b): [string, string][] =>
      a !== b && names.includes(a) && names.includes(b) ? [[a, b]] : [],
    ),
  );
}

const isCut = ({ detail }: ActiveFault) =>
  detail.kind === 'cut' || (detail.kind === 'loss' && detail.percent >= 100);

export function outerFaults(
  { nodes, islands }: SceneModel,
  faults: readonly ActiveFault[],
): OuterFaults {
  const names = nodes.map(({ name }) => name);
  const sides = new Map(
    islands.flatMap(({ members, side }) => members.map((name) => [name, side])),
  );
  const crossed = (fault: LinkFault) =>
    pairsOf(fault.place, names).map((pair) => pair.map((name) => sides.get(name)!));
  const cuts = faults.filter(isOnLinks).filter(isCut);
  // A wall stands for every cut that reaches across it.
  const walls = islands
    .slice(1)
    .map(({ side }, i) =>
      cuts.filter(
        (cut) =>
          side !== islands[i]!.side &&
          crossed(cut).some((ends) => Math.min(...ends) < side && Math.max(...ends) >= side),
      ),
    );
  const isWalled = (fault: ActiveFault) =>
    isOnLinks(fault) && isCut(fault) && crossed(fault).every(([a, b]) => a !== b);
  const isInside = (fault: ActiveFault) =>
    nodes.some(
      ({ name, tiles }) =>
        isOnNode(fault, name) || tiles.some((tile) => isOnTile(fault, name, tile)),
    );
  const listed = faults.filter((fault) => !isWalled(fault) && !isInside(fault));
  return { links: listed.filter(isOnLinks), walls, listed };
}
