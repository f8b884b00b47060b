/**
 * The sentences that lab checks can state about the cluster. To add a kind of sentence, add one entry to
 * `SENTENCES`; its example goes in docs/reference/check-sentences.md.
 */
import {
  plainImage,
  sumOfCounts,
  withoutDigest,
  type ImageSummary,
  type Node,
  type Service,
  type Task,
} from '../../api/index.ts';
import type { Absent, Reason } from './reason.ts';
import { clusterOf, type CheckResult, type LabView } from './view.ts';

export type Evaluate = (words: readonly string[], view: LabView) => CheckResult;

export const yes = (done: boolean): CheckResult => ({ done, begun: done });
/** Returns a check result that passes if `done` is true, and otherwise has this reason. */
export const unless = (done: boolean, reason: Reason): CheckResult =>
  done ? yes(true) : { done, reason, begun: false };
export const count = (have: number, want: number): CheckResult => ({
  done: have === want,
  ...(have !== want && { reason: { kind: have > want ? 'too-many' : 'too-few', have, want } }),
  // A count that has to fall is too high from the start, which is no progress.
  begun: have > 0 && have <= want,
});

const atLeast = (have: number, want: number) => (have >= want ? yes(true) : count(have, want));

/** When a check expects no containers, the remaining ones are listed by name if there are at most this many. */
const NAMED = 4;

/** Powered-on nodes that consider themselves the leader. */
function leaders(view: LabView): readonly string[] {
  const on = Object.entries(view.screens).filter(([, screen]) => screen.power === 'on');
  return on.flatMap(([name, screen]) => (screen.raft?.role === 'leader' ? [name] : []));
}

export function whoLeads(view: LabView): Reason {
  if (!clusterOf(view)) return { kind: 'no-swarm' };
  const [name] = leaders(view);
  return name === undefined ? { kind: 'no-leader' } : { kind: 'leader', name };
}

