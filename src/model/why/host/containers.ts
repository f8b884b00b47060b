/** Containers that didn't start, exited, are unhealthy, or were slow to stop. */
import type { EvidenceOf } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { because, follow, type Finding } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { projectOf } from '../recreate.ts';
import { showEvents } from '../removed.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { takenPort } from '../unrecorded/ports.ts';
import { wasDeleted } from './container-names.ts';
import { commandAt } from './data.ts';
import { explainFinish } from './finishes.ts';
import { commandFix } from './fixes.ts';
import { explainHealth, isKilledAsUnhealthy } from './health.ts';
import { killsContainer } from './kills.ts';
import { explainMemory, explainProcess, explainReason } from './reasons.ts';
import {
  causeAt,
  evidenceAt,
  excerpt,
  inspect,
  observed,
  shortName,
  siteOf,
  type ContainerSite,
} from './site.ts';
import { explainSlowStop } from './stops.ts';
import { explainSurprise } from './surprises.ts';

const stateIs = ({ name }: Inspected, states: string) =>
  `docker inspect -f '{{.State.Status}} {{.State.ExitCode}} {{.RestartCount}}' ${name} | grep -qE '^(${states}) 0 0$'`;

export async function explainContainer(q: Inquiry, container: Inspected): Answer {
  const { State, name, RestartCount } = container;
  const site = siteOf(q, container, 'main');
  const exit = (await evidenceAt(site, 'container-exited')).at(-1);
  if (State.Status === 'paused') return pausedContainer(site);
  // A real engine's events don't tell Swarm's own stops from those of a user.
  const mayBeSwarms = !exit || (exit.fact.by === 'request' && !(await q.isRecorded(site.node)));
  if (mayBeSwarms && (await isKilledAsUnhealthy(q, container))) return explainHealth(site);
  const failed = { ...site, at: exit?.at, probe: stateIs(container, 'running|exited') };
  if (State.Status === 'running') {
    // Failures in the start period don't count, but they keep a task from running.
    const isWaiting =
      shortName(container) !== name &&
      State.Health?.Status === 'starting' &&
      State.Health.Log?.at(-1)?.ExitCode;
    if (State.Health?.FailingStreak || isWaiting) return explainHealth(site);
    if (RestartCount > 0 && exit && (q.isAsked || exit.count > 1)) return explainExit(failed, exit);
    return q.isAsked
      ? ((await explainSlowStop(site, exit?.session)) ?? explainSurprise(site))
      : undefined;
  }
  if (State.Error) return explainStart(failed);
  if (State.StartedAt.startsWith('0001')) return explainCreated(site);
  return (await explainSlowStop(site, exit?.session)) ?? explainExit(failed, exit);
}

/** The container's status is `paused`. */
const pausedContainer = rule('container is paused', (site: ContainerSite) => {
  const { name } = site.container;
  const fixes = commandFix({ ...site, probe: stateIs(site.container, 'running') }, [
    `docker unpause ${name}`,
  ]);
  return causeAt(site, { kind: 'container-paused', name }, 'docker ps', fixes);
});

/** The container's state has the error of a start, which is quoted unless the daemon recorded a reason. */
const explainStart = rule(
  'container failed to start',
  async (outer: ContainerSite): Promise<Finding> => {
    const { q, node, container } = outer;
    const entry = (await evidenceAt(outer, 'start-failed')).at(-1);
    const site = { ...outer, at: entry?.at, shows: inspect(container, 'State.Error') };
    const symptom = observed(site, { kind: 'start-failed', name: shortName(container) });
    const network = (
      await q.evidenceOf(node, 'publish-failed', 'network-refused', 'subnet-full')
    ).findLast(
      (each) => each.cause === entry?.cause && (each.container ?? container.Id) === container.Id,
    );
    const reason = entry?.fact.reason;
    const found = reason
      ? await explainReason(site, reason)
      : await (network ? q.explainEvidence(node, network) : takenPort(q, container));
    return found
      ? because(symptom, found)
      : follow(
          symptom.links,
          'evidence',
          observed(site, { kind: 'engine-error', message: excerpt(container.State.Error, 400) }),
        );
  },
);

