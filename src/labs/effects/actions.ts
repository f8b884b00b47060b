/**
 * The actions in a command's trace: the objects that it read or tried to change, the destinations of its requests,
 * and its faults. They are the same for every spelling of the command.
 * Untranslated: the strings are commands.
 */
import { isDockerQuery, plainImage } from '../../api/index.ts';
import { failureOf, flagValues, isFromRealShell } from '../../model/commands/facts.ts';
import type { CommandFacts, CommandFault, DockerCall } from '../../model/commands/facts.ts';
import { clusterOf, type LabView } from '../../sim/conditions/view.ts';
import { pathFrom } from './files.ts';
import { directoryIn } from './line-syntax.ts';
import { asRestart, baseName, familyOf, inCommonForm, isSwarmWide } from '../commands/synonyms.ts';
import { onlyLooks, portsIn, verbOf } from '../commands/synonyms.ts';

export interface Action {
  /** A `docker` or `chaos` command, a family of programs, or "request". */
  readonly verb: string;
  /** Its objects and settings, and its place where that matters: "on node1", "in web". */
  readonly terms: readonly string[];
  /** The status of the engine's error, or "failed". */
  readonly failure?: string | undefined;
  readonly isChange?: true | undefined;
}

export interface TracedAction extends Action {
  readonly source: 'docker' | 'fault' | 'request' | 'program';
  readonly at: number;
}

/** Flags that only change how a command prints or waits. */
export const MANNER =
  /^(detach|quiet|force|format|filter|no-trunc|pretty|tail|follow|timestamps|interactive|tty|rm|no-stream|progress|type|password|password-stdin|time|timeout|wait)$/;
/** The commands in which one of those flags does change the effect. */
const DECISIVE = ['container run detach', 'compose up detach', 'service update force'];
/** The commands that may ask "Are you sure?" before they remove objects. */
const ASKING = /^((system|container|image|volume|network) prune|(compose|network) rm)$/;
/** Programs that only start others, or print what they are given. */
const CARRIERS = /^(docker|sudo|ssh|xargs|watch|time|timeout|sleep|echo|printf|true|clear|seq)$/;

/** The name of the object that a word refers to. The containers of a service are interchangeable. */
export function nameOf(word: string, node: string, view: LabView): string {
  const isId = (id: string) => word.length > 2 && id.replace('sha256:', '').startsWith(word);
  const { containers = [], images = [] } = view.screens[node] ?? {};
  const { services = [], nodes = [], tasks = [] } = clusterOf(view) ?? {};
  // A task remembers its container after that is removed.
  const task = tasks.find(({ Status }) => isId(Status.ContainerStatus?.ContainerID ?? ''));
  const { Labels, Names } =
    containers.find((each) => each.Names.includes(`/${word}`) || isId(each.Id)) ?? {};
  return plainImage(
    Labels?.['com.docker.swarm.service.name'] ??
      Labels?.['com.docker.compose.service'] ??
      Names?.[0]!.slice(1) ??
      images.find(({ Id }) => isId(Id))?.RepoTags?.[0] ??
      services.find(({ ID }) => isId(ID) || ID === task?.ServiceID)?.Spec.Name ??
      nodes.find(({ ID }) => isId(ID))?.Description.Hostname ??
      word.replace(/\.\w+\.\w{25}$/, ''),
  );
}

/** The arguments that name what a program works on. Those of a viewer of text end with its file. */
function operandsOf([program = '', ...args]: readonly string[]): string[] {
  const family = familyOf(program);
  const operands = args.filter((arg) => !/^(-|\+|\d+$)/.test(arg)).map(baseName);
  if (/^(ps|netstat|ip|env)$/.test(family)) return [];
  return /^(cat|nslookup)$/.test(family) ? operands.slice(-1) : operands;
}

/** A client expects some errors, such as the one before a pull, and then goes on. */
function failureIn({ apiErrors, writes }: CommandFacts, since: number): string {
  const error = apiErrors.findLast(({ at }) => at >= since);
  return error && !writes.some(({ at }) => at > error.at)
    ? String(Math.min(error.status, 500))
    : 'failed';
}

