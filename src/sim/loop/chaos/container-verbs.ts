/** The chaos commands that act on containers, tasks and services. */
import type { Workload, WorkloadDelay } from '../../../api/index.ts';
import { deepFreeze } from '../../../lib/base/index.ts';
import type { Change } from './changes.ts';
import { listNodes } from './targets.ts';
import { areNodes, conditionChanges, endWith, haltOf, hasPower, refuseUnfit } from './verb.ts';
import type { ClusterView, Outcome, Verb } from './verb.ts';
import { ChaosError, formatDelay, isValue, positiveDelay, type Words } from './words.ts';
import {
  ambiguous,
  containerLabel,
  containersIn,
  listSome,
  resolveWorkload,
  shortNames,
} from './workloads.ts';
import { workloadLabel, type Found, type Meaning } from './workloads.ts';

const NAMES = `NAME is a container, a task such as "web.1", or a service, which means all its running
tasks. The prefix of a stack or a Compose project is optional.`;

/** The things that a command names, and the nodes after its "on". */
interface Choice {
  readonly names: readonly string[];
  readonly nodes: readonly string[] | undefined;
}

function takeNames(words: Words): string[] {
  const list = words.take('container, task or service name');
  const names = list.split(',').filter(Boolean);
  if (names.length === 0 || !names.every((name) => /^[\w.-]+$/.test(name)))
    throw new ChaosError(`"${list}" is not a valid container name or ID`);
  return names;
}

/** Parses the nodes after "on". Of a group such as "all", only those that run count. */
const takeNodes = (words: Words, cluster: ClusterView) =>
  words.group((node) => !haltOf(cluster.node(node)));

function resolve({ names, nodes }: Choice, cluster: ClusterView): Meaning[] {
  if (nodes) refuseUnfit(nodes, (node) => (hasPower(cluster.node(node)) ? undefined : 'down'));
  return names.flatMap((name) => {
    const isNode = name === 'leader' || cluster.names.includes(name);
    if (isNode && !cluster.isWorkload(name))
      throw new ChaosError(
        `${name} is a node; use "chaos crash ${name}" or "chaos freeze ${name}"`,
        1,
      );
    try {
      return resolveWorkload(name, cluster, nodes);
    } catch (error) {
      const down = cluster.names.filter((node) => cluster.node(node).power === 'off');
      if (!(error instanceof ChaosError) || nodes || down.length === 0) throw error;
      throw new ChaosError(`${error.message}\n${areNodes(down)} down`, error.exitCode);
    }
  });
}

/** Parses "NAME... [on NODE] [off]". The word "on" is optional too. */
function takeChoice(words: Words, cluster: ClusterView, mayEnd: boolean) {
  const names = takeNames(words);
  const isAtName = () => ![undefined, 'on', '@', 'off'].includes(words.peek());
  while (isAtName() && !words.isAtNodes() && !/^node\d+$/.test(words.peek()!))
    names.push(...takeNames(words));
  let isOff = mayEnd && words.skip('off');
  const nodes = words.skip('on', '@') || isAtName() ? takeNodes(words, cluster) : undefined;
  isOff ||= mayEnd && words.skip('off');
  words.end();
  return { names, nodes, isOff };
}

const containersOf = (meanings: readonly Meaning[]) => {
  const all = meanings.flatMap(({ containers }) => containers);
  return [...new Map(all.map((found) => [`${found.node} ${found.summary.Id}`, found])).values()];
};

/** The containers to hit: a frozen node can't act on a signal, so its containers are left out. */
function targetsOf(choice: Choice, cluster: ClusterView) {
  const meanings = resolve(choice, cluster);
  const isAwake = ({ node }: Found) => !cluster.node(node).frozen;
  for (const { workload, containers } of choice.nodes ? [] : meanings) {
    // A node that is cut off keeps running a task that Swarm has replaced.
    const twins = containers.filter(isAwake);
    if (workload.kind === 'task' && twins.some(({ node }) => node !== twins[0]!.node))
      throw ambiguous(workload.name, twins.map(containerLabel));
  }
  const all = containersOf(meanings);
  const containers = all.filter(isAwake);
  const skipped = all.filter((found) => !isAwake(found));
  const frozen = [...new Set(skipped.map(({ node }) => node))];
  if (containers.length === 0 || choice.nodes) refuseUnfit(frozen, () => 'frozen');
  const note = `skipped ${labelOf(skipped)}, because ${areNodes(frozen)} frozen`;
  return { containers, note: skipped.length > 0 ? note : undefined };
}

