/** The images, networks, mounts and groups in the host scene. A click opens an object in the inspector. */
import { countOf, kindText, namedText } from '../words/terms.ts';
import { Cylinder, FileCog, Folder, KeyRound, Layers } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import {
  isRemoved,
  type HostGroup,
  type HostImage,
  type HostMount,
  type HostNetwork,
  type Item,
} from '../../../model/host/index.ts';
import { select, setView, type ObjectKind } from '../../state/page-store.ts';
import { chooseProject } from '../compose/chosen.ts';
import { imageColor } from '../parts/image-look.ts';
import { openMenu } from '../menu/menu-store.ts';
import { GROUP_KINDS, effectText, imageFacts, mountText } from './host-words.ts';
import type { Layout } from './layout.ts';
import { imageLabels } from './shelf.ts';
import { itemLabel, networkLabel, shortName, type Box } from './sizes.ts';

export interface Context {
  readonly node: string;
  readonly layout: Layout;
  readonly selected: string | undefined;
  readonly isPlain: boolean | undefined;
}

export const styleOf = ({ x, y, width, height }: Box): CSSProperties => ({
  left: x,
  top: y,
  width,
  height,
});

const colorOf = ({ index }: HostNetwork) =>
  index === 0 ? 'var(--slate)' : `var(--service-${(index - 1) % 8})`;

/** The containers that are attached now, without those that are gone or that a lab only asks for. */
const usersOf = ({ layout }: Context, members: readonly string[]) =>
  members.filter(
    (key) =>
      !layout.model.containers.some((card) => card.key === key && (card.isGoal || isRemoved(card))),
  );

interface ObjectProps {
  readonly context: Context;
  readonly kind: ObjectKind;
  readonly item: Item;
  /** Its state, for screen readers. */
  readonly about: string;
  readonly look: 'chip' | 'stack' | 'region' | 'line';
  readonly box?: Box;
  readonly style?: CSSProperties;
  readonly children: ReactNode;
}

function HostObject({ context, kind, item, about, look, box, style, children }: ObjectProps) {
  const { node, layout, selected } = context;
  const { key, id, name, effect } = item;
  const common = {
    className: 'host-object nodrag',
    style: { ...styleOf(box ?? layout.boxes.get(key)!), ...style },
    title: name,
    'data-look': look,
    'data-motion': effect?.motion,
  };
  const badge = effect && <em className="host-effect">{effectText(effect)}</em>;
  if (isRemoved(item))
    return (
      <div {...common} role="img" aria-label={`${namedText(kind, name)}, ${t`removed`}`}>
        {children}
        {badge}
      </div>
    );
  const drawn = {
    ...common,
    'data-object': `${kind}:${name}`,
    'data-key': key,
    'data-focus': selected === key || layout.model.subjects.includes(key),
    'aria-label': [namedText(kind, name), about, effectText(effect)].filter(Boolean).join(', '),
  };
  // On a plain screen, only containers open the inspector.
  if (context.isPlain)
    return (
      <div {...drawn} role="img">
        {children}
        {badge}
      </div>
    );
  return (
    <button
      type="button"
      {...drawn}
      onContextMenu={(event) => openMenu(event, { kind, node, id })}
      onClick={(event) => {
        event.stopPropagation();
        select({ kind, node, id });
      }}
    >
      {children}
      {badge}
    </button>
  );
}

export function ImageStack({
  context,
  image,
}: {
  readonly context: Context;
  readonly image: HostImage;
}) {
  const stack = context.layout.stacks?.get(image.key);
  const style = { '--image': imageColor(image.name) } as CSSProperties;
  const props = { context, style, item: image, kind: 'image', about: imageFacts(image) } as const;
  if (!stack)
    return (
      <HostObject {...props} look="chip">
        <Layers size={14} aria-hidden />
        <code>{itemLabel(image)}</code>
      </HostObject>
    );
  const { layers, thickness } = stack;
  return (
    <HostObject {...props} look="stack">
      <span className="host-layers" style={{ height: thickness * Math.max(1, layers.length) }}>
        {layers.map(
          ({ width, isShared }, i) =>
            width > 0 && (
              <i
                key={i}
                data-shared={isShared}
                style={
                  {
                    '--layer': i,
                    width: isShared ? width : '100%',
                    height: thickness - 1,
                    bottom: i * thickness,
                  } as CSSProperties
                }
              />
            ),
        )}
      </span>
      {imageLabels(image).map((label, i) => (
        <code key={i}>{label}</code>
      ))}
      <span>{context.isPlain ? kindText('image') : props.about}</span>
    </HostObject>
  );
}

/** A region with its label, or lines with their labels and dots. */
export function Network({
  context,
  network,
}: {
  readonly context: Context;
  readonly network: HostNetwork;
}) {
  const { key, members, effect } = network;
  return (
    <div
      className="host-network"
      data-network={network.name}
      data-removed={effect?.motion === 'remove'}
      style={{ '--hue': colorOf(network) } as CSSProperties}
    >
      {[...context.layout.boxes].map(([part, box]) => {
        const isOwn = (name: string) => part === name || part.startsWith(`${name} `);
        const shape = ['region', 'line', 'dot'].find((each) => isOwn(`${each}:${key}`));
        if (shape)
          return <i key={part} className="host-shape" data-shape={shape} style={styleOf(box)} />;
        return (
          isOwn(key) && (
            <HostObject
              key={part}
              context={context}
              item={network}
              box={box}
              about={countOf(usersOf(context, members).length, 'container')}
              kind="network"
              style={{ color: colorOf(network) }}
              look={part === key ? 'region' : 'line'}
            >
              <strong translate="no">{networkLabel(network, part !== key)}</strong>
            </HostObject>
          )
        );
      })}
    </div>
  );
}

const ICONS = { volume: Cylinder, bind: Folder, secret: KeyRound, config: FileCog };

export function MountBox({
  context,
  mount,
}: {
  readonly context: Context;
  readonly mount: HostMount;
}) {
  const { kind } = mount;
  const members = usersOf(context, mount.members);
  const Icon = ICONS[kind];
  const about =
    members.length === 0
      ? t`unused`
      : plural(
          members.length,
          form`used by ${formatNumber(members.length)} container`,
          form`used by ${formatNumber(members.length)} containers`,
        );
  return (
    <HostObject context={context} kind={kind} about={about} item={mount} look="chip">
      <Icon
        size={context.layout.stacks ? 22 : 14}
        strokeWidth={1.5}
        data-used={members.length > 0}
        aria-hidden
      />
      <span>{mountText(mount)}</span>
      <code>{itemLabel(mount)}</code>
    </HostObject>
  );
}

/** A Compose project or a stack. Its title opens the panel with its services. */
export function GroupTitle({
  context,
  group,
}: {
  readonly context: Context;
  readonly group: HostGroup;
}) {
  const { key, kind, name } = group;
  const { node, layout } = context;
  const box = layout.boxes.get(key);
  return (
    <button
      type="button"
      className="host-group-title nodrag"
      style={box && styleOf(box)}
      data-focus={layout.model.subjects.includes(key)}
      data-object={key}
      onClick={(event) => {
        event.stopPropagation();
        if (kind === 'project') chooseProject(node, { name, folder: '' });
        setView(kind === 'project' ? 'compose' : 'services');
      }}
    >
      <strong translate="no">{shortName(name)}</strong> {GROUP_KINDS[kind]}
    </button>
  );
}
