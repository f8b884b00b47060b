/** The rules for commands, containers, builds and volumes. */
import type { EvidenceOf } from '../../../api/index.ts';
import type { Subject } from '../chain.ts';
import { explainEffects } from '../effects.ts';
import type { Area, Failure, Inquiry, Inspected } from '../inquiry.ts';
import type { Answer } from '../rule.ts';
import { explainBuild, explainCacheMiss } from './builds.ts';
import { explainCommand, failedPart } from './commands.ts';
import { explainContainer } from './containers.ts';
import { explainLostData, explainVolume } from './data.ts';
import { isInteractive } from './finishes.ts';
import { explainReason } from './reasons.ts';
import { explainRefusal } from './servers.ts';
import { nameOf, siteOf, type Site } from './site.ts';
import { explainOddRun } from './surprises.ts';

/** The exit statuses of a command that the user interrupted or suspended. */
const INTERRUPTED = new Set([130, 148]);
const MAX_RUNNING = 5;

export const HOST_RULES: Area = {
  command: explainCommand,

  async explain(q, subject) {
    const { type, name } = subject;
    if (type === 'build') return explainLatestBuild(q, subject);
    if (name === undefined) return undefined;
    if (type === 'command') return explainInput(q, Number(name));
    const nodes = subject.node ? [subject.node] : q.nodes;
    if (type === 'volume')
      return (await Promise.all(nodes.map((node) => explainVolumeOn(q, node, name)))).find(Boolean);
    if (type !== 'container') return undefined;
    const found = await Promise.all(nodes.map((node) => findContainer(q, node, name)));
    const container = found.find((each) => each?.isRemoved === false) ?? found.find(Boolean);
    return container && explainContainer(q, container);
  },

  async failures(q) {
    const commands = (q.source.commands ?? []).flatMap((command): Failure[] => {
      const { line, call } = failedPart(command);
      // A silent failure, as of `grep` or `test`, is an answer.
      const part = call ?? (line?.error ? line : undefined);
      if (!part || INTERRUPTED.has(part.status ?? 0)) return [];
      return [
        {
          subject: { type: 'command', name: String(command.id), node: part.node },
          at: command.endedAt ?? part.at,
          cause: command.id,
        },
      ];
    });
    return [...commands, ...(await q.onAll((node) => failuresOn(q, node)))];
  },

  async evidence(q, node, entry) {
    const { fact, at } = entry;
    const site: Site = { q, node, role: 'other', at, shows: 'journalctl -u docker' };
    if (fact.kind === 'login-refused') return explainRefusal(site, node, { ...entry, fact });
    return fact.kind === 'pull-failed' || fact.kind === 'rejected' || fact.kind === 'registry-plain'
      ? explainReason(site, fact)
      : undefined;
  },
};

/** A command that succeeded may still have started a container that failed. */
async function explainInput(q: Inquiry, id: number): Answer {
  const command = q.source.commands?.find((each) => each.id === id);
  const found = command && (await q.explainCommand(command));
  if (found || !command) return found;
  const effect = (await failuresOn(q, command.node)).find((failure) => failure.cause === id);
  return (effect && (await q.explain(effect.subject))) ?? explainEffects(q, command);
}

/** Also finds a container by its Compose service, or by its task's name. */
async function findContainer(
  q: Inquiry,
  node: string,
  name: string,
): Promise<Inspected | undefined> {
  const all = await q.containers(node);
  const match =
    all.find(({ Names }) => Names.includes(`/${name}`)) ??
    all.find(
      ({ Labels }) =>
        Labels['com.docker.compose.service'] === name ||
        Labels['com.docker.swarm.task.name']?.startsWith(`${name}.`),
    );
  return q.container(node, match?.Id ?? name);
}

async function explainVolumeOn(q: Inquiry, node: string, name: string): Answer {
  const user = (await q.containers(node)).find(({ Mounts }) =>
    Mounts.some(({ Name }) => Name === name),
  );
  const container = await q.container(node, user?.Id);
  return (
    (container && (await explainLostData(siteOf(q, container, 'other')))) ??
    explainVolume({ q, node, role: 'other', shows: 'docker volume ls' }, name)
  );
}