const labelOf = (containers: readonly Found[]) => listSome(containers.map(containerLabel).sort());

const changesOf = (
  containers: readonly Found[],
  action: (Change & { kind: 'container' })['action'],
): Change[] =>
  containers.map(({ node, summary: { Id: id }, names: { container: name } }) => {
    return { kind: 'container', node, action, id, name };
  });

const choiceArguments = ({ names, nodes }: Choice) =>
  names.join() + (nodes ? ` on ${listNodes(nodes)}` : '');

const killVerb = (verb: 'kill' | 'oom', summary: string, how: string): Verb => ({
  usage: `${verb} NAME [on NODE]`,
  summary,
  details: NAMES,
  run(words, cluster) {
    const { containers, note } = targetsOf(takeChoice(words, cluster, false), cluster);
    const hasTasks = containers.some(({ names }) => names.task);
    return {
      changes: changesOf(containers, verb),
      text: `killed ${labelOf(containers)}${how}`,
      advice: hasTasks
        ? 'Swarm replaces tasks as their restart policy allows'
        : `start ${containers.length > 1 ? 'them' : 'it'} again with "chaos undo"`,
      isFinal: hasTasks ? 'Swarm replaces a task instead of starting it again' : undefined,
      note,
      containers,
    };
  },
});

export const kill = killVerb('kill', 'kill a container, a task or all tasks of a service', '');
export const oom = killVerb(
  'oom',
  'kill a container as if it had run out of memory',
  ' for lack of memory',
);

function resume(choice: Choice, cluster: ClusterView): Outcome {
  const isHung = ({ node, names }: Found) =>
    cluster.node(node).hung?.includes(names.container) && (choice.nodes?.includes(node) ?? true);
  const hung = containersIn(cluster).filter(isHung);
  // `mend` gives the full name of every hung container, which are too many to resolve one by one.
  const fullNames = new Set(hung.map(({ names }) => names.container));
  const others = choice.names.filter((name) => !fullNames.has(name));
  const resolved = containersOf(resolve({ ...choice, names: others }, cluster));
  const ids = new Set(resolved.map(({ summary }) => summary.Id));
  const given = new Set(choice.names);
  const containers = hung.filter(
    ({ summary, names }) => ids.has(summary.Id) || given.has(names.container),
  );
  return {
    changes: changesOf(containers, 'resume'),
    text: `resumed ${labelOf(containers)}`,
    intact: `${choiceArguments(choice)} is not hung`,
    containers,
  };
}

export const hang: Verb = {
  usage: 'hang NAME [on NODE] [off]',
  summary: 'make a running container stop responding, like SIGSTOP',
  details: NAMES,
  run(words, cluster) {
    const choice = takeChoice(words, cluster, true);
    if (choice.isOff) return resume(choice, cluster);
    const { containers, note } = targetsOf(choice, cluster);
    return {
      changes: changesOf(containers, 'hang'),
      text: `suspended ${labelOf(containers)}`,
      advice: endWith(`hang ${choiceArguments(choice)} off`),
      note,
      containers,
    };
  },
};

const isSame = (a: Workload, b: Workload) =>
  a.kind === b.kind && workloadLabel(a) === workloadLabel(b);

/** The delays that a name means. Their containers may be gone by now. */
function delaysNamed(name: string, nodes: Choice['nodes'], cluster: ClusterView): WorkloadDelay[] {
  const isEverywhere = !nodes || nodes.length === cluster.names.length;
  const near = cluster.shared.delays.filter(
    ({ workload }) => isEverywhere || workload.nodes?.some((node) => nodes.includes(node)),
  );
  const exact = near.filter(({ workload }) => workload.name === name);
  const everywhere = exact.filter(({ workload }) => !workload.nodes);
  if (exact.length > 0) return everywhere.length > 0 ? everywhere : exact;
  const short = near.filter(({ aliases }) => aliases.includes(name));
  const fullNames = new Set(short.map(({ workload }) => workload.name));
  if (fullNames.size > 1) throw ambiguous(name, [...fullNames]);
  if (short.length > 0) return short;
  const meanings = resolve({ names: [name], nodes }, cluster);
  return near.filter(({ workload }) => meanings.some((each) => isSame(each.workload, workload)));
}

