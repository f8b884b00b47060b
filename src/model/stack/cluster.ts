/** A swarm that a stack fits on: the number of nodes, and their roles, names, labels and size. */
import { labelsOf } from '../../docker/cli/stack/loader.ts';
import { DEFAULT_SCENARIO, nodeName } from '../../sim/loop/scenario.ts';
import type { StackFacts } from './facts.ts';
import type { PlannedService, StackInput, StackPlan } from './plan.ts';
import { StackRefusal, STACK_LIMITS } from './refusal.ts';
import { unique } from './service.ts';
import type { StackAssumption } from './words.ts';

const GIB = 2 ** 30;
const LABEL = /^(node|engine)\.labels\./;
const IDENTITY = /^node\.(hostname|id|ip)$/;
/** The key under which a node's traits hold its name in the user's swarm. */
const NAME = 'node.hostname';

interface Node {
  readonly name: string;
  /** The values that constraints test, by the constraint's key. */
  readonly traits: Map<string, string>;
}

export interface Swarm {
  readonly cluster: StackPlan['cluster'];
  readonly labels: readonly { readonly node: string; readonly label: string }[];
  /** Each service's constraints, rewritten for the simulated nodes. */
  readonly constraints: ReadonlyMap<string, readonly string[]>;
  /** The nodes that a service's constraints allow. */
  readonly nodesOf: (service: PlannedService) => string[];
}

function constraintsOf({ spec }: PlannedService) {
  return (spec.TaskTemplate.Placement?.Constraints ?? []).map((text) => {
    const [written = '', operator = '', value = ''] = text
      .split(/(==|!=)/)
      .map((part) => part.trim());
    const key = IDENTITY.test(written) ? NAME : written.replace(LABEL, 'node.labels.');
    return { text, key, operator, value: key === 'node.role' ? value.toLowerCase() : value };
  });
}

const isOwnName = (value: string) => /^node[1-9]$/.test(value);
const required = (service: PlannedService) =>
  constraintsOf(service).filter(
    ({ key, operator }) => operator === '==' && (key === NAME || LABEL.test(key)),
  );
const hasLocalData = ({ data }: PlannedService) =>
  data.some(({ source, isShared }) => source !== '' && !isShared);
const replicasOf = ({ spec: { Mode } }: PlannedService, nodes: number) =>
  (Mode.Global ?? Mode.GlobalJob)
    ? nodes
    : (Mode.Replicated?.Replicas ?? Mode.ReplicatedJob?.TotalCompletions ?? 1);

function roleOf(service: PlannedService): 'manager' | 'worker' | undefined {
  const found = constraintsOf(service).find(({ key }) => key === 'node.role');
  return (
    found && ((found.value === 'manager') === (found.operator === '==') ? 'manager' : 'worker')
  );
}

/** Whether only `node.role == manager` keeps the service with its data, which suggests a single manager. */
const reliesOnOneManager = (service: PlannedService) =>
  roleOf(service) === 'manager' &&
  hasLocalData(service) &&
  required(service).length === 0 &&
  replicasOf(service, 2) === 1;

/** The fewest nodes on which all replicas of these services can run. */
function nodesNeeded(services: readonly PlannedService[]): number {
  const wanted = services.flatMap(required);
  const byValues = wanted.map(
    ({ key }) =>
      unique(wanted.filter((other) => other.key === key).map(({ value }) => value)).length,
  );
  const byReplicas = services.map((service) => {
    const { TaskTemplate, EndpointSpec } = service.spec;
    const hasHostPort = EndpointSpec?.Ports?.some(
      (port) => port.PublishMode === 'host' && port.PublishedPort,
    );
    return (
      Math.ceil(
        replicasOf(service, 1) /
          (hasHostPort ? 1 : TaskTemplate.Placement?.MaxReplicas || Infinity),
      ) || 1
    );
  });
  return Math.max(0, ...byValues, ...byReplicas);
}

