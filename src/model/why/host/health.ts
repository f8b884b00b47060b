/** Health checks that fail, and tasks that Swarm stopped for it. */
import { SECOND_US } from '../../../lib/base';
import { alsoSeen, because, follow, type Finding } from '../finding';
import type { Inquiry, Inspected } from '../inquiry';
import { peersOf, type Peer } from '../net/peers';
import { queuedProbe } from '../overload';
import { changeFix } from './fixes';
import { explainExec } from './programs';
import { explainProcess } from './reasons';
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
  type Site,
} from './site';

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
  const found = await explainCheck(site);
  const turned = (await evidenceAt(site, 'turned-unhealthy')).at(-1);
  if (!turned?.fact.wasStarting || found.links[0]!.fact.kind !== 'killed-unhealthy') return found;
  const period = (container.Config.Healthcheck?.StartPeriod ?? 0) / 1e9;
  const fixes = await changeFix(
    { ...site, probe: healthyProbe(container) },
    { run: { add: [['--health-start-period', `${Math.max(180, 2 * period)}s`]] } },
  );
  const short = causeAt(
    site,
    { kind: 'start-period-over', name: shortName(container), seconds: turned.fact.seconds, period },
    inspect(container, 'Config.Healthcheck'),
    fixes.map((fix) => ({ ...fix, isSlow: true })),
  );
  const cameUp =
    container.State.Health?.Log?.some(({ ExitCode }) => ExitCode === 0) ||
    found.links.some(({ fact }) => fact.kind === 'too-early') ||
    (!found.isCause && (await listensLater(site, turned.fact.seconds)));
  return cameUp ? because(found.links[0]!, short) : alsoSeen(found, short);
}

/** Whether the container never listened, and the same program took over `seconds` to listen in another one. */
async function listensLater({ q, container }: ContainerSite, seconds: number): Promise<boolean> {
  const now = { q, at: Infinity };
  const twins = (await Promise.all(q.nodes.map((node) => peersOf(now, node))))
    .flat()
    .filter(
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

async function explainCheck(outer: ContainerSite): Promise<Finding> {
  const { container } = outer;
  const {
    State: { Health: health },
    Config: { Healthcheck: check },
  } = container;
  const probe = (await evidenceAt(outer, 'probe-failed')).at(-1);
  const site: Site = {
    ...outer,
    role: 'probe',
    at: probe?.at,
    shows: inspect(container, 'State.Health'),
    probe: healthyProbe(container),
  };
  const command = excerpt(check?.Test?.slice(1).join(' ') ?? '');
  const kind = health?.Status === 'unhealthy' ? 'unhealthy' : 'probe-failing';
  const symptom = observed(site, {
    kind: (await isKilledAsUnhealthy(site.q, container)) ? 'killed-unhealthy' : kind,
    name: shortName(container),
    command,
  });
  const queued = probe && (await queuedProbe(site.q, container, probe.at));
  if (probe?.fact.isTimeout) {
    const seconds = (check?.Timeout || 30e9) / 1e9;
    return because(symptom, because(causeAt(site, { kind: 'probe-timeout', seconds }), queued));
  }
  // A check may have a timeout of its own, as with `curl -m 1`.
  const hasGivenUp = (await evidenceAt(site, 'request-failed')).some(
    ({ session, fact }) =>
      session === probe?.session && ['silent', 'timeout'].includes(fact.outcome),
  );
  if (queued && hasGivenUp) return because(symptom, queued);
  const failure =
    probe &&
    (await evidenceAt(site, 'process-failed')).findLast(({ session }) => session === probe.session);
  if (failure) return explainProcess(site, symptom, failure);
  const unstarted = (await evidenceAt(site, 'exec-failed')).findLast(
    ({ fact }) => fact.argv[0] === (check?.Test?.[0] === 'CMD' ? check.Test[1] : '/bin/sh'),
  );
  if (unstarted) return because(symptom, await explainExec(site, unstarted.fact));
  const output = messageOf(health?.Log?.at(-1)?.Output ?? '');
  return output
    ? follow(symptom.links, 'evidence', observed(site, { kind: 'probe-output', output }))
    : symptom;
}
