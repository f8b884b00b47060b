/**
 * The path of one request through the cluster, assembled from the routing steps that the nodes report, and an
 * explanation if the request fails.
 */
import { english, memoized } from '../../../lib/base/index.ts';
import { dropText, withoutDigest } from '../../../api/index.ts';
import type {
  FailureReason,
  HopRecord,
  HopStep,
  RequestFailure,
  RequestPath,
  RequestSpot,
} from '../../../api/index.ts';

/**
 * The name that is reported instead of an image when the server isn't in a container's network namespace, as
 * with `--network host`.
 */
const HOST_NETWORK = english`host network`;

const unpinned = memoized(64, (image: string) => withoutDigest(image));

/** A repeated first packet repeats its hops. */
const MAX_HOPS = 40;

export class Trail {
  readonly entry: string;
  private readonly port: number;
  private readonly service: string | undefined;
  readonly hops: { readonly at: number; readonly node: string; readonly hop: HopRecord }[] = [];
  /** The image of the container that accepted the connection. */
  image = HOST_NETWORK;
  /** True if the node that the request was sent to is down. */
  isEntryDown = false;
  /** Whether the node publishes the port or, for an internal service, resolves its name. */
  isPublished = false;
  private isAccepted = false;
  /**
   * The address of the task that the routing mesh chose. `node` is set if the task isn't on the node that
   * received the request.
   */
  private task: { readonly address: string; readonly node?: string | undefined } | undefined;
  private container:
    | { readonly id: string; readonly name: string; readonly node: string }
    | undefined;
  private refusal: (HopStep & { step: 'refused' }) | undefined;
  /** The explanation of a dropped packet. */
  private drop: string | undefined;

  constructor(entry: string, port: number, service?: string) {
    this.entry = entry;
    this.port = port;
    this.service = service;
  }

  /**
   * Records one routing step (hop) of the request on `node`. For a VXLAN hop, `via` is the node that the
   * packet is sent to.
   */
  note(at: number, node: string, hop: HopRecord, via: string | undefined): void {
    if (this.hops.length < MAX_HOPS) this.hops.push({ at, node, hop });
    if (hop.step === 'published-port' || hop.step === 'dns') this.isPublished = true;
    else if (hop.step === 'refused') {
      this.refusal = hop;
      // A repeated SYN can find that its task is gone.
      if (hop.why === 'no-destination') this.task = undefined;
    } else if (hop.step === 'dropped') this.drop = english`On ${node}, ${dropText(hop)}.`;
    else if (hop.step === 'ipvs') this.task = { address: hop.to };
    else if (hop.step === 'vxlan') this.task = { address: hop.to, node: via };
    else if (hop.step === 'bridge' && hop.container)
      this.container = { id: hop.container, name: hop.into, node };
    else if (hop.step === 'accept') {
      this.isAccepted = this.isPublished = true;
      // A repeated SYN got through.
      this.drop = undefined;
      this.image = unpinned(hop.image ?? HOST_NETWORK);
    }
  }

  /** Whether the node that the request was sent to also runs the server. */
  get endsAtEntry(): boolean {
    return this.isAccepted && this.task?.node === undefined;
  }

  /** The furthest point that the request was sent to. */
  spot(): RequestSpot {
    const { entry, container, task } = this;
    if (this.isEntryDown) return { node: entry };
    if (!container) return { node: task?.node ?? entry };
    return { node: container.node, container: { id: container.id, name: container.name } };
  }

  path(at: number, failure: FailureReason | undefined): RequestPath {
    const { node, container } = this.spot();
    return { at, entry: this.entry, node, container: container?.name, failure };
  }

  /** Describes where and why the request failed. `status` is the HTTP status of a `5xx` failure. */
  failure(at: number, reason: FailureReason, status = 0): RequestFailure {
    const { entry, container, task } = this;
    const where = this.isEntryDown ? entry : (container?.name ?? task?.node ?? entry);
    return { at, reason, where, spot: this.spot(), why: this.explain(reason, status) };
  }

  private explain(reason: FailureReason, status: number): string {
    const { entry, container, task, refusal } = this;
    const { name: server = entry, node } = container ?? {};
    const balancer = this.service
      ? english`The load balancer for ${this.service}`
      : english`The routing mesh`;
    if (this.isEntryDown) return english`The request went to ${entry}, which is down.`;
    if (reason === '5xx' || (reason === 'invalid' && status > 0))
      return node
        ? english`${server} on ${node} responded with HTTP status ${status}.`
        : english`${server} responded with HTTP status ${status}.`;
    if (reason === 'invalid')
      return node
        ? english`${server} on ${node} sent a response that is not HTTP.`
        : english`${server} sent a response that is not HTTP.`;
    if (this.drop) return this.drop;
    if (reason === 'reset')
      return node
        ? english`${server} on ${node} closed the connection without a complete response.`
        : english`${server} closed the connection without a complete response.`;
    if (reason === 'refused') {
      if (refusal?.why === 'no-destination')
        return english`${balancer} on ${entry} had no task to send the request to.`;
      if (!this.isPublished && this.service)
        return english`No reachable container can resolve the name ${this.service}.`;
      // A node opens a service's port only while the service has a task.
      if (!this.isPublished)
        return english`Port ${this.port} is closed on ${entry}: no running container or task publishes it.`;
      if (!refusal || !container)
        return node
          ? english`${server} on ${node} refused the connection.`
          : english`${server} refused the connection.`;
      return english`${container.name} on ${node} got the request, but was not listening on port ${refusal.port}.`;
    }
    if (this.isAccepted)
      return node
        ? english`${server} on ${node} accepted the connection, but no response arrived.`
        : english`${server} accepted the connection, but no response arrived.`;
    if (!task)
      return node
        ? english`${server} on ${node} did not respond.`
        : english`${server} did not respond.`;
    return task.node === undefined
      ? english`${balancer} on ${entry} sent the request to a task at ${task.address}, but no response arrived.`
      : english`${balancer} on ${entry} sent the request to a task on ${task.node}, but no response arrived.`;
  }
}
