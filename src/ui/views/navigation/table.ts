/** The table of views. docs/develop/extending.md lists the other entries that a new view needs. */
import { localized, t } from '../../../i18n/index.ts';
import type { BeyondPart } from './beyond-store.ts';
import { watchOutages } from '../spread/outages.ts';
import { VIEW_KEYS, type ViewName } from '../../state/view-names.ts';

export type { ViewName };

interface View {
  readonly title: string;
  readonly shows: string;
}

/** The entries of the More menu, which are the parts of the `beyond` view. */
export const MORE_VIEWS: readonly (readonly [part: BeyondPart, title: string])[] = localized(() => [
  ['runtimes', t`Container runtimes`],
  ['loops', t`Swarm, Kubernetes and Mesos`],
  ['linuxkit', 'LinuxKit'],
  ['elections', t`Election experiment`],
  ['rumors', t`Gossip experiments`],
]);

// The Gossip view reports failures that happened before it was opened.
watchOutages();

export const VIEWS: Readonly<Record<ViewName, View>> = localized(() => ({
  topology: {
    title: t`Overview`,
    shows: t`nodes, containers, tasks and traffic`,
  },
  app: { title: t`App`, shows: t`who calls whom, and who waits` },
  raft: {
    title: t`Raft`,
    shows: t`managers, logs and quorum`,
  },
  gossip: {
    title: t`Gossip`,
    shows: t`membership and failure detection`,
  },
  services: { title: t`Services`, shows: t`desired and running replicas` },
  request: {
    title: t`Request`,
    shows: t`the calls and hops of one request, and where its time went`,
  },
  layers: {
    title: t`Layers`,
    shows: t`image layers, copy-on-write and builds`,
  },
  containers: {
    title: t`Processes`,
    shows: t`a container's processes, namespaces and cgroup limits`,
  },
  compose: {
    title: t`Compose`,
    shows: t`a project's services and dependencies, and a preview of up`,
  },
  beyond: {
    title: t`Beyond`,
    shows: t`container runtimes, other orchestrators and LinuxKit`,
  },
}));

export const viewList = VIEW_KEYS.map((key) => [key, VIEWS[key]] as const);
