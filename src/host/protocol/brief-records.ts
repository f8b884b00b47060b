/** A large swarm's records without their bulkiest fields: certificates, plugins, task specs and attachments. */
import type { Node, NodeScreen, Task } from '../../api/index.ts';
import { oncePer } from '../../lib/base/index.ts';

type Records = NonNullable<NodeScreen['cluster']>;

// Returns the same shortened object for an unchanged swarm record, so that diffing can skip it.
const briefNode = oncePer<Node, Node>(
  ({ Description: { TLSInfo: _, Engine, ...rest }, ...node }) => ({
    ...node,
    Description: { ...rest, Engine: { ...Engine, Plugins: [] } },
  }),
);

const briefTask = oncePer<Task, Task>(({ NetworksAttachments: _, Spec, ...task }) => ({
  ...task,
  Spec: {
    ForceUpdate: Spec.ForceUpdate,
    ...(Spec.ContainerSpec?.Image && { ContainerSpec: { Image: Spec.ContainerSpec.Image } }),
  },
}));

export function briefRecords(records: Records): Records {
  return { ...records, nodes: records.nodes.map(briefNode), tasks: records.tasks.map(briefTask) };
}
