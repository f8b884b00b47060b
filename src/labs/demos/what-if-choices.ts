/**
 * The changes and faults that make sense in a cluster, and the what-if that a pair of them makes.
 * Untranslated: the strings are lines of a script.
 */
import type { ClusterModel, NodeFacts, ServiceFacts } from '../../model/index.ts';

interface Choice<Kind> {
  readonly kind: Kind;
  /** The service, container or nodes that it is about. */
  readonly names: readonly string[];
  readonly lines: readonly string[];
}

/** With `nothing`, only the second side gets the fault. */
export type ChangeChoice = Choice<
  'replicas' | 'start-first' | 'promote' | 'election-timeout' | 'restart-policy' | 'nothing'
>;
export type FaultChoice = Choice<
  'crash-leader' | 'crash' | 'partition' | 'reboot' | 'kill' | 'update'
>;

export interface Choices {
  readonly changes: readonly ChangeChoice[];
  readonly faults: readonly FaultChoice[];
  /** The lines that send requests to the application, if it is a web server that gets none yet. */
  readonly traffic: readonly string[];
}

const HTTP_PORTS = [80, 3000, 5000, 8000, 8080];

const webPortOf = ({ record }: ServiceFacts) =>
  record.Endpoint?.Ports?.find(({ TargetPort = 0 }) => HTTP_PORTS.includes(TargetPort))
    ?.PublishedPort;

export function choicesFor(model: ClusterModel): Choices {
  const { services, requests, managers } = model;
  const nodes = model.nodes.filter(({ power }) => power === 'on');
  const service =
    services.find(({ ports }) => ports.includes(requests?.report.port ?? 0)) ??
    services.findLast(webPortOf) ??
    services.at(-1);
  const containers = nodes.flatMap(({ name: node, otherContainers }) =>
    otherContainers.flatMap((each) =>
      each.state === 'running' && !each.taskId ? { ...each, node } : [],
    ),
  );
  const port = service
    ? webPortOf(service)
    : containers
        .flatMap(({ ports }) => ports)
        .find(({ PrivatePort }) => HTTP_PORTS.includes(PrivatePort))?.PublicPort;
  const canWrite = managers.some(({ standing }) => standing === 'commits');
  const changeable = canWrite && service?.mode !== 'job' ? service : undefined;
  const changes: ChangeChoice[] = [
    ...(changeable ? serviceChanges(changeable) : []),
    ...(canWrite ? swarmChanges(managers.length, nodes) : []),
    ...containers.slice(0, 2).map(({ name, node }): ChangeChoice => ({
      kind: 'restart-policy',
      names: [name],
      lines: [`change ${node}$ docker update --restart always ${name}`],
    })),
    { kind: 'nothing', names: [], lines: [] },
  ];
  // The leader, and the other node with the most to lose.
  const load = ({ name, tasks }: NodeFacts) =>
    tasks.length + containers.filter(({ node }) => node === name).length;
  const other = nodes
    .filter(
      (node) => node.name !== model.leader && (node.membership === 'active' || load(node) > 0),
    )
    .sort((a, b) => load(b) - load(a))[0];
  const targets = [model.leader, other?.name].filter((name) => name !== undefined);
  const faults = [
    ...(changeable ? serviceFaults(changeable) : []),
    ...targets.flatMap((name) => nodeFaults(name, model)),
  ];
  return {
    changes,
    faults,
    traffic: port && !requests?.report.rate ? [`chaos traffic ${port} 5`] : [],
  };
}

function serviceChanges({ name, mode, desired, record }: ServiceFacts): ChangeChoice[] {
  const names = [name];
  const update = (flag: string) => `change leader$ docker service update -d ${flag} ${name}`;
  const changes: ChangeChoice[] = [];
  if (mode === 'replicated')
    changes.push({
      kind: 'replicas',
      names,
      lines: [
        `parameter replicas ${desired < 3 ? 3 : 1} from 1 to 9`,
        update('--replicas {replicas}'),
      ],
    });
  if (record.Spec.UpdateConfig?.Order !== 'start-first')
    changes.push({ kind: 'start-first', names, lines: [update('--update-order start-first')] });
  return changes;
}

function swarmChanges(managers: number, nodes: readonly NodeFacts[]): ChangeChoice[] {
  const changes: ChangeChoice[] = [];
  // Only the next odd number of managers tolerates another failure.
  const wanted = 1 + (managers % 2);
  const names = nodes
    .filter(({ role, isDown, isCutOff }) => role === 'worker' && !isDown && !isCutOff)
    .slice(0, wanted)
    .map(({ name }) => name);
  if (names.length === wanted)
    changes.push({
      kind: 'promote',
      names,
      lines: [`change leader$ docker node promote ${names.join(' ')}`],
    });
  if (managers >= 3)
    changes.push({
      kind: 'election-timeout',
      names: [],
      lines: ['parameter timeout 3 from 2 to 30', 'change chaos election-timeout {timeout}s'],
    });
  return changes;
}

function serviceFaults({ name, running }: ServiceFacts): FaultChoice[] {
  // The change may move the tasks, so the container is looked up when the fault happens.
  const node = `$(docker service ps ${name} -f desired-state=running --format '{{.Node}}' | head -n 1)`;
  const kill = `leader$ ssh ${node} 'docker kill $(docker ps -qf name=^${name}[.] | head -n 1)'`;
  return [
    ...(running > 0 ? [{ kind: 'kill', names: [name], lines: [kill] } as const] : []),
    { kind: 'update', names: [name], lines: [`leader$ docker service update -d --force ${name}`] },
  ];
}

function nodeFaults(name: string, { leader, nodes }: ClusterModel): FaultChoice[] {
  const names = [name];
  const members = nodes.filter(({ membership }) => membership === 'active');
  const crash: FaultChoice = {
    kind: name === leader ? 'crash-leader' : 'crash',
    names,
    lines: [`chaos crash ${name}`],
  };
  return members.length > 1 && members.some((node) => node.name === name)
    ? [crash, { kind: 'partition', names, lines: [`chaos partition ${name}`] }]
    : [
        { kind: 'reboot', names, lines: [`chaos crash ${name}`, 'wait 3s', `chaos start ${name}`] },
        crash,
      ];
}

/** The lines of the what-if, without its titles. */
export function linesFor({ traffic }: Choices, change: ChangeChoice, fault: FaultChoice): string[] {
  const isOneSided = change.kind === 'nothing';
  const broken = fault.lines.map((line) =>
    isOneSided && !line.startsWith('wait ') ? `change ${line}` : line,
  );
  return [
    ...change.lines,
    ...(isOneSided ? [] : ['wait 20s']),
    ...traffic,
    'watch',
    'wait 3s',
    ...broken,
    'wait 35s',
  ];
}
