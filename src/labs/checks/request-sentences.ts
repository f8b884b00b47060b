/**
 * Check sentences about the requests that the learner made in a step, whichever node or program sent them. They
 * read command traces, and never the terminal. Only labs of format 2 have them.
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import { isDockerQuery, type CommandTrace, type Service } from '../../api/index.ts';
import { isEqual } from '../../model/cluster/share.ts';
import {
  commandFacts,
  flagValues,
  isFromRealShell,
  type CommandRequest,
  type DockerCall,
} from '../../model/commands/facts.ts';
import {
  clusterOf,
  NOT_YET,
  serviceNamed,
  yes,
  type CheckResult,
  type LabView,
  type Reason,
  type SENTENCES,
} from '../../sim/conditions/index.ts';
import { requestEnd } from './observation.ts';
import { runOutcomes } from './outcomes.ts';
import { realRequests, type RealRequest } from './real-requests.ts';

type Ending = Reason['kind'] | 'pending';

interface Request extends CommandRequest {
  readonly ending: Ending;
  /** The sender's network namespace, such as "node1" or "web.2". */
  readonly from: string;
}

const unmet = (reason: Reason): CheckResult => ({ done: false, begun: true, reason });
const notYet = (reason: Reason): CheckResult => ({ ...NOT_YET, reason });
const byCommand = (done: boolean) => (done ? yes(true) : notYet({ kind: 'no-command' }));
const isLoopback = (host: string) => /^(localhost$|127\.|::1$)/.test(host);

function endingOf(request: CommandRequest, isOver: boolean): Ending {
  const { kind } = requestEnd(request);
  return kind === 'unanswered' && !isOver && request.outcome !== 'timeout' ? 'pending' : kind;
}

/** The connections of the step's commands. A real node reports only some of them, and never their answers. */
function simulatedRequests({ commands = [] }: LabView): Request[] {
  return commands.flatMap((trace) => {
    const facts = commandFacts(trace);
    if (isFromRealShell(facts)) return [];
    return facts.requests.map((request) => ({
      ...request,
      ending: endingOf(request, facts.status !== undefined),
      from: senderOf(trace, request),
    }));
  });
}

function senderOf({ events }: CommandTrace, { flow, node }: CommandRequest): string {
  const start = events.find(({ event }) => event.kind === 'hop' && event.flow === flow)?.event;
  return start?.kind === 'hop' && start.step === 'connect' ? start.in : node;
}

/** The reason that names how the latest of these requests ended. */
function lastEnding(requests: readonly (Request | RealRequest)[]): CheckResult {
  const last = requests.at(-1);
  if (!last) return notYet({ kind: 'no-request' });
  if (last.ending === 'pending') return notYet({ kind: 'command-running' });
  return unmet('flow' in last ? requestEnd(last) : { kind: last.ending, port: last.port ?? 0 });
}

/** `place` is a node, `localhost` for any loopback address, or undefined for any host. */
function requestTo(view: LabView, port: number, place: string | undefined, wanted: string) {
  const address = place && view.screens[place]?.address;
  const isThere = (host: string, from: string) =>
    place === undefined ||
    host === place ||
    host === address ||
    (isLoopback(host) && (place === 'localhost' || from === place));
  const requests = [
    ...simulatedRequests(view).filter(({ to, from }) => isThere(to, from)),
    ...realRequests(view).filter(({ host, from }) => host === undefined || isThere(host, from)),
  ].flatMap((request) => ((request.port ?? port) === port ? { ...request, port } : []));
  const counts = ({ ending }: { ending: Ending }) =>
    wanted === 'sent' ? ending !== 'pending' : ending === wanted;
  return requests.some(counts) ? yes(true) : lastEnding(requests);
}

const publishedPorts = ({ Endpoint: { Ports = [] } }: Service) =>
  Ports.map(({ PublishedPort }) => PublishedPort);

/** A real shell doesn't say which task answered, so every answer counts as one from another running task. */
function realAnswers(view: LabView, service: Service): RealRequest[] {
  const isForService = ({ host, port }: RealRequest) =>
    host === service.Spec.Name || port === undefined || publishedPorts(service).includes(port);
  return realRequests(view).filter((each) => each.ending === 'answered' && isForService(each));
}

