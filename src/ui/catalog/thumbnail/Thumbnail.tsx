/** A lab's thumbnail: a miniature of its main view, drawn from the lab's own data, with an icon for its topic. */
import { createElement, type ComponentType } from 'react';
import type { LabCard, LabSketch } from '../../../labs/built-in/catalog-index.ts';
import { Goal, Gossip, Host, Raft, Swarm } from './cluster-scenes.tsx';
import {
  Build,
  ImageStack,
  LinuxKit,
  Orchestrators,
  Processes,
  Quiz,
  Runtimes,
  Sharing,
} from './internals-scenes.tsx';
import './thumbnail.css';
import { topicIcon } from './topic-icons.ts';

/** The scenes by view name. Any other view is a form of the Overview. */
const SCENES: Readonly<Record<string, ComponentType<LabSketch>>> = {
  Raft,
  Gossip,
  Processes,
  Build,
  Sharing,
  LinuxKit,
  Layers: ImageStack,
  'Container runtimes': Runtimes,
  'Swarm, Kubernetes and Mesos': Orchestrators,
};

export function Thumbnail({ lab }: { readonly lab: LabCard }) {
  const { sketch, kind, path } = lab;
  const isHost = sketch.nodes === 1 || path === 'containers';
  const Scene = kind === 'review' ? Quiz : (SCENES[sketch.view] ?? (isHost ? Host : Swarm));
  return (
    <svg className="thumbnail" viewBox="0 0 120 80" aria-hidden>
      {sketch.picture ? <Goal rows={sketch.picture} /> : <Scene {...sketch} />}
      <rect className="thumbnail-topic" x={96} y={56} width={26} height={26} rx={7} />
      {createElement(topicIcon(lab), { x: 101, y: 61, size: 16, color: 'var(--ink)' })}
    </svg>
  );
}