function objectsOf(call: DockerCall, facts: CommandFacts, view: LabView): string[] {
  const { command, args, node } = call;
  if (command.endsWith(' ls')) return [];
  if (verbOf(command) === 'image build') {
    const { text = '', directory } = facts.lines.at(-1) ?? {};
    // After a success, the tag says enough.
    return call.status === 0
      ? []
      : [pathFrom(directoryIn(text, directory, 'docker'), args[0] ?? '')];
  }
  if (command !== 'container run') return args.map((arg) => nameOf(arg, node, view));
  const [image = '', ...rest] = args;
  const argv = [...flagValues(call, 'entrypoint').filter(Boolean), ...rest];
  const program = argv.length > 0 ? [`--program=${familyOf(argv[0]!)}`, ...operandsOf(argv)] : [];
  return [plainImage(image), ...program];
}

/** After the answer "no", a command exits with 0, although it has asked the engine for nothing. */
const wasDeclined = (call: DockerCall, facts: CommandFacts) =>
  ASKING.test(call.command) &&
  call.status === 0 &&
  flagValues(call, 'force').length === 0 &&
  !facts.writes.some(({ at }) => at >= call.at);

function dockerAction(typed: DockerCall, facts: CommandFacts, view: LabView): TracedAction[] {
  const call = inCommonForm(typed);
  const { command, flags, status, node, at } = call;
  const has = (flag: string) => flagValues(call, flag).length > 0;
  const isStream = (has('follow') || / (stats|events)$/.test(command)) && call.error === '';
  // A real shell reports only the end of a line's last command.
  const ending = status ?? facts.status;
  if (call.usage || (ending === undefined && !isStream) || wasDeclined(call, facts)) return [];
  const failure = isStream || ending === 0 ? undefined : failureIn(facts, at);
  const settings = flags
    .filter(([name]) => !MANNER.test(name) || DECISIVE.includes(`${command} ${name}`))
    .map(([name, value]) => `--${name}=${name === 'tag' ? plainImage(value) : value}`);
  const terms = [...objectsOf(call, facts, view), ...settings];
  const isAnywhere = isSwarmWide(call) || verbOf(command) === 'inspect';
  if (failure || !isAnywhere) terms.push(`${call.isRemote ? 'from' : 'on'} ${node}`);
  const isPassing = has('rm') && !has('volume') && !has('detach');
  const isChange = !(failure || isPassing || isDockerQuery(command)) || undefined;
  return [{ source: 'docker', at, verb: verbOf(command), terms, failure, isChange }];
}

function faultActions({ verb, args, nodes, at }: CommandFault, view: LabView): TracedAction[] {
  const action = (terms: readonly string[], as = verb) =>
    ({ source: 'fault', at, verb: `chaos ${as}`, terms, isChange: true }) as const;
  if (/^(crash|start|freeze|thaw)$/.test(verb))
    return (nodes.length > 0 ? nodes : args).map((node) => action([node]));
  if (verb === 'mend' || verb === 'undo') return [action([], 'heal')];
  if (!/^(partition|isolate)$/.test(verb) || nodes.length === 0) return [action(args)];
  const named = args.join(' ').split(/[/|]/);
  const rest = Object.keys(view.screens).filter((node) => !nodes.includes(node));
  // `nodes` also has the node that the word "leader" meant.
  const leader = nodes.filter((node) => !args.join().split(/\W/).includes(node));
  const membersOf = (group: string) => [
    ...(group.match(/node\d+/g) ?? []),
    ...(/\bleader\b/.test(group) ? leader : []),
  ];
  const groups = [...named.map(membersOf), rest];
  return [action(groups.map((group) => group.toSorted().join()).filter(Boolean), 'partition')];
}

