/** Refusals about overlay networks and the ingress network. */
import { because, type Finding, cause, link } from '../finding.ts';
import { nodeNetworks } from '../net/peers.ts';
import { refusedNetwork } from '../net/refusals.ts';
import { rule } from '../rule.ts';
import { on, recordsOf, retryAfter, say, type Explanations, type Refused } from './refused.ts';

const LIST = 'docker network ls';

const networkName = (refused: Refused, id: string) =>
  recordsOf(refused)?.networks.find(({ ID }) => ID === id)?.Spec.Name ?? refused.call.args[0] ?? id;

const isLocal = ({ q, node }: Refused, network: string) =>
  nodeNetworks(q, node).some(({ Name, Scope }) => Name === network && Scope === 'local');

/** The client found no swarm network of that name. It doesn't look for a local one. */
export const unknownNetwork = rule('no such swarm network', (refused: Refused, network: string) => {
  const isScope = refused.call.command.startsWith('service ') && isLocal(refused, network);
  return say(refused, { kind: isScope ? 'network-local-scope' : 'network-missing', network }, LIST);
});

export const NETWORK_EXPLANATIONS = {
  'network-exists': (refused, { name }) =>
    refused.call.command === 'stack deploy'
      ? foreignNetwork(refused, name)
      : takenNetworkName(refused, name),
  /** The manager named a service that is attached to the network. */
  'network-has-service': rule('network used by services', (refused, { id, service }) => {
    const network = networkName(refused, id);
    const users = refused.q.model.services
      .filter(
        (each) =>
          each.id === service ||
          each.record.Spec.TaskTemplate.Networks?.some(({ Target }) => Target === id),
      )
      .map(({ name }) => name);
    const steps = users.map((name) => `docker service update --network-rm ${network} ${name}`);
    const fact = {
      kind: 'network-has-services',
      network,
      services: users.length > 0 ? users : [service],
    } as const;
    return say(refused, fact, 'docker service ls', retryAfter(refused, on(refused.node, ...steps)));
  }),
  /** The manager named a task that is attached to the network. */
  'network-has-task': rule('network used by a task', (refused, { id, task }): Finding => {
    const network = networkName(refused, id);
    return (
      attachedContainers(refused, network, task) ??
      say(refused, { kind: 'network-has-task', network, task }, `docker inspect ${task}`)
    );
  }),
  /** The daemon found the service's network, but with local scope. */
  'network-local': rule('service on a local network', (refused, { name }) =>
    say(refused, { kind: 'network-local-scope', network: name }, LIST),
  ),
  /** The client found no network for one that the stack file calls external. */
  'external-missing': rule('external network missing', (refused, { name }): Finding => {
    const missing = say(refused, { kind: 'network-missing-external', network: name }, LIST);
    // A new network would deploy, but wouldn't connect the two stacks.
    const prefixed = prefixedNetwork(refused, name);
    if (prefixed) return because(missing, prefixed);
    const create = on(refused.node, `docker network create -d overlay ${name}`);
    return { ...missing, fixes: retryAfter(refused, create) };
  }),
  /** The client found the stack's external network, but with local scope. */
  'external-local': rule('external network is local', (refused, { name }) => {
    const steps = on(
      refused.node,
      `docker network rm ${name}`,
      `docker network create -d overlay --attachable ${name}`,
    );
    return say(
      refused,
      { kind: 'network-local-scope', network: name },
      LIST,
      retryAfter(refused, steps),
    );
  }),
  'not-attachable': ({ q, node }, { name }) =>
    refusedNetwork(q, node, {}, { kind: 'network-refused', why: 'not-attachable', network: name }),
  /** The manager already has an ingress network. */
  'ingress-exists': rule('second ingress network', (refused) =>
    say(refused, { kind: 'ingress-exists' }, LIST),
  ),
  /** The manager named a service that depends on the ingress network. */
  'ingress-needed': rule('ingress network in use', (refused, { service }) => {
    const users = refused.q.model.services.filter(
      ({ id, ports }) => id === service || ports.length > 0,
    );
    const services = users.length > 0 ? users.map(({ name }) => name) : [service];
    return say(refused, { kind: 'ingress-needed', services }, 'docker service ls');
  }),
  /** The manager has no ingress network for a published port. */
  'ingress-missing': rule('published port without ingress', (refused) =>
    say(
      refused,
      { kind: 'ingress-missing' },
      LIST,
      retryAfter(refused, on(refused.node, 'docker network create -d overlay --ingress ingress')),
    ),
  ),
  /** The spec lists the ingress network among the service's own. */
  'ingress-attached': rule('service attached to ingress', (refused, { name }) =>
    say(refused, { kind: 'ingress-attached', network: name }, LIST),
  ),
} satisfies Partial<Explanations>;

/** The daemon already has a network of that name. */
export const takenNetworkName = rule('network name taken', (refused: Refused, network: string) =>
  say(refused, { kind: 'network-exists', network }, LIST),
);

/** A deployment tried to create a network that exists, so that network isn't the stack's. */
const foreignNetwork = rule('network outside the stack', (refused: Refused, network: string) => {
  const { node } = refused;
  if (!isLocal(refused, network))
    return say(refused, { kind: 'network-not-of-stack', network }, LIST);
  const fixes = retryAfter(refused, on(node, `docker network rm ${network}`));
  return say(refused, { kind: 'network-name-local', network, node }, LIST, fixes);
});

/** The task's node runs containers of its own on the network. Swarm lists each attachment as a task. */
const attachedContainers = rule(
  'containers on the overlay',
  (refused: Refused, network: string, task: string) => {
    const nodeId = recordsOf(refused)?.tasks.find(({ ID }) => ID === task)?.NodeID;
    const host = refused.q.model.nodes.find(({ record }) => nodeId && record?.ID === nodeId);
    const users = (host?.engine?.containers ?? [])
      .filter(
        ({ taskId, state, record }) =>
          !taskId && state === 'running' && record.NetworkSettings.Networks[network],
      )
      .map(({ name }) => name);
    if (!host || users.length === 0) return undefined;
    const node = host.name;
    const steps = users.map((name) => `docker network disconnect ${network} ${name}`);
    const fact = { kind: 'network-has-containers', network, node, users } as const;
    return cause(
      link(fact, node, `docker network inspect ${network}`),
      retryAfter(refused, on(node, ...steps, 'sleep 2')),
    );
  },
);

/** A network has the wanted name after a stack's prefix. */
const prefixedNetwork = rule('network of another stack', (refused: Refused, name: string) => {
  const meant = recordsOf(refused)?.networks.find(({ Spec }) => Spec.Name.endsWith(`_${name}`));
  return meant && say(refused, { kind: 'name-has-prefix', name, meant: meant.Spec.Name }, LIST);
});