const withDelays = (delays: WorkloadDelay[], { names }: ClusterView) =>
  conditionChanges(names, { delays: deepFreeze(delays) });

function endDelays(choice: Choice, cluster: ClusterView): Outcome {
  const ended = choice.names.flatMap((name) => delaysNamed(name, choice.nodes, cluster));
  const left = cluster.shared.delays.filter((each) => !ended.includes(each));
  return {
    changes: withDelays(left, cluster),
    text: `ended the delay of ${listSome(ended.map(({ workload }) => workloadLabel(workload)))}`,
    intact: `${choiceArguments(choice)} has no delay of its own`,
    containers: [],
  };
}

/** Parses "NAME TIME [JITTER]" or "NAME off", with "on NODE" before or after the time. */
function takeDelay(words: Words, cluster: ClusterView) {
  const names = takeNames(words);
  let nodes = words.skip('on', '@') ? words.group() : undefined;
  if (!isValue(words.peek())) {
    resolve({ names, nodes }, cluster);
    throw new ChaosError(
      `links join nodes only; "chaos delay ${names.join()} TIME" delays all that it sends`,
      1,
    );
  }
  const delayUs = words.skip('off') ? 0 : words.value('duration', '300ms', positiveDelay);
  const hasJitter = delayUs > 0 && ![undefined, 'on', '@'].includes(words.peek());
  const jitterUs = hasJitter ? words.value('duration', '50ms', positiveDelay) : 0;
  if (!nodes && words.skip('on', '@')) nodes = words.group();
  words.end();
  const isEverywhere = nodes?.length === cluster.names.length;
  return { names, nodes, isEverywhere, delayUs, jitterUs };
}

export const delayWorkload: Verb['run'] = (words, cluster) => {
  const { delayUs, jitterUs, isEverywhere, ...choice } = takeDelay(words, cluster);
  const { names } = choice;
  if (delayUs === 0) return endDelays(choice, cluster);
  const running = choice.nodes?.filter((node) => hasPower(cluster.node(node)));
  const meanings = resolve({ names, nodes: running?.length ? running : choice.nodes }, cluster);
  cluster.require('delay SERVICE');
  const containers = containersOf(meanings);
  const borrower = containers.find(({ summary }) =>
    /^(host|none|container:.*)$/.test(summary.HostConfig.NetworkMode),
  );
  if (borrower)
    throw new ChaosError(`${containerLabel(borrower)} has no network interface of its own`, 1);
  const added = meanings.flatMap(({ workload, containers: own }) => {
    const isNarrowed = choice.nodes && !isEverywhere && !workload.nodes;
    const places = isNarrowed
      ? choice.nodes!.map((node) => ({ ...workload, nodes: [node] }))
      : [workload];
    const aliases = shortNames(workload, own[0]!);
    return places.map((place) => ({ workload: place, aliases, delayUs, jitterUs }));
  });
  const { delays } = cluster.shared;
  const sameAs = (one: WorkloadDelay) => (other: WorkloadDelay) =>
    isSame(one.workload, other.workload);
  const updated = delays.map((old) => added.find(sameAs(old)) ?? old);
  const fresh = added.filter(
    (one, i) => !delays.some(sameAs(one)) && added.findIndex(sameAs(one)) === i,
  );
  const label = listSome(added.map(({ workload }) => workloadLabel(workload)));
  return {
    changes: withDelays([...updated, ...fresh], cluster),
    text: `delay of ${formatDelay(delayUs)} on what ${label} ${added.length > 1 ? 'send' : 'sends'}`,
    advice: endWith(`delay ${choiceArguments(choice)} off`),
    containers,
  };
};
