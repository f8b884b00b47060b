/** A large swarm's records without their bulkiest fields: certificates, plugins, task specs and attachments. */
import type { Node, NodeScreen, Task } from '../api';

type Records = NonNullable<NodeScreen['cluster']>;

/** An unchanged record keeps its identity, so that a diff can skip it. */
function cached<T extends object>(shorten: (record: T) => T): (record: T) => T {
  const cache = new WeakMap<T, T>();
  return (record) => cache.get(record) ?? cache.set(record, shorten(record)).get(record)!;
}

const briefNode = cached<Node>(({ Description: { TLSInfo: _, Engine, ...rest }, ...node }) => ({
  ...node,
  Description: { ...rest, Engine: { ...Engine, Plugins: [] } },
}));

const briefTask = cached<Task>(({ NetworksAttachments: _, Spec, ...task }) => ({
  ...task,
  Spec: {
    ForceUpdate: Spec.ForceUpdate,
    ...(Spec.ContainerSpec?.Image && { ContainerSpec: { Image: Spec.ContainerSpec.Image } }),
  },
}));

export function briefRecords(records: Records): Records {
  return { ...records, nodes: records.nodes.map(briefNode), tasks: records.tasks.map(briefTask) };
}
