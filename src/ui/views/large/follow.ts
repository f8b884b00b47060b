/** Subscriptions to the nodes of a large cluster that the user or the lab is working with. */
import type { ClusterHost } from '../../../host/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';

let host: ClusterHost | undefined;
const followed = new Set<string>();

/** Asks for the details of every node that `text` names, for as long as the page is open. */
export function followNodesIn(text: string): void {
  if (!host || !useCluster.getState().outline) return;
  for (const node of text.match(/\bnode\d+/g) ?? []) {
    if (!followed.has(node)) host.subscribe(() => undefined, [`node:${node}`]);
    followed.add(node);
  }
}

function followPage(): void {
  const { shells, selection, openNode } = usePage.getState();
  const selected = selection && 'node' in selection ? selection.node : '';
  const terminals = [...shells.panes, ...shells.more].map(({ node }) => node);
  followNodesIn([...terminals, selected, openNode].join(' '));
}

function followLab(): void {
  const { lab, progress } = useLab.getState();
  for (const { sentence, statement } of lab.steps[progress.step]?.checks ?? []) {
    // A Compose project can run on any node.
    const nodes = statement?.kind.startsWith('project ') ? useCluster.getState().model.nodes : [];
    followNodesIn([sentence, ...nodes.map(({ name }) => name)].join(' '));
  }
}

export function followUser(cluster: ClusterHost): void {
  host = cluster;
  followPage();
  followLab();
  useCluster.subscribe(({ outline }, before) => outline && !before.outline && followPage());
  usePage.subscribe(followPage);
  useLab.subscribe(followLab);
}
