/** Slow requests, explained from the account of their time that the waterfall and the App view read too. */
import { accountOf, isNoticed, type Part } from '../../waterfall/index.ts';
import { because, cause, link, open } from '../finding.ts';
import { shortName } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { loadLink, overloadOf, shortOfCpu } from '../overload.ts';
import { rule, type Answer } from '../rule.ts';
import { managerOf } from '../swarm/nodes.ts';
import { failedCall } from './last-call.ts';
import { serviceOf } from './peers.ts';

type Matches = Parameters<typeof overloadOf>[2];

/** The number of latest requests that speak for the present. */
const SAMPLES = 8;

/** Without the request's records, only the overload of its server is known, which `matches` finds. */
export async function timeSpent(
  q: Inquiry,
  id = '',
  at: number | undefined,
  matches: Matches,
): Answer {
  const part = (q.followed ?? (await q.request(id)))?.account.cause;
  if (!part) return overloadOf(q, at, matches);
  const found = await mainPart(q, part, at);
  return (part.kind === 'unknown' && !found.isCause && (await overloadOf(q, at, matches))) || found;
}

/** The latest slow request of `chaos traffic` whose time went to a container that matches. */
export async function slowedBy(q: Inquiry, matches: Matches): Answer {
  const records = q.model.requests?.report.rate ? await q.records() : undefined;
  const ended = records?.traffic().filter((call) => call.endedAt && isNoticed(call, records.now));
  for (const call of ended?.slice(-SAMPLES).reverse() ?? []) {
    const part = accountOf(records!, call).cause;
    const server = part?.party && (await q.container(part.party.node, part.party.container));
    if (server && part.kind !== 'failed' && matches(server, serviceOf(q, server)))
      return mainPart(q, part, undefined);
  }
  return overloadOf(q, undefined, matches);
}

/** The account gives much of the request's time to one owner. Only time in a queue is an overload. */
const mainPart = rule(
  'account of a request',
  async (q: Inquiry, part: Part, at: number | undefined) => {
    const { kind: how, party, call, us } = part;
    const server = party && (await q.container(party.node, party.container));
    const overload =
      how === 'queue' && (await overloadOf(q, at, ({ Id }) => Id === server?.Id, true));
    if (overload) return overload;
    const name = part.link?.to ?? (server ? shortName(server) : part.name);
    const other = part.link?.from ?? call.from?.name ?? call.host;
    const milliseconds = Math.round(us / 1000);
    const fact = { kind: 'time-spent', how, name, other, milliseconds } as const;
    const spent = server
      ? loadLink(server, fact, how === 'delay' ? 'chaos list' : undefined)
      : link(fact, part.link?.from ?? managerOf(q), `ping -c 3 ${part.link?.to ?? call.host}`);
    const isAnswered = call.outcome === 'answered';
    if (how === 'delay' || (isAnswered && (how === 'stopped' || how === 'link')))
      return cause(spent);
    if (how === 'queue' || how === 'work')
      return because(spent, server && (await shortOfCpu(q, server)));
    // The evidence of a call says more than that it was waited for.
    return (!isAnswered && part.path.length > 1 && (await failedCall(q, call))) || open(spent);
  },
);
