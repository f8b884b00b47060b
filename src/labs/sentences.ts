/**
 * The sentences that lab checks can state about the cluster. To add a kind of sentence, add one entry to
 * `SENTENCES`; its example goes in docs/labs.md.
 */
import { sumOfCounts, type ImageSummary, type Node, type Service, type Task } from '../api';
import { clusterOf, type CheckResult, type LabView } from './view';

export type Evaluate = (words: readonly string[], view: LabView) => CheckResult;

export const yes = (done: boolean): CheckResult => ({ done, progress: '', begun: done });
export const count = (have: number, want: number): CheckResult => ({
  done: have === want,
  progress: have === want ? '' : have > want ? `${have} now` : `${have} of ${want} so far`,
  begun: have > 0 && want > 0,
});

const atLeast = (have: number, want: number) => (have >= want ? yes(true) : count(have, want));

/** When a check expects no containers, the remaining ones are listed by name if there are at most this many. */
const NAMED = 4;

/** Powered-on nodes that consider themselves the leader. */
function leaders(view: LabView): readonly string[] {
  const on = Object.entries(view.screens).filter(([, screen]) => screen.power === 'on');
  return on.flatMap(([name, screen]) => (screen.raft?.role === 'leader' ? [name] : []));
}

export function nodeNamed(view: LabView, name: string): Node | undefined {
  const nodes = (clusterOf(view)?.nodes ?? []).filter((n) => n.Description.Hostname === name);
  // A node that left and rejoined has two records; use the live one.
  return nodes.find((n) => n.Status.State === 'ready') ?? nodes[nodes.length - 1];
}

export function serviceNamed(view: LabView, name: string): Service | undefined {
  return clusterOf(view)?.services.find((s) => s.Spec.Name === name);
}

export function tasksOf(view: LabView, name: string): readonly Task[] {
  const id = serviceNamed(view, name)?.ID;
  return (clusterOf(view)?.tasks ?? []).filter((t) => id !== undefined && t.ServiceID === id);
}

/** Tasks that are running and whose desired state is running. */
function running(view: LabView, name: string): readonly Task[] {
  return tasksOf(view, name).filter(
    (t) => t.DesiredState === 'running' && t.Status.State === 'running',
  );
}

/** The image name as a user writes it, without the pinned digest. */
function imageOf(task: Task): string {
  return (task.Spec.ContainerSpec?.Image ?? '').replace(/@sha256:.*$/, '');
}

function namesPrinted(view: LabView, node: string): number {
  const lines = new Set((view.printed[node] ?? '').split(/\r?\n/).map((line) => line.trim()));
  return Object.keys(view.screens).filter((name) => lines.has(name)).length;
}

function nodeIdsOf(view: LabView, names: readonly string[]): ReadonlySet<string> {
  return new Set(names.flatMap((name) => nodeNamed(view, name)?.ID ?? []));
}

function imageNamed(view: LabView, node: string, name: string): ImageSummary | undefined {
  const tag = /:[^/]*$/.test(name) ? name : `${name}:latest`;
  return view.screens[node]?.images.find((image) => image.RepoTags?.includes(tag));
}

const AVAILABILITY: Readonly<Record<string, string>> = {
  active: 'active',
  paused: 'pause',
  drained: 'drain',
};

/**
 * The supported check sentences. Each has an example, a regular expression, and a function that receives the
 * captured groups and evaluates the check.
 */