function answersOf(view: LabView, name: string, want: number, client: string | undefined) {
  const service = serviceNamed(view, name);
  if (!service) return { ...NOT_YET, reason: { kind: 'no-service', name } } as const;
  const settings = service.Spec.TaskTemplate.ContainerSpec;
  const tasks = clusterOf(view)!.tasks.filter(({ ServiceID }) => ServiceID === service.ID);
  const current = tasks.filter(({ Spec }) => isEqual(Spec.ContainerSpec, settings));
  const isTakenBy = (some: typeof tasks, { hop }: Request) =>
    hop?.step === 'accept' &&
    hop.container !== undefined &&
    some.some(({ Status }) => Status.ContainerStatus?.ContainerID === hop.container);
  const requests = simulatedRequests(view).filter(
    ({ from }) => client === undefined || from.startsWith(`${client}.`),
  );
  const answers = requests.filter(({ ending }) => ending === 'answered');
  const nodes = new Set(answers.flatMap((each) => (isTakenBy(current, each) ? each.reached! : [])));
  const running = current.filter(({ Status }) => Status.State === 'running');
  const inferred = Math.min(
    realAnswers(view, service).reduce((sum, { isScript }) => sum + (isScript ? Infinity : 1), 0),
    new Set(running.map(({ NodeID }) => NodeID)).size,
  );
  const have = Math.max(nodes.size, inferred);
  if (have >= want) return yes(true);
  if (have > 0) return unmet({ kind: 'too-few', have, want });
  if (answers.some((each) => isTakenBy(tasks, each))) return unmet({ kind: 'old-task', name });
  const failures = requests.filter(
    ({ ending, port }) => ending !== 'answered' && publishedPorts(service).includes(port),
  );
  return lastEnding(failures);
}

/** A request from the container itself, or from its host, says nothing about the network between containers. */
function answeredPeer(view: LabView, name: string, node: string, network: string | undefined) {
  const server = view.screens[node]?.containers.find(({ Names }) => Names.includes(`/${name}`));
  if (!server) return notYet({ kind: 'no-container', name });
  const isFromPeer = ({ from, host = '', ending, isScript }: RealRequest) =>
    ending === 'answered' && (from === '' || isScript) && !isLoopback(host);
  if (realRequests(view).some(isFromPeer)) return yes(true);
  const requests = simulatedRequests(view);
  const answers = requests.filter(
    ({ ending, hop }) =>
      ending === 'answered' && hop?.step === 'accept' && hop.container === server.Id,
  );
  const peers = answers.filter((each) => each.from !== name && each.from !== each.node);
  const address = network && server.NetworkSettings.Networks?.[network]?.IPAddress;
  if (peers.some(({ to }) => !network || to === address)) return yes(true);
  if (network && peers.length > 0) return unmet({ kind: 'other-network', name: network });
  const last = answers.at(-1);
  return last ? unmet({ kind: 'other-sender', name: last.from }) : lastEnding(requests);
}

/** The daemon's errors when Raft can't commit a write, or has no leader to answer a read. */
const NO_QUORUM = /does not have a leader|raft: |code = (DeadlineExceeded|Unavailable|Canceled)/;

function changeFailed({ commands, printed }: LabView, name: string): CheckResult {
  if (!commands) return byCommand(Object.values(printed).some((text) => NO_QUORUM.test(text)));
  const isChange = (call: DockerCall) =>
    call.command.startsWith('service ') &&
    !isDockerQuery(call.command) &&
    !call.usage &&
    [...call.args, ...flagValues(call, 'name')].some((word) => word.split('=')[0] === name);
  const changes = commands.flatMap((trace) => commandFacts(trace).docker).filter(isChange);
  if (changes.some(({ status, error }) => status && NO_QUORUM.test(error))) return yes(true);
  return changes.at(-1)?.status === 0 ? unmet({ kind: 'change-accepted', name }) : byCommand(false);
}

function frozenAndThawed(view: LabView, node: string): CheckResult {
  const lines = [`chaos freeze ${node}`, `chaos thaw ${node}`];
  const { commands, printed } = view;
  const wasInjected = (line: string) =>
    commands?.some((trace) =>
      runOutcomes(trace, commandFacts(trace).node, line, view).includes('succeeded'),
    ) ?? Object.values(printed).some((text) => text.includes(line));
  return byCommand(lines.every(wasInjected));
}

export const REQUEST_SENTENCES: typeof SENTENCES = [
  [
    'a request to port 80 of node2 was answered',
    /^a request to port (\d+)(?: of (\w+))? was (answered|refused|sent)$/,
    ([port, place, how], view) => requestTo(view, Number(port), place, how!),
  ],
  [
    'service web answered a request',
    /^service (\S+) answered a request(?: from service (\S+))?$/,
    ([name, client], view) => answersOf(view, name!, 1, client),
  ],
  [
    'tasks of web on 3 nodes answered requests',
    /^tasks of (\S+) on (\d+) nodes answered requests$/,
    ([name, n], view) => answersOf(view, name!, Number(n), undefined),
  ],
  [
    'container db answered another container on node1',
    /^container (\S+) answered another container(?: in network (\S+))? on (\w+)$/,
    ([name, network, node], view) => answeredPeer(view, name!, node!, network),
  ],
  [
    'a change to service web failed without a quorum',
    /^a change to service (\S+) failed without a quorum$/,
    ([name], view) => changeFailed(view, name!),
  ],
  [
    'node2 was frozen and thawed',
    /^(\w+) was frozen and thawed$/,
    ([node], view) => frozenAndThawed(view, node!),
  ],
];
