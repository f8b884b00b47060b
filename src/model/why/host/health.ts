/** Health checks that fail, and tasks that Swarm stopped for it. */
import { isShell, SECOND_US } from '../../../lib/base/index.ts';
import { alsoSeen, because, follow, hasFact, type Finding } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { peersOf, type Peer } from '../net/peers.ts';
import { queuedProbe } from '../overload.ts';
import { commandLine } from '../recreate.ts';
import { rule } from '../rule.ts';
import { decisiveCheck } from '../unrecorded/containers.ts';
import { configuredCommand, isOperator } from './arguments.ts';
import { argvFix, changeFix } from './fixes.ts';
import { processLimit } from './limits.ts';
import { explainExec } from './programs.ts';
import { explainProcess } from './reasons.ts';
import {
  causeAt,
  evidenceAt,
  excerpt,
  inspect,
  messageOf,
  observed,
  shortName,
  siteOf,
  type ContainerSite,
} from './site.ts';

/** A check that passes during the stop's grace period resets the streak, so the evidence counts too. */
export async function isKilledAsUnhealthy(q: Inquiry, container: Inspected): Promise<boolean> {
  const { name, State, Config } = container;
  if (shortName(container) === name) return false;
  return (
    (State.Health?.FailingStreak ?? 0) >= (Config.Healthcheck?.Retries || 3) ||
    (await evidenceAt(siteOf(q, container, 'probe'), 'turned-unhealthy')).length > 0
  );
}

export async function explainHealth(site: ContainerSite): Promise<Finding> {
  const { container } = site;
  const found = await withSplitScript(site, await explainCheck(site));
  const [symptom] = found.links;
  const turned = (await evidenceAt(site, 'turned-unhealthy')).at(-1);
  if (!turned?.fact.wasStarting || symptom?.fact.kind !== 'killed-unhealthy') return found;
  const short = await shortStartPeriod(site, turned.fact.seconds);
  const cameUp =
    container.State.Health?.Log?.some(({ ExitCode }) => ExitCode === 0) ||
    hasFact(found, 'too-early') ||
    (!found.isCause && (await listensLater(site, turned.fact.seconds)));
  return cameUp ? because(symptom, short) : alsoSeen(found, short);
}

/** A program that fails for a known reason would do so with its arguments too. */
async function withSplitScript(site: ContainerSite, found: Finding): Promise<Finding> {
  const [symptom] = found.links;
  const split = await splitScript({ ...site, role: 'probe', probe: healthyProbe(site.container) });
  if (!split || !symptom) return found;
  return found.isCause ? follow(found.links, 'and', split) : because(symptom, split);
}

