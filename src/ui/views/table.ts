/**
 * Every lens on the cluster, in the order of the canvas' tabs, with all that the page needs of it. To add one:
 * a folder beside this file, and an entry here.
 */
import type { ComponentType } from 'react';
import { setPart } from './beyond/beyond-store';
import { setTab } from './layers/layers-store';

interface View {
  readonly title: string;
  /** What it shows, for the command palette. */
  readonly shows: string;
  readonly load: () => Promise<ComponentType>;
  /** Words in bold by which labs name a part of it, and what brings that part to the front. */
  readonly parts?: Readonly<Record<string, () => void>>;
}

const overview = () => import('./overview/Overview').then((m) => m.Overview);

export const VIEWS = {
  topology: {
    title: 'Topology',
    shows: 'machines, tasks, messages',
    load: overview,
  },
  raft: {
    title: 'Raft',
    shows: 'managers, logs, quorum',
    load: () => import('./raft/RaftView').then((m) => m.RaftView),
  },
  gossip: {
    title: 'Gossip',
    shows: 'who holds whom for alive',
    load: () => import('./gossip/GossipView').then((m) => m.GossipView),
  },
  services: {
    title: 'Services',
    shows: 'what was wished, what runs',
    load: overview,
  },
  request: {
    title: 'Request',
    shows: 'hop by hop',
    load: overview,
  },
  layers: {
    title: 'Layers',
    shows: 'what images are made of, copy-up, builds',
    load: () => import('./layers/LayersView').then((m) => m.LayersView),
    parts: {
      Layers: () => setTab('stack'),
      Build: () => setTab('build'),
      Sharing: () => setTab('sharing'),
    },
  },
  containers: {
    title: 'Containers',
    shows: 'processes, namespaces, limits',
    load: () => import('./processes/ContainerView').then((m) => m.ContainerView),
  },
  compose: {
    title: 'Compose',
    shows: "a project's services, who waits for whom, what up would change",
    load: overview,
  },
  beyond: {
    title: 'Beyond',
    shows: 'from the kubelet to runc, Kubernetes and Mesos beside Swarm, LinuxKit',
    load: () => import('./beyond/BeyondView').then((m) => m.BeyondView),
    parts: {
      Runtimes: () => setPart('runtimes'),
      'Control loops': () => setPart('loops'),
      LinuxKit: () => setPart('linuxkit'),
    },
  },
} as const satisfies Readonly<Record<string, View>>;

export type ViewName = keyof typeof VIEWS;

export const viewList: readonly (readonly [ViewName, View])[] = Object.entries(VIEWS) as [
  ViewName,
  View,
][];