function countNodes(
  services: readonly PlannedService[],
  given: Pick<StackInput, 'nodes' | 'managers'>,
) {
  const withRole = (role: string) => services.filter((service) => roleOf(service) === role);
  const workers = nodesNeeded(withRole('worker'));
  const hasOne =
    nodesNeeded(withRole('manager')) < 2 &&
    (services.some(reliesOnOneManager) || (workers > 0 && (given.nodes ?? 3) < 5));
  const managers = given.managers ?? (hasOne || (given.nodes ?? 3) < 3 ? 1 : 3);
  const named = services
    .flatMap(required)
    .map(({ key, value }) => (key === NAME && isOwnName(value) ? Number(value.at(-1)) : 0));
  const needed = Math.max(
    3,
    nodesNeeded(services),
    managers + (workers && Math.max(2, workers)),
    ...named,
  );
  const nodes = given.nodes ?? Math.min(needed, STACK_LIMITS.nodes);
  const isCount = (count: number, limit: number) =>
    Number.isInteger(count) && count >= 1 && count <= limit;
  if (!isCount(nodes, STACK_LIMITS.nodes))
    throw new StackRefusal({ kind: 'nodes', limit: STACK_LIMITS.nodes });
  if (!isCount(managers, nodes)) throw new StackRefusal({ kind: 'managers', limit: nodes });
  if (services.reduce((sum, service) => sum + replicasOf(service, nodes), 0) > STACK_LIMITS.tasks)
    throw new StackRefusal({ kind: 'tasks', limit: STACK_LIMITS.tasks }, ['services']);
  return { nodes, managers };
}

/** Gives nodes the names and labels that a service requires: one node for each replica, as far as possible. */
function makeRoom(
  service: PlannedService,
  nodes: readonly Node[],
  all: readonly PlannedService[],
  stated: ReadonlySet<string>,
): void {
  const wanted = required(service);
  const missing = (node: Node) => wanted.filter(({ key, value }) => node.traits.get(key) !== value);
  const allowed = nodes.filter(
    (node) =>
      (roleOf(service) ?? node.traits.get('node.role')) === node.traits.get('node.role') &&
      missing(node).every(({ key }) => !node.traits.has(key) && !stated.has(key)) &&
      constraintsOf(service).every(
        ({ key, operator, value }) => operator === '==' || node.traits.get(key) !== value,
      ),
  );
  const minimum = nodesNeeded([service]);
  if (allowed.filter((node) => missing(node).length === 0).length >= minimum) return;
  // Leave a node for each other value of the same label.
  const rivals = all
    .flatMap(required)
    .filter(
      ({ key, value }) =>
        wanted.some((own) => own.key === key && own.value !== value) &&
        !nodes.some((node) => node.traits.get(key) === value),
    );
  const room = allowed.length - unique(rivals.map(({ value }) => value)).length;
  const count = wanted.some(({ key }) => key === NAME)
    ? 1
    : Math.max(minimum, Math.min(hasLocalData(service) ? 1 : replicasOf(service, room), room));
  const isManager = wanted.some(({ value }) => /manager|master/i.test(value));
  const order = (isManager ? allowed : allowed.toReversed()).toSorted(
    (a, b) => missing(a).length - missing(b).length || a.traits.size - b.traits.size,
  );
  for (const node of order.slice(0, count))
    for (const { key, value } of wanted) node.traits.set(key, value);
}

/** Unless the user states a size, any node can hold all reservations, and one more task of each service. */
function sizeOf(
  services: readonly PlannedService[],
  facts: StackFacts,
  assumptions: StackAssumption[],
) {
  const total = (key: 'NanoCPUs' | 'MemoryBytes') =>
    services.reduce(
      (sum, service) =>
        sum +
        (service.spec.TaskTemplate.Resources?.Reservations?.[key] ?? 0) *
          (replicasOf(service, 1) + 1),
      0,
    );
  const limits = services.map(({ spec }) => spec.TaskTemplate.Resources?.Limits?.NanoCPUs ?? 0);
  const cpus =
    facts.cpus ??
    Math.max(DEFAULT_SCENARIO.cpus, Math.ceil(Math.max(total('NanoCPUs'), ...limits) / 1e9));
  const memoryBytes =
    facts.memory ??
    Math.max(DEFAULT_SCENARIO.memoryBytes, Math.ceil(total('MemoryBytes') / GIB) * GIB);
  if ((total('NanoCPUs') > 0 && !facts.cpus) || (total('MemoryBytes') > 0 && !facts.memory))
    assumptions.push({ kind: 'size', cpus, gibibytes: memoryBytes / GIB });
  return { cpus, memoryBytes };
}

