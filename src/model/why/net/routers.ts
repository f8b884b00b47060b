/** Routes that Traefik drops, or sends to the wrong network. */
import { withoutDigest, type RequestOutcome, type RouteRefusal } from '../../../api';
import { SECOND_US } from '../../../lib/base';
import type { NodeCommand } from '../chain';
import { cause, type Finding } from '../finding';
import { optionFix } from '../host/fixes';
import { messageOf, siteOf } from '../host/site';
import type { Inquiry } from '../inquiry';
import { updateFix } from '../swarm/placement';
import { about, peerOf, serviceOf, type Peer, type Request } from './peers';
import type { NetFact } from './words';

/** How long Traefik waits for a server to accept a connection. */
const DIAL_TIMEOUT_US = 30 * SECOND_US;

export async function refusedRoute(
  q: Inquiry,
  proxy: Peer,
  refusal: RouteRefusal,
  probe: NodeCommand,
): Promise<Finding> {
  const say = (fact: NetFact) => about(proxy, 'logs', fact);
  if (refusal.kind === 'api-too-old') {
    const { api, replacement } = refusal;
    const image = withoutDigest(proxy.Config.Image);
    const service = serviceOf(q, proxy);
    const site = { ...siteOf(q, proxy, 'main'), probe: probe.command };
    return cause(
      say({ kind: 'traefik-api-too-old', image, api, replacement }),
      service
        ? updateFix(q, service, '--image', replacement)
        : await optionFix(site, { image: replacement }, 'image', replacement),
    );
  }
  // The message about a rule repeats the rule before it gives the reason.
  const error =
    refusal.kind === 'bad-rule'
      ? refusal.error.split(`${refusal.subject}: `).at(-1)!
      : 'error' in refusal && refusal.error;
  const fact = { ...refusal, kind: `traefik-${refusal.kind}`, error: messageOf(error || '') };
  return cause(say(fact as NetFact));
}

/** A request of Traefik to a network that it isn't attached to, or of a client that gave up waiting for it. */
export async function ambiguousNetwork(
  request: Request,
  outcome: RequestOutcome,
): Promise<Finding | undefined> {
  const { q, dial, at } = request;
  for (const node of q.nodes) {
    const entry = (await q.evidenceOf(node, 'route-ambiguous')).findLast(
      (each) =>
        each.firstAt <= at &&
        at - each.at <= DIAL_TIMEOUT_US + SECOND_US &&
        (outcome === 'silent' ||
          (each.container === dial.container && each.fact.address === dial.address)),
    );
    const proxy = entry && (await peerOf(q, node, entry.container, at));
    // There is no fix to try, because a trial can succeed by luck.
    if (entry && proxy) return cause(about(proxy, 'networks', entry.fact));
  }
  return undefined;
}
