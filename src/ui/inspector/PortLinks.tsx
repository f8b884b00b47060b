/** Doors to the web pages that machines publish. */
import { publishedPorts } from '../../api';
import { useCluster } from '../state/cluster-store';
import { PortLink } from '../web/PortLink';

interface Props {
  readonly nodes: readonly string[];
  /** Only these; without them, all. */
  readonly ports?: readonly number[];
}

export function PortLinks({ nodes, ports }: Props) {
  const screens = useCluster((s) => s.screens);
  const all = Object.values(screens);
  const doors = nodes.flatMap((node) =>
    publishedPorts(all, node)
      .filter((port) => ports?.includes(port) ?? true)
      .map((port) => ({ node, port })),
  );
  if (doors.length === 0) return null;
  return (
    <nav className="inspector-actions" aria-label="Published ports">
      {doors.map(({ node, port }) => (
        <PortLink key={`${node}:${port}`} node={node} port={port}>
          Open {node}:{port}
        </PortLink>
      ))}
    </nav>
  );
}
