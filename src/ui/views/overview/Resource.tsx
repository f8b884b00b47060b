/** An overlay network, a secret or a config: a region that holds the names of all its users. */
import { kindText, namedText } from '../words/terms.ts';
import { FileText, KeyRound, Network } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { select } from '../../state/page-store.ts';
import type { Grid, Point } from './layout.ts';
import type { ResourceModel, SceneModel } from '../swarm/model.ts';
import { tapOffset, usersOf } from './picture.ts';

const ICONS = { network: Network, secret: KeyRound, config: FileText };

interface Props {
  readonly resource: ResourceModel;
  readonly services: SceneModel['services'];
  /** The place on a network's line. Without it, the resource is in the row below the scene. */
  readonly at?: Point;
}

export function Resource({ resource, services, at }: Props) {
  const { type, name } = resource;
  const users = usersOf(resource, services);
  const Icon = ICONS[type];
  const object = type === 'network' ? t`overlay network ${name}` : namedText(type, name);
  return (
    <button
      type="button"
      className={at ? 'resource network-bar nopan' : 'resource'}
      style={at && { left: at.x, top: at.y }}
      data-type={type}
      data-object={`${type}:${name}`}
      aria-label={users.length > 0 ? t`${object}, used by ${users.join(', ')}` : object}
      onClick={(event) => {
        event.stopPropagation();
        select({ kind: 'resource', type, name });
      }}
    >
      <Icon size={13} aria-hidden />
      <span className="resource-kind">{kindText(type)}</span>
      <b translate="no">{name}</b>
      {users.map((user) => (
        <span key={user} className="resource-user" translate="no">
          {user}
        </span>
      ))}
    </button>
  );
}

/** Each network as a labeled line, with a tap from every node that runs one of its members. */
export function NetworkLines({ scene, grid }: { readonly scene: SceneModel; readonly grid: Grid }) {
  const networks = scene.resources.filter(({ type }) => type === 'network');
  const first = grid.boxes[0]!;
  const last = grid.boxes.at(-1)!;
  return grid.networks.map((line, n) => {
    const network = networks[n]!;
    const y = line.y + line.height / 2;
    const attached = grid.boxes.filter((_, i) =>
      scene.nodes[i]!.tiles.some(
        ({ service = '', name, disc }) =>
          disc === 'running' &&
          (network.services.includes(service) || network.containers.includes(name)),
      ),
    );
    return (
      <div key={line.y}>
        <svg className="swarm-wires network-tap" aria-hidden>
          <path d={`M${first.x},${y}H${last.x + last.width}`} />
          {attached.map((box) => (
            <g key={box.x}>
              <path d={`M${box.x + tapOffset(n)},${box.y + box.height}V${y}`} />
              <circle cx={box.x + tapOffset(n)} cy={y} r={3} />
            </g>
          ))}
        </svg>
        <Resource
          resource={network}
          services={scene.services}
          at={{ x: first.x + tapOffset(networks.length), y: line.y }}
        />
      </div>
    );
  });
}