/** The container has no start time. A Compose container may have waited for a dependency that failed. */
const explainCreated = rule(
  'container never started',
  async (site: ContainerSite): Promise<Finding> => {
    const { q, node, container } = site;
    const symptom = causeAt(
      site,
      { kind: 'never-started', name: shortName(container) },
      'docker ps -a',
    );
    const project = projectOf(container);
    for (const need of container.Config.Labels?.['com.docker.compose.depends_on']?.split(',') ??
      []) {
      const [service = ''] = need.split(':');
      const other = (await q.containers(node)).find(
        ({ Labels }) =>
          Labels['com.docker.compose.service'] === service &&
          Labels['com.docker.compose.project'] === project?.name,
      );
      const state = (await q.container(node, other?.Id))?.State;
      if (
        !other ||
        (need.includes(':service_completed') && state?.Status === 'exited' && state.ExitCode === 0)
      )
        continue;
      const refusal = (await q.evidenceOf(node, 'rejected')).findLast(
        ({ fact }) => fact.subject === other.Id || other.Names.includes(`/${fact.subject}`),
      );
      const found = refusal
        ? await explainReason(site, refusal.fact)
        : await q.explain({ type: 'container', name: other.Id, node });
      if (found)
        return because(
          symptom,
          because(
            observed(site, { kind: 'waits-for', service }, `${project?.command} config`),
            found,
          ),
        );
    }
    return { ...symptom, isCause: !project };
  },
);

type Exit = EvidenceOf<'container-exited'>;

async function explainExit(site: ContainerSite, exit: Exit | undefined): Promise<Finding> {
  const { container } = site;
  const status = exit?.fact.status ?? container.State.ExitCode;
  const symptom = exited(site, status);
  // Whoever stops a container decides its status, so the status says nothing until those are ruled out.
  const stopped = exit && (await firstOf([stoppedOnRequest, stoppedWithNode], site, exit));
  if (stopped) return because(symptom, stopped);
  if (container.State.OOMKilled && status === 137)
    return because(symptom, await explainMemory(site));
  if (!exit) return deletedContainer(site) ?? symptom;
  const killed = await firstOf([killedByChaos, killedFromHost], site, exit);
  if (killed) return because(symptom, killed);
  if (status === 0)
    return because(symptom, await explainFinish({ ...site, probe: stateIs(container, 'running') }));
  const failure = (await evidenceAt(site, 'process-failed')).findLast(
    ({ session }) => session === exit.session,
  );
  return failure ? explainProcess(site, symptom, failure) : symptom;
}

/** The container's main process has exited, whether or not it was restarted. */
const exited = rule('container has exited', (site: ContainerSite, status: number) => {
  const { Status } = site.container.State;
  const kind =
    Status === 'restarting' ? 'restart-loop' : Status === 'running' ? 'restarted' : 'exited';
  return observed(site, { kind, name: shortName(site.container), status }, 'docker ps -a');
});

/** The daemon recorded that a request stopped the container. */
const stoppedOnRequest = rule('stopped through the API', (site: ContainerSite, exit: Exit) => {
  if (exit.fact.by !== 'request') return undefined;
  const { container } = site;
  const name = shortName(container);
  const command = commandAt(site, exit);
  const start = commandFix({ ...site, probe: stateIs(container, 'running') }, [
    `docker start ${container.name}`,
  ]);
  return causeAt(
    site,
    command ? { kind: 'stopped-by-command', command } : { kind: 'stopped-on-request', name },
    showEvents(container),
    name === container.name ? start : [],
  );
});

/** The daemon recorded that the container ended with the daemon or the host. */
const stoppedWithNode = rule(
  'stopped with its daemon or host',
  (site: ContainerSite, { fact: { by } }: Exit) => {
    if (by !== 'daemon' && by !== 'host') return undefined;
    const { node, container } = site;
    const name = shortName(container);
    // Swarm replaces a task by the service's policy. The container's own is always `no`.
    if (name !== container.name)
      return causeAt(site, { kind: 'task-stopped-with-node', node, name }, 'journalctl -u docker');
    const policy = container.HostConfig.RestartPolicy.Name || 'no';
    return causeAt(
      site,
      { kind: `stopped-with-${by}`, name, node, policy },
      inspect(container, 'HostConfig.RestartPolicy'),
    );
  },
);

/** A container that was removed without any exit on record. */
function deletedContainer(site: ContainerSite): Finding | undefined {
  const { container } = site;
  return container.isRemoved ? wasDeleted(site, shortName(container)) : undefined;
}

/** `chaos` recorded that it killed this run of the container. */
const killedByChaos = rule('killed by chaos', async (site: ContainerSite, exit: Exit) => {
  const { container } = site;
  if (!(await evidenceAt(site, 'chaos-killed')).some(({ session }) => session === exit.session))
    return undefined;
  return causeAt(site, { kind: 'chaos-killed', name: shortName(container) }, showEvents(container));
});

/** Within a second before the exit, a line on the host signaled the container's process. */
const killedFromHost = rule('killed from the host', (site: ContainerSite, { at }: Exit) => {
  const { q, node, container } = site;
  const line = q.source.commands
    ?.flatMap(({ lines }) => lines)
    .findLast(
      (each) =>
        each.node === node &&
        each.at <= at &&
        at - each.at < SECOND_US &&
        killsContainer(each.text, container),
    );
  if (!line) return undefined;
  return causeAt(
    site,
    { kind: 'stopped-by-command', command: excerpt(line.text) },
    showEvents(container),
  );
});
