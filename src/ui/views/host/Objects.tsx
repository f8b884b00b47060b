/** The objects in the host scene. Each is a button that opens it in the inspector. */
import { Cylinder, Folder } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { select, usePage, type ObjectKind } from '../../state/page-store';
import { plural } from '../../state/words';
import { sizeText } from '../layers/sizes';
import type { Changes } from './changes';
import {
  mountLabel,
  type Attachment,
  type HostContainer,
  type HostImage,
  type HostMount,
} from './model';

/** More layers than this are drawn as this many. The label has the exact number. */
const LAYERS_DRAWN = 8;

interface ObjectProps {
  readonly node: string;
  readonly kind: ObjectKind;
  /** The Engine API's ID of the object, or its name. Wires find it by this. */
  readonly id: string;
  readonly name: string;
  /** Its state, for screen readers. */
  readonly about: string;
  readonly verb?: string | undefined;
  readonly tone?: string;
  readonly style?: CSSProperties;
  readonly children: ReactNode;
}

function HostObject({ node, kind, id, name, about, verb, tone, style, children }: ObjectProps) {
  const isSelected = usePage(({ selection: s }) => s?.kind === kind && 'id' in s && s.id === id);
  return (
    <button
      type="button"
      className={`host-${kind} nodrag`}
      data-object={`${kind}:${name}`}
      data-anchor={`${kind}:${id}`}
      data-tone={tone}
      data-focus={isSelected || verb !== undefined}
      aria-label={[`${kind} ${name}`, about, verb].filter(Boolean).join(', ')}
      title={name}
      style={style}
      onClick={(event) => {
        event.stopPropagation();
        select({ kind, node, id });
      }}
    >
      {children}
      {verb !== undefined && <em className="host-verb">{verb}</em>}
    </button>
  );
}

interface Shared {
  readonly node: string;
  readonly verbs: Changes['verbs'];
}

export const hueOf = (index: number) =>
  ({ '--hue': `var(--service-${(index + 1) % 8})` }) as CSSProperties;

interface ContainerProps extends Shared {
  readonly container: HostContainer;
  readonly networks: readonly Attachment[];
}

export function ContainerBox({ node, verbs, container, networks }: ContainerProps) {
  const { id, name, tone, state, writableBytes } = container;
  return (
    <HostObject {...{ node, id, name, tone }} kind="container" about={state} verb={verbs[id]}>
      <span className="host-title">
        <i className="host-dot" />
        <strong>{name}</strong>
      </span>
      <span className="host-state">{state}</span>
      <span className="host-networks">
        {networks.map(
          (network, i) => network.members.includes(id) && <i key={network.name} style={hueOf(i)} />,
        )}
      </span>
      <span className="host-writable" key={writableBytes}>
        writable layer{writableBytes !== undefined && ` · ${sizeText(writableBytes)}`}
      </span>
    </HostObject>
  );
}

export function ImageStack({ node, verbs, image }: Shared & { readonly image: HostImage }) {
  const { id, name, tags, layers } = image;
  const shared = layers.filter(({ isShared }) => isShared).length;
  const about = [
    layers.length > 0 && plural(layers.length, 'layer'),
    shared > 0 && `${shared} shared`,
    tags > 1 && plural(tags, 'tag'),
  ]
    .filter(Boolean)
    .join(' · ');
  const count = Math.min(layers.length, LAYERS_DRAWN);
  const drawn = Array.from(
    { length: count },
    (_, i) => layers[Math.floor(((i + 1) * layers.length) / count) - 1]!,
  );
  return (
    <HostObject {...{ node, id, name, about }} kind="image" verb={verbs[id]}>
      <span className="host-layers">
        {drawn.map(({ isShared }, i) => (
          <i key={i} data-shared={isShared} style={{ animationDelay: `${i * 60}ms` }} />
        ))}
      </span>
      <span className="host-caption">
        <code>{name}</code> <span>{about}</span>
      </span>
    </HostObject>
  );
}

export function NetworkBar({
  node,
  verbs,
  network,
  index,
}: Shared & { readonly network: Attachment; readonly index: number }) {
  const { name, members } = network;
  const about = plural(members.length, 'container');
  return (
    <HostObject
      {...{ node, name, about }}
      id={name}
      kind="network"
      verb={verbs[name]}
      style={hueOf(index)}
    >
      <span>
        network <code>{name}</code>
      </span>
    </HostObject>
  );
}

export function MountBox({ node, mount }: { readonly node: string; readonly mount: HostMount }) {
  const { kind, name, members } = mount;
  const Icon = kind === 'volume' ? Cylinder : Folder;
  const about = members.length === 0 ? 'unused' : `used by ${plural(members.length, 'container')}`;
  return (
    <HostObject
      {...{ node, kind, name, about }}
      id={name}
      tone={members.length === 0 ? 'stopped' : 'running'}
    >
      <Icon size={22} strokeWidth={1.5} aria-hidden />
      <code>{mountLabel(mount)}</code>
      <span>{kind === 'volume' ? 'volume' : 'bind mount'}</span>
    </HostObject>
  );
}