/** The check gives a shell more words after its script, and the script doesn't refer to them. */
const splitScript = rule('check split after the script', async (site: ContainerSite) => {
  const [shell, flag, script = '', ...rest] = configuredCommand(site);
  if (!isShell(shell) || flag !== '-c' || rest.length === 0 || /\$\{?[\d@*]/.test(script))
    return undefined;
  // An item with a space may be one argument, or several.
  const texts = new Set([commandLine(rest), rest.join(' ')]);
  const fixes = [...texts].map((text) => argvFix(site, ['sh', '-c', `${script} ${text}`]));
  return causeAt(
    site,
    { kind: 'probe-split', script: excerpt(script) },
    inspect(site.container, 'Config.Healthcheck'),
    (await Promise.all(rest.some(isOperator) ? fixes.toReversed() : fixes)).flat(),
  );
});

/** The task turned unhealthy before its check had ever passed. */
const shortStartPeriod = rule(
  'start period ran out',
  async (site: ContainerSite, seconds: number) => {
    const { container } = site;
    const period = (container.Config.Healthcheck?.StartPeriod ?? 0) / 1e9;
    const fixes = await changeFix(
      { ...site, probe: healthyProbe(container) },
      { run: { add: [['--health-start-period', `${Math.max(180, 2 * period)}s`]] } },
    );
    return causeAt(
      site,
      { kind: 'start-period-over', name: shortName(container), seconds, period },
      inspect(container, 'Config.Healthcheck'),
      fixes.map((fix) => ({ ...fix, isSlow: true })),
    );
  },
);

/** Whether the container never listened, and the same program took over `seconds` to listen in another one. */
async function listensLater({ q, container }: ContainerSite, seconds: number): Promise<boolean> {
  const now = { q, at: Infinity };
  const twins = (await q.onAll((node) => peersOf(now, node))).filter(
    ({ Image, Args }) => Image === container.Image && String(Args) === String(container.Args),
  );
  const startups = ({ runs }: Peer) =>
    runs
      .filter(({ listening }) => listening.length > 0)
      .map(({ since, listening }) => Math.min(...listening.map((each) => each.since)) - since);
  return (
    twins.every((each) => each.Id !== container.Id || startups(each).length === 0) &&
    twins.flatMap(startups).some((us) => us > seconds * SECOND_US)
  );
}

const healthyProbe = (container: Inspected) =>
  `sleep 1; ${inspect(container, 'State.Health.Status')} | grep -qw healthy`;

/** The container's health check has been failing, perhaps until Swarm stopped the task. */
const explainCheck = rule(
  'health check keeps failing',
  async (outer: ContainerSite): Promise<Finding> => {
    const { container } = outer;
    const {
      State: { Health: health },
      Config: { Healthcheck: check },
    } = container;
    const probe = (await evidenceAt(outer, 'probe-failed')).at(-1);
    const site: ContainerSite = {
      ...outer,
      role: 'probe',
      at: probe?.at,
      shows: inspect(container, 'State.Health'),
      probe: healthyProbe(container),
    };
    // A shell runs only the first item.
    const end = check?.Test?.[0] === 'CMD-SHELL' ? 2 : undefined;
    const command = excerpt(check?.Test?.slice(1, end).join(' ') ?? '');
    const state = health?.Status === 'unhealthy' ? 'unhealthy' : 'probe-failing';
    const kind = (await isKilledAsUnhealthy(site.q, container)) ? 'killed-unhealthy' : state;
    const symptom = observed(site, { kind, name: shortName(container), command });
    const queued =
      probe &&
      ((await queuedProbe(site.q, container, probe.at)) ??
        busyServer(site, probe.fact.busyWorkers));
    if (probe?.fact.isTimeout) return because(symptom, because(slowCheck(site), queued));
    // A check may have a timeout of its own, as with `curl -m 1`.
    const hasGivenUp = (await evidenceAt(site, 'request-failed')).some(
      ({ session, fact }) =>
        session === probe?.session && (fact.outcome === 'silent' || fact.outcome === 'timeout'),
    );
    if (queued && hasGivenUp) return because(symptom, queued);
    const failure =
      probe &&
      (await evidenceAt(site, 'process-failed')).findLast(
        ({ session }) => session === probe.session,
      );
    if (failure) return explainProcess(site, symptom, failure);
    const limit = probe && (await processLimit(site, ({ at }) => at === probe.at));
    if (limit) return because(symptom, limit);
    const unstarted = (await evidenceAt(site, 'exec-failed')).findLast(
      ({ fact }) => fact.argv[0] === (check?.Test?.[0] === 'CMD' ? check.Test[1] : '/bin/sh'),
    );
    if (unstarted) return because(symptom, await explainExec(site, unstarted.fact));
    const output = messageOf(decisiveCheck(container)?.Output ?? '');
    return output
      ? follow(symptom.links, 'evidence', observed(site, { kind: 'probe-output', output }))
      : symptom;
  },
);

/** When the check failed, a request was unanswered, and a connection was waiting to be accepted. */
const busyServer = rule(
  'health check behind a request',
  (site: ContainerSite, workers: number | undefined) =>
    workers
      ? causeAt(site, { kind: 'workers-busy', name: shortName(site.container), workers })
      : undefined,
);

/** The daemon recorded that the check ran into its timeout. */
const slowCheck = rule('health check timed out', (site: ContainerSite) =>
  causeAt(site, {
    kind: 'probe-timeout',
    seconds: (site.container.Config.Healthcheck?.Timeout || 30e9) / 1e9,
  }),
);
