/** Each node's published port, with the ways from the clients to it, and from it to the node's tasks. */
import { useModel } from '../../state/cluster-store.ts';
import { useShowsTimers } from '../parts/use-timers.ts';
import type { NodeModel, SceneModel } from '../swarm/model.ts';
import { boxStyle } from './layout.ts';
import type { Places } from './picture.ts';
import { svgPath } from '../marks/ways.ts';
import { useShownRequest } from './use-shown-request.ts';
import { fromClients, toTask } from './ways.ts';

/** A shorter way inside a node would only blur the edge of its tiles. */
const MIN_WAY = 14;

interface Props {
  readonly scene: SceneModel;
  readonly places: Places;
  /** There is room for wires to the nodes below the first row. */
  readonly hasWires: boolean;
}

export function Ports({ scene: { nodes, services }, places, hasWires }: Props) {
  const busy = useModel(({ requests }) =>
    requests?.report.rate ? requests.report.port : undefined,
  );
  const asked = useShownRequest()?.port?.port;
  // Idle ports would give away the prediction of which nodes answer.
  const isAllowed = useShowsTimers();
  if (busy === undefined && !isAllowed) return null;
  const isListed = [...services, ...nodes].some(({ ports }) => ports.includes(busy!));
  const portOf = ({ rank, isOff, ports, meshPorts }: NodeModel) => {
    const open = [...meshPorts, ...ports];
    // The clients keep sending to a node that has lost power, and to a swarm whose ports no manager tells.
    const isTried = isOff || open.includes(busy!) || (!isListed && rank !== 'alone');
    if (busy !== undefined && isTried) return busy;
    if (asked !== undefined && open.includes(asked)) return asked;
    return open[0] ?? (isOff ? services.find((one) => one.ports[0])?.ports[0] : undefined);
  };
  const entries = nodes.flatMap((node) => {
    const port = portOf(node);
    return port === undefined ? [] : [{ node, port, place: places.port(node.name)! }];
  });
  const ways = entries.flatMap(({ node: { name, tiles }, port, place }) => {
    const isReached = hasWires || places.box(name)!.y === places.grid.boxes[0]!.y;
    const serving = services.find(({ ports }) => ports.includes(port));
    const tasks = tiles.filter((tile) => {
      const at =
        tile.containerId && serving && tile.service === serving.id && places.tile(name, tile.name);
      return at && at.isOnTop && at.y - place.y - place.height >= MIN_WAY;
    });
    return [
      ...(isReached ? [fromClients(places, name)!] : []),
      ...tasks.map((tile) => toTask(places, name, tile.name)!),
    ];
  });
  return (
    <>
      <svg className="swarm-wires mesh-wires" aria-hidden>
        <path d={ways.map(svgPath).join('')} />
      </svg>
      {entries.map(
        ({ node, port, place }) =>
          place.width > 0 && (
            <span
              key={node.name}
              className="node-port"
              style={boxStyle(place)}
              data-dead={node.isOff}
              aria-hidden
            >
              :{port}
            </span>
          ),
      )}
    </>
  );
}