function rewriteConstraints(
  service: PlannedService,
  nodes: readonly Node[],
  assumptions: StackAssumption[],
): string[] {
  return constraintsOf(service).flatMap(({ text, key, operator, value }) => {
    if (key.startsWith('node.platform.')) {
      if (value !== 'linux')
        assumptions.push({ kind: 'left-out', service: service.name, names: [text] });
      return [];
    }
    const node = key === NAME ? nodes.find(({ traits }) => traits.get(NAME) === value) : undefined;
    if (node && node.name !== value)
      assumptions.push({ kind: 'hostname', name: value, node: node.name });
    return operator === '' ? text : `${key} ${operator} ${node?.name ?? value}`;
  });
}

const isAllowed = (service: PlannedService, { traits }: Node) =>
  constraintsOf(service).every(
    ({ key, operator, value }) =>
      key.startsWith('node.platform.') || (traits.get(key) === value) === (operator === '=='),
  );

export function swarmFor(
  services: readonly PlannedService[],
  input: StackInput,
  facts: StackFacts,
  assumptions: StackAssumption[],
): Swarm {
  const given = { nodes: input.nodes ?? facts.nodes, managers: input.managers ?? facts.managers };
  const counts = countNodes(services, given);
  if (!given.nodes || !given.managers) assumptions.unshift({ kind: 'cluster', ...counts });
  for (const { name } of counts.managers === 1 ? services.filter(reliesOnOneManager) : [])
    assumptions.push({ kind: 'only-manager', service: name });

  const nodes = Array.from({ length: counts.nodes }, (_, i): Node => ({
    name: nodeName(i + 1),
    traits: new Map([['node.role', i < counts.managers ? 'manager' : 'worker']]),
  }));
  for (const { key, value } of services.flatMap(constraintsOf))
    if (key === NAME) nodes.find(({ name }) => name === value)?.traits.set(NAME, value);
  for (const [name, labels] of Object.entries(facts.labels ?? {})) {
    const node = nodes.find((each) => each.name === name);
    if (!node)
      throw new StackRefusal({ kind: 'unknown-node', name }, ['x-drydock', 'labels', name]);
    for (const [key, value] of Object.entries(
      labelsOf(typeof labels === 'string' ? [labels] : labels),
    ))
      node.traits.set(`node.labels.${key}`, value);
  }
  const stated = new Set(
    nodes.flatMap(({ traits }) => [...traits.keys()].filter((key) => LABEL.test(key))),
  );
  const strictness = (service: PlannedService) =>
    constraintsOf(service).length + Number(hasLocalData(service));
  const order = services.toSorted(
    (a, b) =>
      strictness(b) - strictness(a) || replicasOf(b, counts.nodes) - replicasOf(a, counts.nodes),
  );
  for (const service of order) makeRoom(service, nodes, services, stated);

  const labels = nodes.flatMap(({ name, traits }) =>
    [...traits]
      .filter(([key]) => LABEL.test(key))
      .map(([key, value]) => ({ node: name, key, label: `${key.replace(LABEL, '')}=${value}` })),
  );
  for (const { label } of labels.filter(({ key }) => !stated.has(key)))
    assumptions.push({
      kind: 'label',
      label,
      nodes: labels.filter((other) => other.label === label).map(({ node }) => node),
    });
  return {
    cluster: { ...counts, ...sizeOf(services, facts, assumptions) },
    labels,
    nodesOf: (service) => nodes.filter((node) => isAllowed(service, node)).map(({ name }) => name),
    constraints: new Map(
      services.map((service) => [service.name, rewriteConstraints(service, nodes, assumptions)]),
    ),
  };
}
