/**
 * Standalone containers on swarm networks (swarmkit `manager/resourceapi/allocator.go`). Each attachment is
 * stored as a task that runs nothing and only reserves the container's address on the network.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { rpcRefusal, type StoredTask, type WriteView } from '../store/index.ts';
import { gone, write, type ControlMethod, type WriteResult } from './context.ts';
import { find } from './find.ts';

interface AttachRequest {
  readonly nodeId: string;
  /** Name or ID of the network. */
  readonly target: string;
  readonly containerId: string;
  /** The requested address, or ''. */
  readonly address: string;
}

const attach: ControlMethod = (context, request: AttachRequest, responder) => {
  const { store, clock } = context.manager;
  const { nodeId, target, containerId, address } = request;
  const network = find(store, 'network', target);
  if ('code' in network || 'status' in network) return responder.fail(gone('network', target));
  if (network.Spec.Attachable !== true)
    return responder.fail(rpcRefusal('PermissionDenied', { rule: 'not-attachable', name: target }));
  const timestamp = clock.timestamp();
  const task: StoredTask = {
    ID: context.manager.newId(),
    Version: { Index: 0 },
    CreatedAt: timestamp,
    UpdatedAt: timestamp,
    Labels: {},
    Spec: {
      NetworkAttachmentSpec: { ContainerID: containerId },
      Networks: [{ Target: network.ID }],
      ForceUpdate: 0,
      Runtime: 'attachment',
    },
    ...(address === ''
      ? {}
      : { NetworksAttachments: [{ Network: network, Addresses: [address] }] }),
    NodeID: nodeId,
    ServiceAnnotations: { Name: '', Labels: {} },
    Status: { Timestamp: timestamp, State: 'new', Message: 'created', PortStatus: {} },
    DesiredState: 'running',
  };
  const summary = `container ${containerId.slice(0, 12)} attached to ${network.Spec.Name}`;
  write(context, responder, summary, createTask, { task });
};

function createTask(tx: WriteView, { task }: { readonly task: StoredTask }): WriteResult {
  const failure = tx.create('task', task);
  return failure ? { failure } : { value: { ID: task.ID } };
}

const detach: ControlMethod = (context, request: { taskId: string }, responder) => {
  write(context, responder, 'container detached', removeTask, request);
};

function removeTask(tx: WriteView, { taskId }: { readonly taskId: string }): WriteResult {
  if (!tx.get('task', taskId)) return { failure: gone('attachment', taskId) };
  const failure = tx.remove('task', taskId);
  return failure ? { failure } : { value: null };
}

export const ATTACHMENT_METHODS: Readonly<Record<string, ControlMethod>> = wordTable({
  'network.attach': attach,
  'network.detach': detach,
});