export const SENTENCES: readonly (readonly [string, RegExp, Evaluate])[] = [
  [
    'the swarm has 3 nodes',
    /^the swarm has (\d+) nodes?$/,
    ([n], view) => count(clusterOf(view)?.nodes.length ?? 0, Number(n)),
  ],
  [
    'the swarm has 3 ready nodes',
    /^the swarm has (\d+) ready nodes?$/,
    ([n], view) => {
      const ready = clusterOf(view)?.nodes.filter((x) => x.Status.State === 'ready') ?? [];
      return count(ready.length, Number(n));
    },
  ],
  [
    'the swarm has 3 managers',
    /^the swarm has (\d+) managers?$/,
    ([n], view) => {
      const managers = clusterOf(view)?.nodes.filter((x) => x.Spec.Role === 'manager') ?? [];
      return count(managers.length, Number(n));
    },
  ],
  [
    'node1 is the leader',
    /^(\w+) is the leader$/,
    ([name], view) => yes(view.screens[name!]?.raft?.role === 'leader'),
  ],
  [
    'a manager other than node1 leads',
    /^a manager other than (\w+) leads$/,
    ([name], view) => yes(leaders(view).some((leader) => leader !== name)),
  ],
  [
    'no manager leads',
    /^no manager leads$/,
    (_, view) => yes(leaders(view).length === 0 && clusterOf(view) !== undefined),
  ],
  [
    'node2 is a worker',
    /^(\w+) is a (manager|worker)$/,
    ([name, role], view) => yes(nodeNamed(view, name!)?.Spec.Role === role),
  ],
  [
    'node3 is down',
    /^(\w+) is (down|ready|unknown)$/,
    ([name, state], view) => yes(nodeNamed(view, name!)?.Status.State === state),
  ],
  [
    'node3 has Docker 28',
    /^(\w+) has Docker (\d+(?:\.\d+)*)$/,
    ([name, version], view) => {
      const engine = nodeNamed(view, name!)?.Description.Engine.EngineVersion ?? '';
      return yes(`${engine}.`.startsWith(`${version}.`));
    },
  ],
  [
    'service web has 5 running tasks',
    /^service (\S+) has (\d+) running tasks?$/,
    ([name, n], view) => count(running(view, name!).length, Number(n)),
  ],
  [
    'service web has 5 running tasks on node2 and node3',
    /^service (\S+) has (\d+) running tasks? on ((?:\w+, )*\w+(?: and \w+)?)$/,
    ([name, n, list], view) => {
      const ids = nodeIdsOf(view, list!.split(/, | and /));
      return count(running(view, name!).filter((t) => ids.has(t.NodeID ?? '')).length, Number(n));
    },
  ],
  [
    'service web has 2 tasks that were shut down',
    /^service (\S+) has (\d+) tasks? that (?:was|were) shut down$/,
    ([name, n], view) => {
      const old = tasksOf(view, name!).filter((t) => t.Status.State === 'shutdown').length;
      return old >= Number(n) ? yes(true) : count(old, Number(n));
    },
  ],
  [
    'service web publishes port 80',
    /^service (\S+) publishes port (\d+)$/,
    ([name, port], view) => {
      const ports = serviceNamed(view, name!)?.Endpoint.Ports ?? [];
      return yes(ports.some((p) => p.PublishedPort === Number(port)));
    },
  ],
  [
    'service web exists',
    /^service (\S+) (exists|is gone)$/,
    ([name, how], view) => {
      const there = serviceNamed(view, name!) !== undefined;
      return yes(clusterOf(view) !== undefined && there === (how === 'exists'));
    },
  ],
  [
    'every running task of web uses nginx:1.13',
    /^every running task of (\S+) uses (\S+)$/,
    ([name, image], view) => {
      const tasks = running(view, name!);
      const right = tasks.filter((t) => imageOf(t) === image).length;
      const want = serviceNamed(view, name!)?.Spec.Mode.Replicated?.Replicas ?? tasks.length;
      return count(right, Math.max(want, 1));
    },
  ],
  [
    'no running task of web is wanted on node2',
    /^no running task of (\S+) is wanted on (\w+)$/,
    ([name, node], view) => {
      const id = nodeNamed(view, node!)?.ID;
      const tasks = tasksOf(view, name!);
      const wanted = tasks.filter((t) => t.NodeID === id && t.DesiredState === 'running');
      return yes(id !== undefined && tasks.length > 0 && wanted.length === 0);
    },
  ],
  [
    'image app:1 exists on node1',
    /^image (\S+) exists on (\w+)$/,
    ([name, node], view) => yes(imageNamed(view, node!, name!) !== undefined),
  ],
  [
    'image localhost:5000/app:1 has been pushed from node1',
    /^image (\S+) has been pushed from (\w+)$/,
    ([name, node], view) => {
      const repository = name!.replace(/:[^/]*$/, '');
      const digests = imageNamed(view, node!, name!)?.RepoDigests ?? [];
      return yes(digests.some((digest) => digest.startsWith(`${repository}@`)));
    },
  ],
  [
    'node1 runs 2 containers of redis',
    /^(\w+) (?:runs|has) (no|\d+) (running |stopped )?containers?(?: of (\S+))?$/,
    ([node, n, state, image], view) => {
      const all = view.screens[node!]?.containers ?? [];
      const wanted = all.filter(
        (c) =>
          (image === undefined || c.Image === image) &&
          (state === undefined || (c.State === 'running') === (state === 'running ')),
      );
      const result = count(wanted.length, n === 'no' ? 0 : Number(n));
      if (n !== 'no' || result.done || wanted.length > NAMED) return result;
      const names = wanted.map(({ Names }) => Names[0]!.slice(1));
      return { ...result, progress: `still ${names.join(', ')}` };
    },
  ],
  // A Docker Compose project, identified by its containers' labels. `compose run` containers don't count
  // toward its services.
  [
    'project shop runs 3 containers of web',
    /^project (\S+) (?:runs|has) (no|\d+) containers?(?: of (\S+))?$/,
    ([project, n, service], view) => {
      const all = Object.values(view.screens).flatMap((screen) => screen.containers);
      const wanted = all.filter(
        ({ Labels, State }) =>
          Labels['com.docker.compose.project'] === project &&
          (service === undefined || Labels['com.docker.compose.service'] === service) &&
          (n === 'no' || (State === 'running' && Labels['com.docker.compose.oneoff'] === 'False')),
      );
      return count(wanted.length, n === 'no' ? 0 : Number(n));
    },
  ],
  // This check accepts alternatives, because output can differ between Docker versions: `node1 printed "Using
  // cache" or "CACHED"`.
  [
    'node1 printed "Welcome to nginx!" or "welcome"',
    /^(\w+) printed "(.+)"$/,
    ([node, texts], view) =>
      yes(texts!.split('" or "').some((text) => view.printed[node!]?.includes(text))),
  ],
  [
    'node1 printed the names of 2 nodes',
    /^(\w+) printed the names? of (\d+) nodes?$/,
    ([node, n], view) => {
      const have = namesPrinted(view, node!);
      return have >= Number(n) ? yes(true) : count(have, Number(n));
    },
  ],
  [
    'node2 is drained',
    /^(\w+) is (active|paused|drained)$/,
    ([name, how], view) => yes(nodeNamed(view, name!)?.Spec.Availability === AVAILABILITY[how!]),
  ],
  [
    'node2 has the label zone=a',
    /^(\w+) has the label ([^\s=]+)=(\S*)$/,
    ([name, key, value], view) => yes(nodeNamed(view, name!)?.Spec.Labels[key!] === value),
  ],
  [
    'node2 is switched off',
    /^(\w+) is switched (on|off)$/,
    ([name, power], view) => yes(view.screens[name!]?.power === power),
  ],
  [
    'container web is running on node1',
    /^container (\S+) is (running|paused|exited|created|healthy|unhealthy|gone) (?:on|from) (\w+)$/,
    ([name, how, node], view) => {
      const all = view.screens[node!]?.containers;
      const own = all?.find(({ Names }) => Names.includes(`/${name}`));
      if (how === 'gone') return yes(all !== undefined && !own);
      const result = yes(own?.State === how || (own?.Status.includes(`(${how})`) ?? false));
      // Even a container that exits immediately runs for a few milliseconds, so require the check to pass
      // twice in a row.
      if (how === 'running' && result.done) return { ...result, isUnsure: true };
      return own?.State === 'exited' && !result.done
        ? { ...result, progress: 'it has exited' }
        : result;
    },
  ],
  [
    'container web publishes port 8080 on node1',
    /^container (\S+) publishes port (\d+) on (\w+)$/,
    ([name, port, node], view) => {
      const own = view.screens[node!]?.containers.find(({ Names }) => Names.includes(`/${name}`));
      return yes(own?.Ports.some((each) => each.PublicPort === Number(port)) ?? false);
    },
  ],
  [
    'container web is in network front on node1',
    /^container (\S+) is in network (\S+) on (\w+)$/,
    ([name, network, node], view) => {
      const own = view.screens[node!]?.containers.find(({ Names }) => Names.includes(`/${name}`));
      return yes(Object.hasOwn(own?.NetworkSettings.Networks ?? {}, network!));
    },
  ],
  [
    'network front exists on node1',
    /^network (\S+) exists on (\w+)$/,
    ([name, node], view) =>
      yes(view.screens[node!]?.networks.some((network) => network.Name === name) ?? false),
  ],
  [
    'secret password exists',
    /^(secret|config) (\S+) exists$/,
    ([kind, name], view) => {
      const cluster = clusterOf(view);
      const all = kind === 'secret' ? cluster?.secrets : cluster?.configs;
      return yes(all?.some(({ Spec }) => Spec.Name === name) ?? false);
    },
  ],
  [
    'traffic is flowing to port 80',
    /^traffic is flowing to port (\d+)$/,
    ([port], { requests }) => yes(requests?.port === Number(port) && requests.rate > 0),
  ],
  [
    'at least 50 requests were answered by nginx:1.25',
    /^at least (\d+) requests? (?:was|were) answered(?: by (\S+?))?( and none failed)?$/,
    ([n, image, none], { requests }) => {
      const failed = sumOfCounts(requests?.failed);
      if (none && failed > 0) return { done: false, progress: `${failed} failed`, begun: true };
      const answered = Object.entries(requests?.answered ?? {}).filter(
        ([name]) => image === undefined || name === image || name === `${image}:latest`,
      );
      return atLeast(sumOfCounts(Object.fromEntries(answered)), Number(n));
    },
  ],
  [
    'at least 5 requests failed',
    /^at least (\d+) requests? failed$/,
    ([n], { requests }) => atLeast(sumOfCounts(requests?.failed), Number(n)),
  ],
];
