/** Everything between the nodes: the ways of requests, the LAN with its faults, and overlay networks. */
import { ViewportPortal } from '@xyflow/react';
import { areLinked } from '../../../model/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { MIN_BOX, fits } from './layout.ts';
import { linkHandlers } from '../menu/menu-store.ts';
import type { SceneModel } from '../swarm/model.ts';
import type { Places } from './picture.ts';
import { Ports } from './Ports.tsx';
import { svgPath } from '../marks/ways.ts';
import { overLan } from './routes.ts';
import type { OuterFaults } from './troubles.ts';

const Islands = lazyPart(() => import('./Islands.tsx').then((m) => m.Islands));
const FaultyLinks = lazyPart(() => import('./FaultyLinks.tsx').then((m) => m.FaultyLinks));
const NetworkLines = lazyPart(() => import('./Resource.tsx').then((m) => m.NetworkLines));

const MAX_WIRED = 12;

interface Props {
  readonly scene: SceneModel;
  readonly places: Places;
  readonly faults: OuterFaults;
}

export function Backdrop({ scene, places, faults }: Props) {
  const { grid, names, network } = places;
  // Wires between rows would cross the headings of islands, or crowd the gaps between small nodes.
  const hasWires =
    grid.islands.length === 0 && names.length <= MAX_WIRED && fits(grid.boxes[0]!, MIN_BOX);
  const neighbors = (hasWires ? grid.boxes : []).flatMap((box, i, boxes) => {
    const j =
      boxes[i - 1]?.y === box.y ? i - 1 : boxes.findLastIndex(({ x }, k) => k < i && x === box.x);
    if (j < 0) return [];
    const isLinked = (a: number, b: number) => a !== b && areLinked(network, names[a]!, names[b]!);
    const wire = (a: number, b: number) => ({
      from: names[a]!,
      to: names[b]!,
      path: svgPath(overLan(grid, boxes[a]!, boxes[b]!)),
    });
    if (isLinked(j, i)) return [wire(j, i)];
    // A node that has lost only the link to its neighbor mustn't look isolated.
    const via = names.findIndex((_, k) => isLinked(j, k) && isLinked(i, k));
    return via < 0 ? [] : [wire(j, via), wire(i, via)];
  });
  return (
    <ViewportPortal>
      {grid.islands.length > 0 && <Islands grid={grid} cuts={faults.walls} />}
      <svg className="swarm-wires" aria-hidden>
        {neighbors.map((link, i) => (
          <g key={i} className="swarm-link" {...linkHandlers(link)}>
            <path d={link.path} />
            <path d={link.path} className="link-target" />
          </g>
        ))}
      </svg>
      {faults.links.length > 0 && <FaultyLinks faults={faults.links} places={places} />}
      <Ports scene={scene} places={places} hasWires={hasWires} />
      {grid.networks.length > 0 && <NetworkLines scene={scene} grid={grid} />}
    </ViewportPortal>
  );
}
