/** Links to the web pages at published ports. */
import { t } from '../../../i18n/index.ts';
import { openPorts } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { PortLink } from '../../terminal/web/PortLink.tsx';

interface Props {
  readonly nodes: readonly string[];
  /** The ports to show; by default, all. */
  readonly ports?: readonly number[];
}

export function PortLinks({ nodes, ports }: Props) {
  const all = useModel((model) => model.detailed);
  const links = all
    .filter(({ name }) => nodes.includes(name))
    .flatMap((node) =>
      openPorts(node)
        .filter((port) => ports?.includes(port) ?? true)
        .map((port) => ({ node: node.name, port })),
    );
  if (links.length === 0) return null;
  return (
    <nav className="inspector-actions" aria-label={t`Published ports`}>
      {links.map(({ node, port }) => (
        <PortLink key={`${node}:${port}`} node={node} port={port}>
          {t`Open ${node}:${port}`}
        </PortLink>
      ))}
    </nav>
  );
}
