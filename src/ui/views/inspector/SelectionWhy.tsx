/** The Why? button of the selected object, which may have no room for one in the picture. */
import { useCluster } from '../../state/cluster-store.ts';
import type { Selection } from '../../state/page-store.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { selectScene } from '../swarm/model.ts';

export function SelectionWhy({ selection }: { readonly selection: NonNullable<Selection> }) {
  const { nodes, services } = useCluster(selectScene);
  if (selection.kind === 'node') {
    const node = nodes.find(({ name }) => name === selection.node);
    return node?.hasWhy && <WhyButton subject={{ type: 'node', name: node.name }} />;
  }
  const tiles = [
    ...nodes.flatMap((node) => node.tiles),
    ...services.flatMap(({ pending }) => pending),
  ];
  const why = selection.kind === 'task' && tiles.find(({ id }) => id === selection.task)?.why;
  return why && <WhyButton subject={why} />;
}
