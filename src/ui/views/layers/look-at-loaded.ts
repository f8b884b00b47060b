/** Selection of the image that `docker load` just reported. */
import { nodeNamed } from '../../../model/index.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { waitInCluster } from '../../state/cluster-waits.ts';
import { moveSelection } from '../focus/selected.ts';
import { lookAt, lookAtNode } from './layers-store.ts';

/** The node's state update arrives shortly after the engine's response. */
const PATIENCE_MS = 2000;

export function lookAtLoaded(node: string, text: string): void {
  const name = /Loaded image(?: ID)?: (\S+)/.exec(text)?.[1];
  moveSelection(node);
  lookAtNode(node);
  const find = () =>
    nodeNamed(currentModel(), node)?.engine?.images.find(
      (item) => item.Id === name || item.RepoTags?.includes(name ?? ''),
    );
  void waitInCluster(() => find() !== undefined, PATIENCE_MS).then(() => {
    const image = find();
    if (image) lookAt({ kind: 'image', id: image.Id });
  });
}