function requestActions(facts: CommandFacts, view: LabView): TracedAction[] {
  const action = (at: number, to: string, failure: string | undefined) =>
    ({ source: 'request', at, verb: 'request', terms: [to], failure }) as const;
  if (isFromRealShell(facts) && facts.status !== undefined)
    return facts.programs
      .flatMap(portsIn)
      .map((port) => action(facts.at, `${facts.node}:${port}`, failureOf(facts) && 'failed'));
  return facts.requests.flatMap(({ at, node, to, port, isAnswered, httpError }) => {
    if (!isAnswered && facts.status === undefined) return [];
    const owner = Object.values(view.screens).find(({ address }) => address === to)?.name;
    const host = /^(127\.|0\.0\.0\.0|::1?$)/.test(to) ? node : (owner ?? to);
    const failure = isAnswered ? undefined : String(httpError?.status ?? 'failed');
    return action(at, `${host}:${port}`, failure);
  });
}

const isExec = ({ command }: DockerCall) => verbOf(command) === 'container exec';

function programActions(facts: CommandFacts, exec: DockerCall | undefined, view: LabView) {
  const { at, node, programs, notFound, docker, status } = facts;
  // The programs of a new container belong to its `docker run`.
  if (status === undefined || docker.some(({ command }) => command.endsWith(' run'))) return [];
  const places = [`on ${node}`, `in ${exec ? nameOf(exec.args[0] ?? '', exec.node, view) : '/'}`];
  const failure = failureOf(facts) && failureIn(facts, at);
  const asked = docker.filter(isExec).map(({ args }) => args.slice(1));
  return [...asked, ...programs, ...notFound].flatMap((argv): TracedAction | [] => {
    const isScript = familyOf(argv[0] ?? '') === 'sh';
    const words = isScript ? argv.slice(1) : argv;
    const verb = familyOf(words[0] ?? '-');
    if (CARRIERS.test(verb) || verb.startsWith('-')) return [];
    return {
      source: 'program',
      at,
      verb,
      terms: [...operandsOf(words), ...(verb === 'chaos' ? [] : places)],
      // Resolvers disagree on the exit status of the same answer.
      failure: verb === 'nslookup' && failure === 'failed' ? undefined : failure,
      isChange: !(failure || onlyLooks(words) || verb === 'chaos') || undefined,
    };
  });
}

/** `all` has the command that opened this one's shell, if there is one. */
export function actionsOf(facts: CommandFacts, all: readonly CommandFacts[], view: LabView) {
  const outer = all.find(({ id }) => id === facts.within);
  const exec = facts.docker.find(isExec) ?? outer?.docker.find(isExec);
  const isInside = exec ?? facts.docker.find(({ command }) => command.endsWith(' run'));
  // A container's own localhost isn't the host's.
  const ownRequests = facts.requests.filter(({ program }) =>
    facts.programs.some(([name]) => name === program && !isInside?.args.join(' ').includes(name)),
  );
  const requester = isInside ? { ...facts, requests: outer ? [] : ownRequests } : facts;
  return [
    ...facts.faults.flatMap((fault) => faultActions(fault, view)),
    ...facts.docker
      .flatMap((call) => (isExec(call) ? [] : [call, ...asRestart(call, facts)]))
      .flatMap((call) => dockerAction(call, facts, view)),
    ...requestActions(requester, view),
    ...programActions(facts, exec, view),
  ];
}

/** Whether an action does what another does. A query may ask for more, but a change may not set more. */
export function covers(given: Action, wanted: Action): boolean {
  const extra = given.terms.filter((term) => !wanted.terms.includes(term));
  const isQuery = isDockerQuery(wanted.verb);
  // A program that refuses a value such as `1s` fails too, but for another reason.
  if (given.failure && extra.some((term) => /^[\d.]+[a-z]{1,3}$/.test(term))) return false;
  return (
    given.verb === wanted.verb &&
    given.failure === wanted.failure &&
    wanted.terms.every((term) => given.terms.includes(term)) &&
    (isQuery || !extra.some((term) => /^--(?!name=)/.test(term)))
  );
}

/** The writes that were refused because of their object's state, as `ACTION NAME`. */
export const refusalsIn = ({ apiErrors }: CommandFacts, view: LabView): string[] =>
  apiErrors.flatMap(({ status, action, name, node }) =>
    status === 409 ? `${action} ${nameOf(name, node, view)}` : [],
  );
