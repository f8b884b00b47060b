/** One Docker host seen from inside: its containers and images, with ports, networks and volumes. */
import type { Node as FlowNode, NodeProps } from '@xyflow/react';
import { useMemo, useState, type CSSProperties, type SyntheticEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import type { EngineFacts, NodeFacts } from '../../../model/index.ts';
import { goalsIn, type Item } from '../../../model/host/index.ts';
import { useCluster, useNode } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';
import { UnknownEngine } from '../parts/UnknownEngine.tsx';
import { Browser } from './Browser.tsx';
import { ContainerCard } from './ContainerCard.tsx';
import { GoalBox } from './GoalBox.tsx';
import { Header } from './Header.tsx';
import './host.css';
import './motions.css';
import { layOut, type Layout } from './layout.ts';
import { GroupTitle, ImageStack, MountBox, Network, styleOf, type Context } from './Objects.tsx';
import { METRICS } from './sizes.ts';
import { Client, Port, Registry, Sockets } from './Surroundings.tsx';
import { useScene } from './use-scene.ts';
import { WireLayer } from './WireLayer.tsx';

/** A node that is shown from inside. */
export type HostNode = FlowNode<{ readonly name: string }, 'host'>;

export function HostScene({ data, width = 0, height = 0 }: NodeProps<HostNode>) {
  const node = useNode(data.name);
  if (!node?.engine) return node && <UnknownEngine node={node} />;
  return <Scene key={node.name} node={node} engine={node.engine} width={width} height={height} />;
}

/** The keys of the object under the pointer or with the keyboard focus, and of the selected one. */
function usePointed(node: string) {
  const [pointed, setPointed] = useState<string>();
  const selected = usePage(({ selection: s }) =>
    s && 'id' in s && 'node' in s && s.node === node ? `${s.kind}:${s.id}` : undefined,
  );
  const point = ({ target }: SyntheticEvent) =>
    setPointed((target as Element).closest<HTMLElement>('[data-key]')?.dataset['key']);
  const leave = () => setPointed(undefined);
  const focus = useMemo(() => [pointed ?? [], selected ?? []].flat(), [pointed, selected]);
  const handlers = { onPointerOver: point, onFocus: point, onPointerLeave: leave, onBlur: leave };
  return { focus, selected, handlers };
}

interface SceneProps {
  readonly node: NodeFacts;
  readonly engine: EngineFacts;
  readonly width: number;
  readonly height: number;
}

function Scene({ node, engine, width, height }: SceneProps) {
  // Motion stops with the clock and slows down with it, but is never too fast to see.
  const pace = useCluster(({ clock }) => (clock.paused ? 0 : clock.speed < 1 ? 4 : 1));
  const scene = useScene(node, engine);
  const layout = useMemo(() => layOut(scene, { width, height }), [scene, width, height]);
  const { focus, selected, handlers } = usePointed(node.name);
  const context = { node: node.name, layout, selected, isPlain: scene.isPlain };
  const box = layout.boxes.get('host')!;
  const { padding, title, text } = METRICS[layout.detail];
  const style = {
    '--pace': pace,
    '--padding': `${padding}px`,
    '--title': `${title}px`,
    '--text': `${text}px`,
  };
  const scrolls = layout.height > height;
  return (
    <div
      className={scrolls ? 'host nowheel nopan' : 'host'}
      data-detail={layout.detail}
      // A new value makes the guide bring its highlights back into view.
      data-scrolls={scrolls ? layout.height : undefined}
      style={style as CSSProperties}
      {...handlers}
    >
      <section
        className="machine host-box"
        data-object={`node:${node.name}`}
        data-rank={node.role === 'standalone' ? 'alone' : node.role}
        aria-label={t`node ${node.name}`}
        style={styleOf(box)}
      >
        <div className="host-contents" style={{ left: -box.x - 1, top: -box.y - 1 }}>
          <Header context={context} node={node} />
          <Contents context={context} />
        </div>
        {isEmpty(layout) && <p className="host-empty">{t`No images or containers yet`}</p>}
      </section>
      <Browser layout={layout} />
      <Client context={context} />
      <Registry layout={layout} isDown={scene.isRegistryDown} />
      <WireLayer node={node.name} layout={layout} focus={focus} />
    </div>
  );
}

const isEmpty = ({ model: { containers, images, networks, mounts }, counts }: Layout) =>
  [containers, images, networks, mounts, counts].flat().length === 0;

const exists = ({ isGoal }: Item) => !isGoal;

function Contents({ context }: { readonly context: Context }) {
  const { model, isTitled } = context.layout;
  return (
    <>
      {model.ports.filter(exists).map((port) => (
        <Port key={port.key} context={context} port={port} />
      ))}
      {!isTitled &&
        model.groups.map((group) => <GroupTitle key={group.key} context={context} group={group} />)}
      {model.networks.filter(exists).map((network) => (
        <Network key={network.key} context={context} network={network} />
      ))}
      {model.containers.filter(exists).map((card) => (
        <ContainerCard key={card.key} context={context} card={card} />
      ))}
      {goalsIn(model).map((item) => (
        <GoalBox key={item.key} context={context} item={item} />
      ))}
      <Sockets context={context} />
      {model.images.filter(exists).map((image) => (
        <ImageStack key={image.key} context={context} image={image} />
      ))}
      {model.mounts.filter(exists).map((mount) => (
        <MountBox key={mount.key} context={context} mount={mount} />
      ))}
    </>
  );
}
