/**
 * The rules by which swarm mode refuses a request, each with Docker's message. A name in braces is one of the
 * refusal's objects. The simulator writes its messages from this table, and `model/why` reads those of real
 * engines with it.
 */

const NOT_MANAGER = 'This node is not a swarm manager.';
const LEAVING =
  'You are attempting to leave the swarm on a node that is participating as a manager.';
const FORCE =
  'The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.';

export const REFUSALS = {
  // A node's membership.
  'not-in-swarm': `${NOT_MANAGER} Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.`,
  'not-a-manager': `${NOT_MANAGER} Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager.`,
  'manager-not-ready': `${NOT_MANAGER} Manager is being prepared or has trouble connecting to the cluster.`,
  'manager-required':
    'this node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again',
  'no-swarm': 'This node is not part of a swarm',
  'already-in-swarm':
    'This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.',
  'leave-last-manager': `${LEAVING} Removing the last manager erases all current state of the swarm. Use \`--force\` to ignore this message. `,
  'leave-breaks-quorum': `${LEAVING} Removing this node leaves {left} managers out of {total}. Without a Raft quorum your swarm will be inaccessible. ${FORCE}`,
  'leave-as-manager': `${LEAVING} {risk}${FORCE}`,
  'leave-locked':
    'Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.',
  locked:
    'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.',
  'not-locked': 'swarm is not locked',
  'key-malformed': 'invalid key string',
  'key-wrong': 'swarm could not be unlocked: invalid key provided',

  // `swarm init` and `swarm join`.
  'live-restore': '--live-restore daemon configuration is incompatible with swarm mode',
  'several-addresses':
    'could not choose an IP address to advertise since this system has multiple addresses {places}',
  'unknown-address':
    '{purpose} address must be {form} IP address or network interface ({port} port number)',
  'cannot-listen':
    'manager stopped: failed to listen on remote API address: listen tcp {address}: bind: cannot assign requested address',
  'listen-port-taken':
    'manager stopped: failed to listen on remote API address: listen tcp {address}: bind: address already in use',
  'remote-unresolved': 'could not find local IP address: dial udp: {reason}',
  'token-malformed': 'invalid join token',
  'token-refused': 'A valid join token is necessary to join this cluster',
  'token-other-ca': 'remote CA does not match fingerprint. Expected: {hash}',
  'join-timeout':
    'Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the "docker info" command to see the current swarm status of your node.',
  'no-callback':
    'could not connect to prospective new cluster member using its advertised address: {reason}',
  'certificate-time': '{problem}',

  // The way to the leader.
  'no-connection':
    'connection error: desc = "transport: Error while dialing dial tcp {address}: connect: {reason}"',
  'no-leader':
    "The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.",
  'leader-lost': 'raft: failed to process the request: {reason}',
  deadline: 'context deadline exceeded',

  // Nodes.
  'last-manager': 'attempting to demote the last manager of the swarm',
  'demotion-breaks-quorum':
    "can't remove member from the raft: this would result in a loss of quorum",
  'not-raft-member': "can't find manager in raft memberlist",
  'node-is-manager':
    'node {id} is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal',
  'node-not-down': "node {id} is not down and can't be removed",

  // Networks.
  'network-exists': 'network with name {name} already exists',
  'network-has-service': 'network {id} is in use by service {service}',
  'network-has-task': 'network {id} is in use by task {task}',
  'network-local':
    'The network {name} cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver.',
  'external-missing':
    'network "{name}" is declared as external, but could not be found. You need to create a swarm-scoped network before the stack is deployed',
  'external-local':
    'network "{name}" is declared as external, but it is not in the right scope: "{scope}" instead of "swarm"',
  'not-attachable': 'network {name} not manually attachable',
  'ingress-exists': 'ingress network ({id}) is already present',
  'ingress-needed': 'ingress network cannot be removed because service {service} depends on it',
  'ingress-missing': 'service needs ingress network, but no ingress network is present',
  'ingress-attached': 'Service cannot be explicitly attached to the ingress network "{name}"',

  // Services.
  'service-exists': 'name conflicts with an existing object: service {name} already exists',
  'port-taken': "port '{port}' is already in use by service '{service}' ({id}) as {mode} port",
  'port-twice': 'EndpointSpec: duplicate published ports provided',
  'port-needs-vip': "EndpointSpec: port published with ingress mode can't be used with dnsrr mode",
  'mount-twice': 'ContainerSpec: duplicate mount point: {path}',
  'target-twice': "{kind} references '{first}' and '{second}' have a conflicting target: '{path}'",
  'reference-missing': '{kind} not found: {name}',
  'memory-too-small': 'invalid memory value {bytes}: Must be at least 4MiB',
  'bad-constraint': '{problem}',
  'bad-template': '{problem}',
  'mode-change': 'service mode change is not allowed',
  'service-rename': 'renaming services is not supported',
  'not-replicated': '{setting} can only be used with {modes} mode',
  'no-previous-spec': 'service {id} does not have a previous spec',
  'rollback-with-flags': 'other flags may not be combined with --rollback',
  'simulator-limit': 'not simulated: {limit}',

  // Secrets and configs.
  immutable: 'only updates to Labels are allowed',
  'in-use': "{kind} '{name}' is in use by the following {noun}: {services}",
  'data-size': '{kind} data must be larger than 0 and less than {limit} bytes',
  'secret-name':
    'invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, and the start and end character must be [a-zA-Z0-9]',

  // Any object.
  'not-dns-name': 'name must be valid as a DNS name component',
  'name-too-long': 'name must be 63 characters or fewer',
  exists: '{kind} {name} already exists',
  ambiguous: '{kind} {name} is ambiguous ({count} matches found)',
  'not-found': '{kind} {name} not found',
  'out-of-sequence': 'update out of sequence',
  /** A malformed or out-of-range value, whose message says all there is to say. */
  'invalid-value': '{problem}',
  /** The node's swarm component has exited. */
  'swarm-error': '{error}',
} as const;

export type RefusalRule = keyof typeof REFUSALS;

type NamesIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | NamesIn<Rest>
  : never;

/** Objects that the daemon's message doesn't name. A real node may not reveal them. */
interface Unnamed {
  readonly immutable: { readonly kind?: string; readonly name?: string };
  readonly 'mode-change': { readonly name?: string };
}

export type SwarmRefusal<Rule extends RefusalRule = RefusalRule> = {
  [R in Rule]: { readonly rule: R } & Readonly<Record<NamesIn<(typeof REFUSALS)[R]>, string>> &
    (R extends keyof Unnamed ? Unnamed[R] : unknown);
}[Rule];

/** An API error that says which rule it comes from. Clients get only the status and the message. */
export interface ApiRefusal {
  readonly status: number;
  readonly message: string;
  readonly refusal: SwarmRefusal;
}

export const isApiRefusal = (value: unknown): value is ApiRefusal =>
  typeof value === 'object' && value !== null && 'refusal' in value && 'status' in value;

export function refusalText(refusal: SwarmRefusal): string {
  const objects = refusal as Readonly<Record<string, string>>;
  return REFUSALS[refusal.rule].replace(/\{(\w+)\}/g, (_, name: string) => objects[name]!);
}

export const apiRefusal = (status: number, refusal: SwarmRefusal): ApiRefusal =>
  Object.freeze({ status, message: refusalText(refusal), refusal: Object.freeze(refusal) });

export const invalidValue = (status: number, problem: string): ApiRefusal =>
  apiRefusal(status, { rule: 'invalid-value', problem });