export function nodeNamed(view: LabView, name: string): Node | undefined {
  const nodes = (clusterOf(view)?.nodes ?? []).filter((n) => n.Description.Hostname === name);
  // A node that left and rejoined the swarm is listed twice. Prefer the entry that is Ready.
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
function imageOf(task: Pick<Task, 'Spec'>): string {
  return withoutDigest(task.Spec.ContainerSpec?.Image);
}

function namesPrinted(view: LabView, node: string): number {
  const lines = new Set((view.printed[node] ?? '').split(/\r?\n/).map((line) => line.trim()));
  const members = clusterOf(view)?.nodes.map(({ Description }) => Description.Hostname) ?? [];
  return [...new Set([...Object.keys(view.screens), ...members])].filter((name) => lines.has(name))
    .length;
}

function nodeIdsOf(view: LabView, names: readonly string[]): ReadonlySet<string> {
  return new Set(names.flatMap((name) => nodeNamed(view, name)?.ID ?? []));
}

/** The nodes whose labels put them in `rack3` or `zone-b`; undefined if there are none. */
function nodesIn(view: LabView, place: string): Node[] | undefined {
  const nodes = clusterOf(view)?.nodes.filter(
    ({ Spec: { Labels } }) =>
      place === `rack${Labels['rack']}` || place === `zone-${Labels['zone']}`,
  );
  return nodes?.length ? nodes : undefined;
}

function imageNamed(view: LabView, node: string, name: string): ImageSummary | undefined {
  const tag = /:[^/]*$/.test(name) ? name : `${name}:latest`;
  return view.screens[node]?.images.find((image) => image.RepoTags?.includes(tag));
}

/**
 * Wraps a check that needs an object, such as a container. If `find` finds none, the check fails with `absent`.
 */
const about =
  <T>(find: (words: readonly string[], view: LabView) => T | undefined, absent: Absent) =>
  (evaluate: (found: T, words: readonly string[], view: LabView) => CheckResult): Evaluate =>
  (words, view) => {
    const found = find(words, view);
    if (found) return evaluate(found, words, view);
    const name = words[0]!;
    return unless(
      false,
      absent === 'no-container' ? noContainer(name, view) : { kind: absent, name },
    );
  };

/** Finds the container that a check sentence names. `words` starts with its name and ends with its node. */
const containerIn = (words: readonly string[], { screens }: LabView) =>
  screens[words.at(-1)!]?.containers.find(({ Names }) => Names.includes(`/${words[0]}`));

/** The reason for a container that its node lacks. Names are per node, so another node may have it. */
export function noContainer(name: string, view: LabView): Reason {
  const node = Object.keys(view.screens).find((each) => containerIn([name, each], view));
  return node ? { kind: 'other-node', name, node } : { kind: 'no-container', name };
}

export const aboutContainer = about(containerIn, 'no-container');
export const aboutNode = about(([name], view) => nodeNamed(view, name!), 'no-node');
const aboutPlace = about(([place], view) => nodesIn(view, place!), 'no-place');
export const aboutService = about(([name], view) => serviceNamed(view, name!), 'no-service');

/** A missing service has no tasks, but a count would suggest that waiting helps. */
const countTasks = (view: LabView, name: string, have: number, want: number) =>
  want === 0 || serviceNamed(view, name)
    ? count(have, want)
    : unless(false, { kind: 'no-service', name });

/** The result of "X exists" or, with `isGone`, of "X is gone". */
const presence = (isThere: boolean, isGone: boolean, absent: Reason) =>
  unless(isThere !== isGone, isThere ? { kind: 'still-there' } : absent);

export const noHost = (name: string) => unless(false, { kind: 'no-host', name });
const NO_SWARM = unless(false, { kind: 'no-swarm' });

function publishes(ports: readonly (number | undefined)[], wanted: string): CheckResult {
  const own = [...new Set(ports.filter((port) => port !== undefined))];
  return unless(own.includes(Number(wanted)), { kind: 'ports', ports: own });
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
    ([name], view) => unless(view.screens[name!]?.raft?.role === 'leader', whoLeads(view)),
  ],
  [
    'a manager other than node1 leads',
    /^a manager other than (\w+) leads$/,
    ([name], view) =>
      unless(
        leaders(view).some((leader) => leader !== name),
        whoLeads(view),
      ),
  ],
  [
    'no manager leads',
    /^no manager leads$/,
    (_, view) =>
      unless(leaders(view).length === 0 && clusterOf(view) !== undefined, whoLeads(view)),
  ],
  [
    'node2 is a worker',
    /^(\w+) is a (manager|worker)$/,
    aboutNode(({ Spec }, [, role]) =>
      unless(Spec.Role === role, { kind: 'role', value: Spec.Role }),
    ),
  ],
  [
    'rack3 is down',
    /^(rack\d+|zone-\w) is (down|ready)$/,
    aboutPlace((nodes, [, state]) =>
      count(nodes.filter(({ Status }) => Status.State === state).length, nodes.length),
    ),
  ],
  [
    'service web has no tasks in rack3',
    /^service (\S+) has (no )?tasks in (rack\d+|zone-\w)$/,
    aboutService((_, [name, no, place], view) => {
      const ids = new Set(nodesIn(view, place!)?.map(({ ID }) => ID));
      if (ids.size === 0) return unless(false, { kind: 'no-place', name: place! });
      const { length } = running(view, name!).filter(({ NodeID = '' }) => ids.has(NodeID));
      return no ? count(length, 0) : atLeast(length, 1);
    }),
  ],
  [
    'service web has all its replicas running outside rack3',
    /^service (\S+) has all its replicas running(?: outside (rack\d+|zone-\w))?$/,
    aboutService(({ Spec: { Mode } }, [name, place = ''], view) => {
      if (!Mode.Replicated) return unless(false, { kind: 'not-replicated' });
      const ids = new Set(nodesIn(view, place)?.map(({ ID }) => ID));
      const { length } = running(view, name!).filter(({ NodeID = '' }) => !ids.has(NodeID));
      return count(length, Mode.Replicated.Replicas ?? 1);
    }),
  ],
  [
    'node3 is down',
    /^(\w+) is (down|ready|unknown)$/,
    aboutNode(({ Status }, [, state]) =>
      unless(Status.State === state, { kind: 'state', value: Status.State }),
    ),
  ],
  [
    'node3 has Docker 28',
    /^(\w+) has Docker (\d+(?:\.\d+)*)$/,
    aboutNode(({ Description }, [, version]) => {
      const engine = Description.Engine.EngineVersion;
      return unless(`${engine}.`.startsWith(`${version}.`), { kind: 'engine', value: engine });
    }),
  ],
  [
    'service web has 5 running tasks',
    /^service (\S+) has (\d+) running tasks?$/,
    ([name, n], view) => countTasks(view, name!, running(view, name!).length, Number(n)),
  ],
  [
    'service web has 5 running tasks on node2 and node3',
    /^service (\S+) has (\d+) running tasks? on ((?:\w+, )*\w+(?: and \w+)?)$/,
    ([name, n, list], view) => {
      const ids = nodeIdsOf(view, list!.split(/, | and /));
      const { length } = running(view, name!).filter((t) => ids.has(t.NodeID ?? ''));
      return countTasks(view, name!, length, Number(n));
    },
  ],
  [
    'service web has 2 tasks that were shut down',
    /^service (\S+) has (\d+) tasks? that (?:was|were) shut down$/,
    ([name, n], view) => {
      const old = tasksOf(view, name!).filter((t) => t.Status.State === 'shutdown').length;
      return old >= Number(n) ? yes(true) : countTasks(view, name!, old, Number(n));
    },
  ],
  [
    'service web publishes port 80',
    /^service (\S+) publishes port (\d+)$/,
    aboutService(({ Endpoint: { Ports = [] } }, [, port]) =>
      publishes(
        Ports.map((each) => each.PublishedPort),
        port!,
      ),
    ),
  ],
  [
    'service web is in network back',
    /^service (\S+) is (not )?in network (\S+)$/,
    aboutService(({ Spec }, [, not, name], view) => {
      const id = clusterOf(view)?.networks.find((network) => network.Spec.Name === name)?.ID;
      if (id === undefined) return unless(not !== undefined, { kind: 'no-network', name: name! });
      const isIn = (Spec.TaskTemplate.Networks ?? []).some(({ Target }) => Target === id);
      return unless(isIn === (not === undefined), { kind: isIn ? 'attached' : 'detached' });
    }),
  ],
  [
    'service web exists',
    /^service (\S+) (exists|is gone)$/,
    ([name, how], view) => {
      if (!clusterOf(view)) return NO_SWARM;
      const isThere = serviceNamed(view, name!) !== undefined;
      return presence(isThere, how !== 'exists', { kind: 'no-service', name: name! });
    },
  ],
  [
    'every running task of web uses nginx:1.13',
    /^every running task of (\S+) uses (\S+)$/,
    aboutService(({ Spec }, [name, image], view) => {
      const tasks = running(view, name!);
      const right = tasks.filter((t) => imageOf(t) === image).length;
      const want = Spec.Mode.Replicated?.Replicas ?? tasks.length;
      const value = imageOf({ Spec: Spec.TaskTemplate });
      // A count would suggest that waiting helps.
      if (right === 0 && value !== image) return unless(false, { kind: 'service-image', value });
      return count(right, Math.max(want, 1));
    }),
  ],
  [
    'no running task of web is wanted on node2',
    /^no running task of (\S+) is wanted on (\w+)$/,
    ([name, node], view) => {
      const id = nodeNamed(view, node!)?.ID;
      const tasks = tasksOf(view, name!);
      const wanted = tasks.filter((t) => t.NodeID === id && t.DesiredState === 'running');
      if (id === undefined) return unless(false, { kind: 'no-node', name: node! });
      return tasks.length > 0 ? count(wanted.length, 0) : unless(false, { kind: 'no-tasks' });
    },
  ],
  [
    'image app:1 exists on node1',
    /^image (\S+) (?:exists on|(is gone from)) (\w+)$/,
    ([name, gone, node], view) =>
      node! in view.screens
        ? presence(!!imageNamed(view, node!, name!), !!gone, { kind: 'no-image' })
        : noHost(node!),
  ],
  [
    'image localhost:5000/app:1 has been pushed from node1',
    /^image (\S+) has been pushed from (\w+)$/,
    ([name, node], view) => {
      const repository = name!.replace(/:[^/]*$/, '');
      const digests = imageNamed(view, node!, name!)?.RepoDigests ?? [];
      const kind = imageNamed(view, node!, name!) ? 'not-pushed' : 'no-image';
      return unless(
        digests.some((digest) => digest.startsWith(`${repository}@`)),
        { kind },
      );
    },
  ],
  [
    'node1 runs 2 containers of redis',
    /^(\w+) (runs|has) (no|\d+) (running |stopped )?containers?(?: of (\S+))?$/,
    ([node, verb, n, adjective, image], view) => {
      const state = adjective ?? (verb === 'runs' ? 'running ' : undefined);
      const all = view.screens[node!]?.containers;
      if (!all) return noHost(node!);
      const wanted = all.filter(
        (c) =>
          (image === undefined || plainImage(c.Image) === plainImage(image)) &&
          (state === undefined || (c.State === 'running') === (state === 'running ')),
      );
      const result = count(wanted.length, n === 'no' ? 0 : Number(n));
      if (n !== 'no' || result.done || wanted.length > NAMED) return result;
      const names = wanted.map(({ Names }) => Names[0]!.slice(1));
      return { ...result, reason: { kind: 'containers-left', names } };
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
      unless(
        texts!.split('" or "').some((text) => view.printed[node!]?.includes(text)),
        { kind: 'not-printed', name: node! },
      ),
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
    aboutNode(({ Spec: { Availability } }, [, how]) =>
      unless(Availability === AVAILABILITY[how!], { kind: 'availability', value: Availability }),
    ),
  ],
  [
    'node2 has the label zone=a',
    /^(\w+) has the label ([^\s=]+)=(\S*)$/,
    aboutNode(({ Spec: { Labels } }, [, key, value]) =>
      Object.hasOwn(Labels, key!)
        ? unless(Labels[key!] === value, { kind: 'label', value: `${key}=${Labels[key!]}` })
        : unless(false, { kind: 'no-label', name: key! }),
    ),
  ],
  [
    'node2 is switched off',
    /^(\w+) is switched (on|off)$/,
    ([name = '', wanted], view) => {
      const power = view.screens[name]?.power;
      return power ? unless(power === wanted, { kind: `host-${power}`, name }) : noHost(name);
    },
  ],
  [
    'container web is running on node1',
    /^container (\S+) is (running|paused|exited|created|healthy|unhealthy|gone) (?:on|from) (\w+)$/,
    (words, view) => {
      const [name, how, node] = words;
      const own = containerIn(words, view);
      if (how === 'gone') return unless(node! in view.screens && !own, { kind: 'still-there' });
      if (!own) return unless(false, noContainer(name!, view));
      const health = /\((?:health: )?(starting|\w*healthy)\)/.exec(own.Status)?.[1];
      const state = how!.endsWith('healthy') && own.State === 'running' ? health : own.State;
      const reason: Reason = state ? { kind: 'state', value: state } : { kind: 'no-health-check' };
      const result = unless(state === how, reason);
      // Even a container that exits immediately runs for a few milliseconds, so require the check to pass
      // twice in a row.
      return how === 'running' && result.done ? { ...result, isUnsure: true } : result;
    },
  ],
  [
    'container web publishes port 8080 on node1',
    /^container (\S+) publishes port (\d+) on (\w+)$/,
    aboutContainer(({ Ports, State }, [, port]) => {
      const ports = Ports.map((each) => each.PublicPort);
      // A container that isn't running lists no ports, whatever its flags were.
      const isStopped = ports.length === 0 && State !== 'running';
      return isStopped ? unless(false, { kind: 'state', value: State }) : publishes(ports, port!);
    }),
  ],
  [
    'container web is in network front on node1',
    /^container (\S+) is (not )?in network (\S+) on (\w+)$/,
    aboutContainer(({ NetworkSettings }, [, not, network]) => {
      const own = Object.keys(NetworkSettings.Networks ?? {});
      return unless(own.includes(network!) === (not === undefined), {
        kind: 'networks',
        names: own,
      });
    }),
  ],
  [
    'container db mounts volume data at /var/lib/db on node1',
    /^container (\S+) mounts (?:volume (\S+)|(\/\S*))(?: at (\S+))? on (\w+)$/,
    aboutContainer(({ Mounts }, [, volume, path, target]) => {
      const own = Mounts.filter(({ Type, Name, Source }) =>
        volume === undefined ? Type === 'bind' && Source === path : Name === volume,
      );
      if (own.length === 0) return unless(false, { kind: 'not-mounted', name: volume ?? path! });
      const targets = own.map(({ Destination }) => Destination);
      return unless(target === undefined || targets.includes(target), {
        kind: 'mounted-at',
        value: targets[0]!,
      });
    }),
  ],
  [
    'network front exists on node1',
    /^network (\S+) (?:exists on|(is gone from)) (\w+)$/,
    ([name, gone, node], view) => {
      const isThere = view.screens[node!]?.networks.some(({ Name }) => Name === name);
      if (isThere === undefined) return noHost(node!);
      return presence(isThere, !!gone, { kind: 'no-network', name: name! });
    },
  ],
  [
    'secret password exists',
    /^(secret|config) (\S+) (?:exists|(is gone))$/,
    ([kind, name, gone], view) => {
      const cluster = clusterOf(view);
      const all = kind === 'secret' ? cluster?.secrets : cluster?.configs;
      if (!all) return NO_SWARM;
      const isThere = all.some(({ Spec }) => Spec.Name === name);
      return presence(isThere, !!gone, {
        kind: kind === 'secret' ? 'no-secret' : 'no-config',
        name: name!,
      });
    },
  ],
  [
    'traffic is flowing to port 80',
    /^traffic is flowing to port (\d+)$/,
    ([port], { requests }) =>
      requests && requests.rate > 0
        ? unless(requests.port === Number(port), { kind: 'other-port', port: requests.port })
        : unless(false, { kind: 'no-traffic' }),
  ],
  [
    'at least 50 requests were answered by nginx:1.25',
    /^at least (\d+) requests? (?:was|were) answered(?: by (\S+?))?( and none failed)?$/,
    ([n, image, none], { requests }) => {
      const failed = sumOfCounts(requests?.failed);
      if (none && failed > 0)
        return { done: false, reason: { kind: 'requests-failed', count: failed }, begun: true };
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
