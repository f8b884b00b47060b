/**
 * Standalone containers on attachable swarm networks (moby `daemon/cluster/networks.go` AttachNetwork and
 * `daemon/cluster/executor/container/attachment.go`). The engine requests an attachment before starting the
 * container, the leader creates a task for it, and the container gets its address when the agent receives
 * that task.
 */
import { SECOND_US, type Runtime, type TimerHandle, type Wakeable } from '../../lib/base/index.ts';
import { recordEvidence, type ApiError } from '../../api/index.ts';
import type { Completion, NetworkController } from '../../docker/engine/index.ts';
import type { Failure, RpcReply, StoredTask, SwarmNode } from '../../cluster/swarm/index.ts';

/** Timeout for attaching a container to a swarm network (moby `swarmRequestTimeout`). */
const TIMEOUT_US = 20 * SECOND_US;

/** A pending container start that is waiting for the leader to allocate an address on a swarm network. */
interface Waiting {
  readonly containerId: string;
  readonly target: string;
  readonly completion: Completion;
  timer: TimerHandle | undefined;
  /** The attachment task's ID, once the leader has responded. */
  taskId: string;
}

export class ContainerAttachments implements Wakeable {
  private readonly runtime: Runtime;
  private readonly networks: NetworkController;
  private readonly swarm: SwarmNode;
  private readonly waiting = new Set<Waiting>();

  constructor(runtime: Runtime, networks: NetworkController, swarm: SwarmNode) {
    this.runtime = runtime;
    this.networks = networks;
    this.swarm = swarm;
  }

  /**
   * Requests an attachment from the leader; `completion` is called once the address is known, or with the
   * error.
   */
  attach(target: string, containerId: string, address: string, completion: Completion): void {
    const waiting: Waiting = { containerId, target, completion, timer: undefined, taskId: '' };
    waiting.timer = this.runtime.setTimer(TIMEOUT_US, this, 'timeout', waiting);
    this.waiting.add(waiting);
    const params = { nodeId: this.swarm.statusNow().NodeID, target, containerId, address };
    const reply = new AttachReply(this, waiting);
    this.swarm.agentCall({ method: 'network.attach', params }, reply);
  }

  detach(taskId: string): void {
    this.swarm.agentCall({ method: 'network.detach', params: { taskId } }, NOBODY);
  }

  /** Called when the agent receives the task, which carries the container's address. */
  arrived(task: StoredTask): void {
    const containerId = task.Spec.NetworkAttachmentSpec?.ContainerID ?? '';
    const [attachment] = task.NetworksAttachments ?? [];
    if (!attachment) return;
    const { Network: network, Addresses } = attachment;
    this.networks.updateAttachment(containerId, network, Addresses?.[0] ?? '', task.ID);
    for (const waiting of Array.from(this.waiting))
      if (
        waiting.containerId === containerId &&
        (network.Spec.Name === waiting.target || network.ID.startsWith(waiting.target))
      )
        this.end(waiting, undefined);
  }

  end(waiting: Waiting, error: ApiError | undefined): void {
    if (!this.waiting.delete(waiting)) return;
    this.runtime.cancelTimer(waiting.timer);
    if (error?.status === 403 || error?.status === 404) {
      const why = error.status === 403 ? 'not-attachable' : 'missing';
      recordEvidence(
        this.runtime,
        { kind: 'network-refused', why, network: waiting.target },
        { container: waiting.containerId },
      );
    }
    waiting.completion.done(error);
  }

  wake(_tag: string, data: unknown): void {
    const message =
      'attaching to network failed, make sure your network options are correct and check ' +
      'manager logs: context deadline exceeded';
    const waiting = data as Waiting;
    // Remove the attachment task, or it would take an address as soon as one became free.
    if (waiting.taskId !== '') this.detach(waiting.taskId);
    this.end(waiting, { status: 500, message });
  }
}

class AttachReply implements RpcReply {
  private readonly attachments: ContainerAttachments;
  private readonly waiting: Waiting;

  constructor(attachments: ContainerAttachments, waiting: Waiting) {
    this.attachments = attachments;
    this.waiting = waiting;
  }

  /** Stores only the task's ID; the task itself will arrive through the agent. */
  answered(value: unknown): void {
    this.waiting.taskId = (value as { readonly ID: string }).ID;
  }

  failed(error: Failure): void {
    const { target } = this.waiting;
    const reason = 'code' in error ? `rpc error: code = ${error.code} desc = ${error.desc}` : '';
    const statuses: Readonly<Record<string, number>> = { PermissionDenied: 403, NotFound: 404 };
    const status = 'code' in error ? (statuses[error.code] ?? 500) : error.status;
    const why = reason === '' && 'message' in error ? error.message : reason;
    const message = `Could not attach to network ${target}: ${why}`;
    this.attachments.end(this.waiting, { status, message, refusal: error.refusal });
  }
}

class Nobody implements RpcReply {
  answered(): void {}
  failed(): void {}
}
const NOBODY: RpcReply = Object.freeze(new Nobody());
