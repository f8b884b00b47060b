/** The text of facts about swarms. */
import { t } from '../../../i18n/index.ts';
import type { FailureReason } from '../../../api/index.ts';
import { names, type Values } from '../net/values.ts';

type Nodes = { nodes: readonly string[] };
type Traffic = Values<'where', 'port'> & { reason: FailureReason };

const TRAFFIC: Readonly<Record<FailureReason, (f: Traffic) => string>> = {
  refused: (f) => t`A request to port ${f.port} was refused by \`${f.where}\`.`,
  timeout: (f) => t`A request to port ${f.port} timed out at \`${f.where}\`.`,
  reset: (f) => t`\`${f.where}\` closed a request to port ${f.port} without a complete response.`,
  '5xx': (f) => t`A request to port ${f.port} got a server error from \`${f.where}\`.`,
  invalid: (f) =>
    t`A request to port ${f.port} got a response from \`${f.where}\` that isn't HTTP.`,
};

export const SWARM_WORDS = {
  'traffic-status': (f: Values<'where', 'port' | 'status'>) =>
    t`A request to port ${f.port} got HTTP status ${f.status} from \`${f.where}\`.`,
  'traffic-failed': (f: Traffic) => TRAFFIC[f.reason](f),
  'routed-too-early': (f: Values<'service'>) =>
    t`\`${f.service}\` has no health check, so Swarm sends requests to a task as soon as its container starts.`,
  'stopped-mid-request': (f: Values<'task'>) =>
    t`\`${f.task}\` stopped before it had finished the request.`,
  'stop-first': (f: Values<'service'>) =>
    t`\`${f.service}\` updates all of its replicas at once, in the order \`stop-first\`. The old tasks stop before the new ones start.`,
  'drain-stops-first': (f: Values<'service' | 'node'>) =>
    t`The drain of \`${f.node}\` stopped the tasks of \`${f.service}\` before their replacements were ready. A drain never waits, even with \`start-first\`, which applies only to updates.`,
  'no-task': (f: Values<'service'>) => t`\`${f.service}\` had no running task to take the request.`,
  'peer-silent': (f: Values<'from' | 'to'>) =>
    t`\`${f.from}\` sent the request to \`${f.to}\`, which didn't answer.`,
  'gossip-blocked': (f: Values<'node' | 'peer' | 'service'>) =>
    t`\`${f.node}\` doesn't know about \`${f.service}\` on \`${f.peer}\`. Nodes learn about each other's tasks and containers through gossip, on port 7946.`,
  'no-shared-overlay': (f: Values<'client' | 'service'>) =>
    t`\`${f.client}\` shares no overlay network with the service \`${f.service}\`. The \`ingress\` network doesn't count, because it carries only published ports.`,
  'service-short': (f: Values<'service', 'running' | 'desired'>) =>
    t`\`${f.service}\` has ${f.running}/${f.desired} replicas.`,
  'scaled-to-zero': (f: Values<'service'>) => t`\`${f.service}\` is scaled to 0 replicas.`,
  'no-eligible-node': (f: Values<'service'> & { constraints: readonly string[] }) =>
    t`The global service \`${f.service}\` has no tasks. No available node satisfies ${names(f.constraints)}.`,
  'update-paused': (f: Values<'service'>) => t`The update of \`${f.service}\` is paused.`,
  'rollback-paused': (f: Values<'service'>) => t`The rollback of \`${f.service}\` is paused.`,
  'rolled-back': (f: Values<'service'>) =>
    t`\`${f.service}\` was rolled back to its previous spec.`,
  'rollback-requested': () => t`A command asked for the rollback.`,
  'task-pending': (f: Values<'task'>) =>
    t`\`${f.task}\` is pending: the scheduler has found no node for it.`,
  'task-not-retried': (f: Values<'task' | 'node'>) =>
    t`\`${f.node}\` could run \`${f.task}\` now, but the scheduler hasn't retried the task. It stops retrying a pending task once the service is updated, even if only a label changes.`,
  'task-new': (f: Values<'task'>) =>
    t`\`${f.task}\` is still in the state New, where it waits for its network addresses.`,
  'task-rejected': (f: Values<'task' | 'node'>) =>
    t`\`${f.node}\` rejected the task \`${f.task}\`.`,
  'task-failed': (f: Values<'task' | 'node'>) => t`The task \`${f.task}\` failed on \`${f.node}\`.`,
  'task-starting': (f: Values<'task' | 'node'>) =>
    t`The task \`${f.task}\` is still starting on \`${f.node}\`.`,
  'task-finished': (f: Values<'task'>) =>
    t`The command of \`${f.task}\` finished with status 0. A service needs a command that keeps running.`,
  'task-ended': (f: Values<'task' | 'node'>) => t`The task \`${f.task}\` ended on \`${f.node}\`.`,
  'restart-on-failure': (f: Values<'service'>) =>
    t`The restart condition of \`${f.service}\` is \`on-failure\`. The task shut down with status 0, so Swarm doesn't replace it.`,
  'restart-none': (f: Values<'service'>) =>
    t`The restart condition of \`${f.service}\` is \`none\`, so Swarm doesn't replace the task.`,
  'task-abandoned': (f: Values<'task' | 'node'>) =>
    t`The swarm has lost the task \`${f.task}\` on \`${f.node}\`.`,
  'task-error': (f: Values<'error'>) => t`Docker reports: \`${f.error}\``,
  'nodes-unavailable': (f: Nodes) =>
    t`A node must be Ready and Active to get tasks. That rules out ${names(f.nodes)}.`,
  'constraint-unmet': (f: Values<'constraint'> & Nodes) =>
    t`The constraint \`${f.constraint}\` rules out ${names(f.nodes)}.`,
  'constraint-key-unknown': (f: Values<'key'>) =>
    t`Swarm doesn't know the attribute \`${f.key}\`, so no node matches. Use a built-in one, such as \`node.role\` or \`node.hostname\`, or \`node.labels.NAME\` for a node label.`,
  'label-differs': (f: Values<'node' | 'label' | 'actual'>) =>
    t`No node has that value. \`${f.node}\` has the label \`${f.label}=${f.actual}\`.`,
  'reservation-unmet': (f: Values<'reserved'> & Nodes) =>
    t`The task reserves \`${f.reserved}\`, which is more than is left on ${names(f.nodes)}. The scheduler counts reservations, not actual use.`,
  'reservation-held': (f: Values<'node'> & { tasks: readonly string[] }) =>
    t`The room that the task needs on \`${f.node}\` is reserved by ${names(f.tasks)}. Swarm never moves a running task to make room.`,
  'plugin-missing': (f: Nodes) =>
    t`A volume, network or logging driver that the task needs is missing on ${names(f.nodes)}.`,
  'platform-unmet': (f: Nodes) => t`The image doesn't support the platform of ${names(f.nodes)}.`,
  'host-port-busy': (f: Nodes) =>
    t`The task publishes a port in host mode, and another task already has that port on ${names(f.nodes)}.`,
  'max-replicas': (f: Values<never, 'limit'> & Nodes) =>
    t`The service's limit of replicas per node is ${f.limit}, and is reached on ${names(f.nodes)}.`,
  'subnet-full': (f: Values<'network' | 'subnet', 'services'>) =>
    t`The subnet ${f.subnet} of \`${f.network}\` has no free address. Each task and each node takes one, and so does each service, even with no replicas. Services on this network: ${f.services}.`,
  'task-pull-failed': (f: Values<'node' | 'image'>) =>
    t`\`${f.node}\` doesn't have the image \`${f.image}\`, and couldn't pull it.`,
  'image-only-local': (f: Nodes) =>
    t`The image exists only on ${names(f.nodes)}. Swarm doesn't copy images between nodes, so push it to a registry that all of them can reach.`,
  'image-not-in-registry': () => t`The registry has no public image with that name and tag.`,
  'registry-auth-missing': () =>
    t`The registry requires a login, and the service has no credentials. \`docker login\` affects only your client; \`--with-registry-auth\` passes the login on.`,
  'registry-auth-outdated': () =>
    t`The registry refused the credentials that are stored in the service. \`--with-registry-auth\` replaces them with your current ones.`,
  'registry-faulty': () => t`The registry isn't serving pulls, because of an injected fault.`,
  'task-bind-missing': (f: Values<'path' | 'node'>) =>
    t`The bind mount's source, \`${f.path}\`, doesn't exist on \`${f.node}\`. Swarm doesn't create it or copy it between nodes.`,
  'secret-removed': (f: Values<'name'>) =>
    t`The task's spec refers to the secret \`${f.name}\`, which was removed. A rollback restores a spec, but not its secrets.`,
  'config-removed': (f: Values<'name'>) =>
    t`The task's spec refers to the config \`${f.name}\`, which was removed. A rollback restores a spec, but not its configs.`,
  'task-moved': (f: Values<'task' | 'from' | 'to'>) =>
    t`\`${f.task}\` on \`${f.to}\` doesn't see the data that was written on \`${f.from}\`.`,
  'volume-is-local': (f: Values<'volume'>) =>
    t`\`${f.volume}\` is a local volume. Each node has its own volume with that name, and data doesn't follow a task.`,
  'service-port-taken': (f: Values<'service', 'port'>) =>
    t`The service \`${f.service}\` already publishes port ${f.port}.`,
  'node-down': (f: Values<'node'>) =>
    t`The managers list \`${f.node}\` as Down: its heartbeats have stopped.`,
  'node-off': (f: Values<'node'>) => t`\`${f.node}\` is powered off.`,
  'node-frozen': (f: Values<'node'>) => t`\`${f.node}\` is frozen.`,
  'node-daemon-stopped': (f: Values<'node'>) =>
    t`The Docker daemon on \`${f.node}\` isn't running.`,
  'docker-disabled': (f: Values<'node'>) =>
    t`\`docker.service\` is disabled on \`${f.node}\`, so it doesn't start at boot.`,
  'node-left': (f: Values<'node'>) =>
    t`\`${f.node}\` has left the swarm. It stays listed until you run \`docker node rm\`.`,
  'node-locked': (f: Values<'node'>) =>
    t`\`${f.node}\` restarted with autolock on, and needs \`docker swarm unlock\`.`,
  'node-drained': (f: Values<'node' | 'availability'>) =>
    t`The availability of \`${f.node}\` is \`${f.availability}\`.`,
  'link-cut': (f: Values<'from' | 'to'>) =>
    t`The network doesn't carry packets from \`${f.from}\` to \`${f.to}\`.`,
  'link-lossy': (f: Values<'from' | 'to', 'percent'>) =>
    t`The network loses ${f.percent}% of the packets from \`${f.from}\` to \`${f.to}\`.`,
  'link-slow': (f: Values<'from' | 'to', 'milliseconds'>) =>
    t`The network delays packets from \`${f.from}\` to \`${f.to}\` by ${f.milliseconds} ms.`,
  'link-mtu': (f: Values<'node', 'bytes'>) =>
    t`The network of \`${f.node}\` drops packets that are larger than ${f.bytes} bytes.`,
  'quorum-lost': (f: Values<'node', 'reachable' | 'total' | 'needed'>) =>
    t`\`${f.node}\` has no quorum. It reaches ${f.reachable} of ${f.total} managers, including itself, and needs ${f.needed}.`,
  'no-leader': (f: Values<'node'>) => t`\`${f.node}\` can't reach a leader.`,
  'tunnel-to-nobody': (f: Values<'from' | 'address'>) =>
    t`\`${f.from}\` sends the overlay traffic to ${f.address}, because another node advertises that address. No node has it.`,
  'wrong-advertise-address': (f: Values<'node' | 'advertised' | 'address'>) =>
    t`\`${f.node}\` advertises the address ${f.advertised}, but other nodes reach it at ${f.address}.`,
  'swarm-command-failed': (f: Values<'command' | 'node'>) =>
    t`\`docker ${f.command}\` failed on \`${f.node}\`.`,
  'swarm-command-waits': (f: Values<'command' | 'node'>) =>
    t`\`docker ${f.command}\` is waiting on \`${f.node}\` for a majority of the managers.`,
  'not-in-swarm': (f: Values<'node'>) => t`\`${f.node}\` isn't part of a swarm.`,
  'not-a-manager': (f: Values<'node'>) =>
    t`\`${f.node}\` is a worker. Only managers can read or change the swarm's state.`,
  'already-in-swarm': (f: Values<'node'>) =>
    t`\`${f.node}\` is already part of a swarm, and a node can be in only one.`,
  'two-swarms': (f: Values<'node' | 'leader'>) =>
    t`\`${f.node}\` and \`${f.leader}\` are in two separate swarms. Each \`docker swarm init\` creates a new one.`,
  'manager-left': (f: Values<'node'>) =>
    t`\`${f.node}\` has left the swarm, but counts toward the quorum until it is demoted.`,
  'join-failed': (f: Values<'node'>) => t`\`${f.node}\` couldn't become part of a swarm.`,
  'join-live-restore': () =>
    t`\`live-restore\` is on in the daemon's configuration, and swarm mode doesn't support it.`,
  'join-token': () => t`The join token isn't one of the swarm's current tokens.`,
  'join-other-swarm': () => t`The join token doesn't belong to this manager's swarm.`,
  'join-clock': (f: Values<'node'>) =>
    t`The clocks of \`${f.node}\` and the manager disagree, so the swarm's certificates aren't valid on \`${f.node}\`.`,
  'join-no-callback': (f: Values<'node' | 'advertised'>) =>
    t`The leader calls a new manager back before adding it, and couldn't reach \`${f.node}\` at ${f.advertised}.`,
  'join-wrong-port': (f: Values<'node' | 'port'>) =>
    t`The swarm's port on \`${f.node}\` is ${f.port}. Ports 2375 and 2376 are for the Engine API.`,
  'join-wrong-address': (f: Values<'remote'>) => t`No manager listens at ${f.remote}.`,
};
