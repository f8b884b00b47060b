/** Routes that Traefik drops, or sends to the wrong network. */
import { withoutDigest, type RequestOutcome, type RouteRefusal } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { NodeCommand } from '../chain.ts';
import { cause } from '../finding.ts';
import { optionFix } from '../host/fixes.ts';
import { messageOf, siteOf } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import { updateFix } from '../swarm/fixes.ts';
import { about, peerOf, serviceOf, type Peer, type Request } from './peers.ts';
import type { NetFact } from './words.ts';

/** How long Traefik waits for a server to accept a connection. */
const DIAL_TIMEOUT_US = 30 * SECOND_US;

export async function refusedRoute(
  q: Inquiry,
  proxy: Peer,
  refusal: RouteRefusal,
  probe: NodeCommand,
): Answer {
  return refusal.kind === 'api-too-old'
    ? oldTraefik(q, proxy, refusal, probe)
    : refusedLabels(proxy, refusal);
}

/** Traefik recorded that the daemon refused its API version. */
const oldTraefik = rule(
  'Traefik too old for the API',
  async (
    q: Inquiry,
    proxy: Peer,
    { api, replacement }: RouteRefusal & { kind: 'api-too-old' },
    probe: NodeCommand,
  ) => {
    const image = withoutDigest(proxy.Config.Image);
    const service = serviceOf(q, proxy);
    const site = { ...siteOf(q, proxy, 'main'), probe: probe.command };
    return cause(
      about(proxy, 'logs', { kind: 'traefik-api-too-old', image, api, replacement }),
      service
        ? updateFix(q, service, '--image', replacement)
        : await optionFix(site, { image: replacement }, 'image', replacement),
    );
  },
);

/** Traefik recorded why it dropped a container's or a service's route. */
const refusedLabels = rule('Traefik refused the route', (proxy: Peer, refusal: RouteRefusal) => {
  // The message about a rule repeats the rule before it gives the reason.
  const error =
    refusal.kind === 'bad-rule'
      ? refusal.error.split(`${refusal.subject}: `).at(-1)
      : 'error' in refusal && refusal.error;
  const fact = { ...refusal, kind: `traefik-${refusal.kind}`, error: messageOf(error || '') };
  return cause(about(proxy, 'logs', fact as NetFact));
});

/** Traefik recorded an address on a network that it isn't on, for this request or one that it kept waiting. */
export const ambiguousNetwork = rule(
  'Traefik chose another network',
  async (request: Request, outcome: RequestOutcome): Answer => {
    const { q, dial, at } = request;
    const entry = (await q.allEvidence('route-ambiguous')).findLast(
      (each) =>
        each.firstAt <= at &&
        at - each.at <= DIAL_TIMEOUT_US + SECOND_US &&
        (outcome === 'silent' ||
          (each.container === dial.container && each.fact.address === dial.address)),
    );
    const proxy = entry && (await peerOf(q, entry.node, entry.container, at));
    // There is no fix to try, because a trial can succeed by luck.
    return proxy && cause(about(proxy, 'networks', entry.fact));
  },
);
