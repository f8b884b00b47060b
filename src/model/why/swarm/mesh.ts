/** Requests that the routing mesh or an overlay network couldn't deliver. */
import type { GossipXray } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { because, cause, follow, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { droppedBetween } from '../net/drops.ts';
import { sandboxesOf, type Peer, type Request } from '../net/peers.ts';
import { rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import { cutBetween, managerOf, nodeOutage, wrongAdvertiseAddress } from './nodes.ts';
import { hasEnded, isSuperseded } from './tasks.ts';

const JOINING_US = SECOND_US;

/** A service's tasks at the time of a request. */
interface Gap {
  readonly request: Request;
  readonly service: ServiceFacts;
  /** The last task that had started by then, and has been replaced. */
  readonly last: TaskFacts | undefined;
  /** The tasks that run now. */
  readonly current: readonly (Run & { readonly readyAt: number })[];
}

/** The service had no task in its load balancer, as that recorded (`isCertain`) or the tasks' times show. */
export const withoutTasks = rule(
  'no task behind the service',
  async (request: Request, service: ServiceFacts, isCertain: boolean = false): Answer => {
    const { q, at, dial } = request;
    const { name } = service;
    const subject = { type: 'service', name } as const;
    const none = listing(q, service, { kind: 'no-task', service: name });
    // Gossip drops a lost node's tasks from the load balancers before the manager notices anything.
    const lost = service.tasks.map(
      ({ node }) => node && (nodeOutage(q, node) ?? cutBetween(q, dial.node, node)),
    );
    if (lost[0] && lost.every(Boolean)) return because(none, lost[0]);
    const gap = await gapOf(request, service);
    if (!isCertain && gap.current.some(({ readyAt }) => readyAt + JOINING_US < at))
      return undefined;
    const update = stopFirst(gap);
    if (update) return because(none, update);
    // The service is already being explained if its own startup led to this request.
    if (service.running === 0)
      return because(none, (await q.explain(subject)) ?? notYetHealthy(gap));
    const late = lateTask(gap);
    if (late) return because(none, late);
    return follow(
      [none],
      'after',
      gap.last && (await q.explain({ type: 'task', name: gap.last.id })),
    );
  },
);

async function gapOf(request: Request, service: ServiceFacts): Promise<Gap> {
  const { q, at } = request;
  const sandboxes = await q.onAll((node) => sandboxesOf(q, node));
  const runs = service.history.flatMap((task) =>
    sandboxes
      .filter(
        ({ container }) =>
          container && container === task.record.Status.ContainerStatus?.ContainerID,
      )
      .map((run) => ({ ...run, task })),
  );
  const last = runs.findLast(({ since, task }) => since <= at && !task.isWanted)?.task;
  // A task joins the load balancer shortly after its namespace exists, or later if it has a health check.
  const current = await Promise.all(
    runs.filter(({ task }) => task.phase === 'running').map((run) => withReadiness(q, run)),
  );
  return { request, service, last, current };
}

const listing = (q: Inquiry, { name }: ServiceFacts, fact: Fact) =>
  link(fact, managerOf(q), `docker service ps ${name}`, { type: 'service', name });

const setting = (
  { request: { q }, service: { name } }: Gap,
  kind: 'stop-first' | 'unlisted-until-healthy',
) => cause(link({ kind, service: name }, managerOf(q), `docker service inspect --pretty ${name}`));

/** An update or a drain that otherwise went well stopped all the old tasks before the new ones were ready. */
const stopFirst = rule('every task stopped first', (gap: Gap) => {
  const {
    request: { q, at },
    service,
    last,
    current,
  } = gap;
  const { name, desired, update, record, tasks, history } = service;
  const isPlaced = desired > 0 && tasks.every(({ phase }) => phase !== 'pending');
  if (!isPlaced || (last?.phase !== 'stopped' && last?.phase !== 'stopping')) return undefined;
  const { node = '' } = last;
  const isSmooth =
    !history.slice(history.indexOf(last)).some(hasEnded) &&
    current.every(({ readyAt }) => at < readyAt + JOINING_US);
  if (isSmooth && nodeNamed(q.model, node)?.record?.Spec.Availability === 'drain')
    return cause(listing(q, service, { kind: 'drain-stops-first', service: name, node }));
  const { Order = 'stop-first', Parallelism = 1 } = record.Spec.UpdateConfig ?? {};
  const isAllAtOnce = Order === 'stop-first' && (Parallelism === 0 || Parallelism >= desired);
  return isAllAtOnce && isSuperseded(service, last) && update?.failed.length === 0
    ? setting(gap, 'stop-first')
    : undefined;
});

/** A container asked for a service that has a health check, and no running task. */
const notYetHealthy = rule('name waits for a health check', (gap: Gap) => {
  const { history, record, desired } = gap.service;
  const isGated =
    history.some(({ container }) => container?.health) ||
    record.Spec.TaskTemplate.ContainerSpec?.Healthcheck?.Test;
  return isGated && gap.request.dial.container && desired > 0
    ? setting(gap, 'unlisted-until-healthy')
    : undefined;
});

/** The service's first task started, or became healthy, after the request. */
const lateTask = rule(
  'task came after the request',
  ({ request: { q, at }, service, last, current }: Gap) => {
    const late = !last && current.find(({ readyAt }) => at < readyAt);
    if (!late) return undefined;
    const { name } = late.task;
    return cause(
      listing(
        q,
        service,
        late.since > at
          ? { kind: 'target-started-later', server: name }
          : { kind: 'healthy-later', task: name },
      ),
    );
  },
);

interface Run {
  readonly task: TaskFacts;
  readonly since: number;
}

/** A task with a health check counts as running only once the check has passed. */
async function withReadiness(q: Inquiry, { task, since }: Run) {
  const { node = '', container, record } = task;
  const state = container?.health && (await q.container(node, container.id))?.State;
  const delayMs = state ? Date.parse(record.Status.Timestamp) - Date.parse(state.StartedAt) : 0;
  return { task, since, readyAt: since + delayMs * 1000 };
}

/** The node knows none of the nodes that run the service or container as alive. */
export const blockedGossip = rule(
  'no gossip with the target',
  async ({ q, probe }: Request, node: string, target: ServiceFacts | Peer): Answer => {
    const hosts =
      'tasks' in target
        ? target.tasks.flatMap((task) => (task.phase === 'running' && task.node) || [])
        : [target.node];
    const gossip = await q.json<GossipXray>(node, '/xray/gossip');
    const isKnown = (host: string) =>
      host === node ||
      gossip?.beliefs.some(
        ({ address, state }) => state === 'alive' && address === nodeNamed(q.model, host)?.address,
      );
    const [peer] = hosts;
    if (!peer || !gossip || hosts.some(isKnown)) return undefined;
    const unaware = link(
      { kind: 'gossip-blocked', node, peer, service: target.name },
      node,
      "docker network inspect -f '{{.Peers}}' ingress",
    );
    // A node first gossips with a manager, and learns of the other nodes from it.
    let found = cutBetween(q, node, peer, probe);
    for (const other of [node, ...q.model.managers.map(({ name }) => name)])
      for (const end of [peer, node])
        found ??= await droppedBetween(q, end, other, 'gossip', probe);
    return because(
      unaware,
      found ?? wrongAdvertiseAddress(q, peer) ?? wrongAdvertiseAddress(q, node),
    );
  },
);

/** Packets went unanswered to an address that is another node's or, for a tunnel, nobody's. */
export const silentPeer = rule(
  'peer node never answered',
  (
    { q, probe }: Request,
    from: string,
    address: string,
    isTunnel: boolean = false,
  ): Finding | undefined => {
    const peer =
      q.model.nodes.find(
        (each) => each.address !== address && each.engine?.info.Swarm.NodeAddr === address,
      ) ?? q.model.nodes.find((each) => each.address === address);
    if (!peer && isTunnel)
      return cause(link({ kind: 'tunnel-to-nobody', from, address }, from, `ping -c 1 ${address}`));
    if (!peer || peer.name === from) return undefined;
    const to = peer.name;
    const found =
      peer.address === address
        ? (cutBetween(q, from, to, probe) ??
          (peer.power === 'on' ? undefined : nodeOutage(q, to, probe)))
        : wrongAdvertiseAddress(q, to);
    return because(link({ kind: 'peer-silent', from, to }, from, `ping -c 1 ${address}`), found);
  },
);