/** A build's name is its tag. */
async function explainLatestBuild(q: Inquiry, { name, node: asked }: Subject): Answer {
  const lists = (asked ? [asked] : q.nodes).map(async (node) =>
    (await q.evidenceOf(node, 'build-failed', 'image-built')).map((entry) => ({ ...entry, node })),
  );
  const isNamed = (tag: string) =>
    [name, `${name}:latest`].some((each) => `/${tag}`.endsWith(`/${each}`));
  const latest = (await Promise.all(lists))
    .flat()
    .sort((a, b) => a.at - b.at)
    .findLast(({ fact }) => !name || fact.tags.some(isNamed));
  if (!latest) return undefined;
  const { fact, node } = latest;
  return fact.kind === 'build-failed'
    ? explainBuild(q, node, { ...latest, fact })
    : explainCacheMiss(q, node, { ...latest, fact });
}

type Event = EvidenceOf<
  'container-exited' | 'start-failed' | 'probe-failed' | 'stop-timeout' | 'process-finished'
>;

/** Surprises rank below every failure, with negative times. */
function rankOf(
  q: Inquiry,
  { fact, at, firstAt, cause: id }: Event,
  { Config }: Inspected,
): number | undefined {
  if (fact.kind === 'container-exited')
    return fact.by === 'request' || (fact.by === 'itself' && fact.status === 0) ? undefined : at;
  if (fact.kind === 'probe-failed') return firstAt;
  if (fact.kind !== 'process-finished') return at;
  if (fact.left.length > 0 || (isInteractive(fact.argv) && !Config.OpenStdin)) return at;
  // A command in the foreground is expected to finish. Otherwise, a failure of the same input comes first.
  const isForeground =
    Config.AttachStdout && Config.Labels?.['com.docker.compose.oneoff'] !== 'False';
  return isForeground
    ? undefined
    : (q.source.commands?.find((command) => command.id === id)?.at ?? 0);
}

/** A step that only compiles the sources has to run again when they change. */
const COMPILES =
  /^RUN (--\S+ )*(\w+=\S* )*((npm|pnpm|yarn) (run )?build|npx (vite build|tsc)|go build)\b[^;&|]*$/;

/** A cache miss that cost an avoidable RUN, or that no edit accounts for. */
const isSurprise = (miss: EvidenceOf<'image-built'>['fact']['miss']) =>
  (miss?.rerun && !(miss.cause.kind === 'files' && COMPILES.test(miss.rerun))) ||
  (miss?.cause.kind === 'files'
    ? miss.cause.files.every(({ modes }) => modes)
    : miss?.cause.kind === 'first' && miss.wasBuilt);

async function failuresOn(q: Inquiry, node: string): Promise<Failure[]> {
  const failures = new Map<string, Failure>();
  const add = (name: string, at: number, input?: number) => {
    if (at > (failures.get(name)?.at ?? -Infinity))
      failures.set(name, { subject: { type: 'container', name, node }, at, cause: input });
  };
  const all = await q.containers(node);
  // The swarm's rules explain tasks.
  const own = all.filter(({ Labels }) => !Labels['com.docker.swarm.task.id']);
  for (const entry of await q.evidenceOf(
    node,
    'container-exited',
    'start-failed',
    'probe-failed',
    'stop-timeout',
    'process-finished',
  )) {
    if (all.some((each) => each.Id === entry.container && !own.includes(each))) continue;
    const container = await q.container(node, entry.container);
    if (!container || container.Config.Labels?.['com.docker.swarm.task.id']) continue;
    const at = rankOf(q, entry, container);
    if (at !== undefined) add(container.name, at, entry.cause);
  }
  const finished = (await q.evidenceOf(node, 'process-finished')).at(-1);
  const last = await q.container(node, finished?.container);
  if (finished && last && (await explainOddRun(siteOf(q, last, 'main'), finished.fact.argv)))
    add(last.name, -1);
  const isRecorded = await q.isRecorded(node);
  for (const listed of own.slice(0, isRecorded ? MAX_RUNNING : undefined)) {
    const state = (await q.container(node, listed.Id))?.State;
    if (!isRecorded && (state?.ExitCode || state?.Health?.FailingStreak)) add(nameOf(listed), 0);
    else if (state?.Status === 'running') add(nameOf(listed), -1);
  }
  const build = (await q.evidenceOf(node, 'build-failed', 'image-built')).at(-1);
  const builds: Failure[] =
    build && (build.fact.kind === 'build-failed' || isSurprise(build.fact.miss))
      ? [
          {
            subject: { type: 'build', node },
            at: build.fact.kind === 'build-failed' ? build.at : -2,
            cause: build.cause,
          },
        ]
      : [];
  return [...failures.values(), ...builds];
}
