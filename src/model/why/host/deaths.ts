/** Processes that died in a container that kept running, such as a server's workers. */
import type { ContainerXray, EvidenceOf, XrayProcess } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import { because } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import type { Request } from '../net/peers.ts';
import { isDialed } from '../overload.ts';
import { firstFor, rule, type Answer } from '../rule.ts';
import { explainReason } from './reasons.ts';
import { evidenceAt, observed, shortName, siteOf, type ContainerSite } from './site.ts';

type Death = EvidenceOf<'process-died'>;

/** A worker may close its connection shortly before it exits. */
const CLOSES_WITHIN_US = SECOND_US / 2;
/** A supervisor retires its workers with these. */
const POLITE = new Set<string | undefined>(['TERM', 'INT', 'QUIT', 'HUP']);

/** The latest death in the container's present run. That of a `docker exec` counts only for lack of memory. */
export async function survivedDeath(site: ContainerSite): Answer {
  const { Pid, OOMKilled } = site.container.State;
  const death = (await evidenceAt(site, 'process-died')).findLast(({ session, fact }) =>
    session === Pid ? !POLITE.has(fact.signal) : OOMKilled && fact.reason?.kind === 'oom-killed',
  );
  return death && explainDeath(site, death);
}

export function deathInService(q: Inquiry, { tasks }: ServiceFacts): Answer {
  return firstFor(tasks, async ({ node, container: own }) => {
    if (!node || !q.nodes.includes(node)) return undefined;
    const deaths = await q.evidenceOf(node, 'process-died');
    const container = await q.container(
      node,
      deaths.find((each) => each.container === own?.id)?.container,
    );
    return container && survivedDeath(siteOf(q, container, 'other'));
  });
}

/** A death in the container that a client dialed, at the moment when its connection closed. */
export async function diedServing({ q, dial, at, probe }: Request): Answer {
  const isNow = (each: Death) =>
    [each.firstAt, each.at].some((time) => Math.abs(time - at) < CLOSES_WITHIN_US);
  const deaths = (await q.allEvidence('process-died')).filter(isNow);
  return firstFor(deaths.toReversed(), async (death) => {
    const container = await q.container(death.node, death.container);
    if (!container || !isDialed(q, dial, container)) return undefined;
    return explainDeath({ ...siteOf(q, container, 'other'), probe: probe.command }, death);
  });
}

/** The kernel recorded the death. For a request, that is a cause even if the process gave no reason. */
const explainDeath = rule(
  'process died in a container',
  async (outer: ContainerSite, death: Death): Answer => {
    const site = { ...outer, at: death.at };
    const { program = '', fact } = death;
    const { status, signal, reason } = fact;
    const name = shortName(site.container);
    const kind = (await isReplaced(site, death)) ? 'process-replaced' : 'process-died';
    const died = observed(site, { kind, name, program, status, signal: signal ?? '' });
    const deeper = reason && (await explainReason(site, reason, program));
    return because({ ...died, isCause: site.probe !== undefined }, deeper);
  },
);

/** Whether a younger process of the same program runs, whose parent is in the container. */
async function isReplaced({ q, node, container }: ContainerSite, death: Death): Promise<boolean> {
  const { pid = Infinity, program = '', session } = death;
  const all =
    (await q.json<ContainerXray>(node, `/xray/containers/${container.Id}`))?.processes ?? [];
  const isSuccessor = (each: XrayProcess) =>
    each.pid > pid &&
    each.command.includes(program) &&
    all.some((other) => other.pid === each.ppid);
  return session === container.State.Pid && all.some(isSuccessor);
}
