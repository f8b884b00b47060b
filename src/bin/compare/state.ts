/** Descriptions of a cluster's state that leave out what chance decides: IDs, generated names and placement. */
import type { ContainerSummary, NodeScreen } from '../../api/index.ts';
import { leaderOf } from '../../sim/conditions/index.ts';

export type Screens = Readonly<Record<string, NodeScreen>>;

const SERVICE_LABEL = 'com.docker.swarm.service.name';
const serviceOf = ({ Labels }: ContainerSummary) => Labels?.[SERVICE_LABEL];
const sorted = (words: readonly string[]) => words.toSorted().join();

/** The facts to wait for before a command, such as "service web has 3 tasks running". */
export function factsOf(screens: Screens): string[] {
  const all = Object.values(screens);
  const swarm = leaderOf(screens)?.cluster;
  const containers = all.flatMap((screen) => screen.containers).filter((each) => !serviceOf(each));
  const health = ({ State, Status }: ContainerSummary) =>
    `${State} ${/\((un)?healthy\)/.exec(Status)?.[0] ?? ''}`;
  const facts = [
    `engines ${sorted(all.map(({ power, info }) => (power === 'on' && info?.Swarm.LocalNodeState) || 'off'))}`,
    `containers ${sorted(containers.map(health))}`,
    `leader ${swarm !== undefined}`,
  ];
  if (!swarm) return facts;
  const nodes = swarm.nodes.map(
    ({ Status, Spec, ManagerStatus }) =>
      `${Status.State} ${Spec.Availability} ${ManagerStatus?.Reachability ?? 'worker'}`,
  );
  const services = swarm.services.flatMap(({ ID, Spec, UpdateStatus }) => {
    const running = swarm.tasks.filter(
      ({ ServiceID, Status, DesiredState }) =>
        ServiceID === ID && DesiredState === 'running' && Status.State === 'running',
    );
    return [
      `service ${Spec.Name} runs ${running.length}`,
      `service ${Spec.Name} update ${UpdateStatus?.State ?? 'none'}`,
    ];
  });
  return [...facts, `nodes ${sorted(nodes)}`, ...services];
}

export interface Role {
  /** Nodes of different kinds never stand in for each other. */
  readonly kind: string;
  readonly isLeader: boolean;
  /** The services of the node's running tasks. */
  readonly tasks: string;
}

export function rolesOf(screens: Screens): Record<string, Role> {
  const leader = leaderOf(screens)?.name;
  const roleOf = ({ name, power, info, containers }: NodeScreen): Role => ({
    kind: `${power} ${info?.Swarm.LocalNodeState} ${info?.Swarm.ControlAvailable}`,
    isLeader: name === leader,
    tasks: sorted(
      containers.flatMap((each) => (each.State === 'running' && serviceOf(each)) || []),
    ),
  });
  return Object.fromEntries(Object.values(screens).map((each) => [each.name, roleOf(each)]));
}

/**
 * The IDs and names of all objects, under keys that are the same on another cluster in the same state.
 * `nameOf` gives a node's name in the original run.
 */
export function identifiersOf(screens: Screens, nameOf = (node: string) => node) {
  const found = new Map<string, string>();
  const add = (key: string, value: string) => {
    let count = 1;
    while (found.has(`${key} ${count}`)) count++;
    found.set(`${key} ${count}`, value.replace(/^sha256:|^\//, ''));
  };
  for (const { name, containers, images, networks } of Object.values(screens)) {
    const node = nameOf(name);
    // The engine lists the newest container first.
    for (const each of containers.toReversed()) {
      const group = `${node} container ${serviceOf(each) ?? ''} ${each.State === 'running'}`;
      add(group, each.Id);
      add(`${group} name`, each.Names[0] ?? '');
    }
    for (const { Id, RepoTags } of images) add(`${node} image ${sorted(RepoTags ?? [])}`, Id);
    for (const { Id, Name } of networks) add(`${node} network ${Name}`, Id);
  }
  const swarm = (leaderOf(screens) ?? Object.values(screens).find((each) => each.cluster))?.cluster;
  if (!swarm) return found;
  const oldestFirst = <T extends { CreatedAt: string }>(objects: readonly T[]) =>
    objects.toSorted((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt));
  for (const { ID, Description } of oldestFirst(swarm.nodes))
    add(`node ${nameOf(Description.Hostname ?? '')}`, ID);
  for (const kind of ['services', 'secrets', 'configs'] as const)
    for (const { ID, Spec } of swarm[kind]) add(`${kind} ${Spec.Name}`, ID);
  const names = new Map(swarm.services.map(({ ID, Spec }) => [ID, Spec.Name]));
  for (const { ID, ServiceID, Slot } of oldestFirst(swarm.tasks))
    add(`task ${names.get(ServiceID ?? '')}.${Slot}`, ID);
  return found;
}
