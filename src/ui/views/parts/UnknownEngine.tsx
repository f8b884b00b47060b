/** The message of a view whose node can't be read, which doesn't mean that the node is empty. */
import { t } from '../../../i18n/index.ts';
import type { NodeFacts } from '../../../model/index.ts';

export function unknownEngineText({ name, unknown }: Pick<NodeFacts, 'name' | 'unknown'>): string {
  if (unknown === 'off')
    return t`${name} is powered off, so its images and containers can't be read. Its disk keeps them.`;
  if (unknown === 'daemon-stopped')
    return t`Docker isn't running on ${name}, so its images and containers can't be read. Its disk keeps them.`;
  return t`${name} hasn't reported its images and containers.`;
}

export function UnknownEngine({ node }: { readonly node: NodeFacts }) {
  return (
    <div className="lens-empty">
      <p>{unknownEngineText(node)}</p>
    </div>
  );
}
