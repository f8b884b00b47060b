/** The component of each view. All but the Overview load on first use. */
import type { ComponentType } from 'react';
import { lazyPart } from '../errors/lazy-part.tsx';
import type { ViewName } from '../state/view-names.ts';
import { Overview } from './overview/Overview.tsx';

/** The Overview and its focuses share one component, so that a change of focus keeps the scene mounted. */
export const COMPONENTS: Readonly<Record<ViewName, ComponentType>> = {
  topology: Overview,
  services: Overview,
  request: Overview,
  compose: Overview,
  app: lazyPart(() => import('./app/AppView.tsx').then((m) => m.AppView)),
  raft: lazyPart(() => import('./raft/RaftView.tsx').then((m) => m.RaftView)),
  gossip: lazyPart(() => import('./gossip/GossipView.tsx').then((m) => m.GossipView)),
  layers: lazyPart(() => import('./layers/LayersView.tsx').then((m) => m.LayersView)),
  containers: lazyPart(() => import('./processes/ProcessesView.tsx').then((m) => m.ProcessesView)),
  beyond: lazyPart(() => import('./beyond/BeyondView.tsx').then((m) => m.BeyondView)),
};
