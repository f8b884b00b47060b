/** The last call that a server made before it answered with an error. */
import type { Evidence } from '../../../api/index.ts';
import { inOrder, type CallRecords, type CallRow } from '../../waterfall/index.ts';
import { open } from '../finding.ts';
import { explainRefusal } from '../host/servers.ts';
import { siteOf } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { isDialed } from '../overload.ts';
import { firstFor, rule, type Answer } from '../rule.ts';
import { about, isNamed, NOT_HTTP, peersOf, type Peer, type Request } from './peers.ts';

/** An entry stands for all its repetitions, from the first to the last. */
const isDuring = ({ startedAt, endedAt = Infinity }: CallRow, { firstAt, at }: Evidence) =>
  firstAt <= endedAt && at >= startedAt;

/** Explains a call by its client's evidence or, if that still waits, by the place where it stopped. */
export function failedCall(q: Inquiry, call: CallRow): Answer {
  return firstFor([call.from?.node ?? '', ...q.nodes], async (node) => {
    const entry = (await q.evidenceOf(node, 'request-failed', 'request-stopped')).findLast(
      (each) =>
        each.fact.dial?.container === call.from?.container &&
        each.fact.dial?.host === call.host &&
        isDuring(call, each),
    );
    return entry && q.explainEvidence(node, entry);
  });
}

export async function lastCall(request: Request, server: Peer, status: number): Answer {
  const { q, at } = request;
  const records = await q.records();
  if (!records) return undefined;
  const party = records.party(server.node, server.Id);
  const answers = inOrder(records.servedBy(party)).filter((each) => each.status === status);
  const served =
    answers.find(({ id }) => q.followed?.rows.some((row) => row.id === id)) ??
    answers.findLast(({ endedAt = Infinity }) => endedAt <= at);
  if (!served) return undefined;
  // A pool's calls have no known parent.
  const calls = records
    .callsBy(party)
    .filter(({ parent = served.id }) => parent === served.id)
    .filter(
      ({ startedAt, endedAt = Infinity }) =>
        startedAt >= served.startedAt && endedAt <= served.endedAt!,
    );
  if (calls.length === 0) return deadConnection(request, server, records);
  return firstFor(calls.toReversed(), async (call) => {
    const { outcome, to, status: answer = 0 } = call;
    if (outcome !== 'answered' || answer >= 400 || !to) return failedCall(q, call);
    const entry = (await q.evidenceOf(to.node, 'login-refused', 'query-refused')).findLast(
      (each) => each.container === to.container && isDuring(call, each),
    );
    return entry && explainRefusal(siteOf(q, server, 'other'), to.node, entry);
  });
}

/** The client made no call for the request, and none to its database since that last started. */
const deadConnection = rule(
  'no call since a restart',
  async ({ q, at }: Request, client: Peer, records: CallRecords): Answer => {
    const { node, label, Id } = client;
    const peers = await q.onAll((each) => peersOf({ q, at }, each));
    return firstFor(records.edgesOf(records.party(node, Id)), (edge) => {
      const server = peers.find(
        (peer) =>
          peer.sandbox?.listening.some(
            ({ port, program }) => port === edge.port && NOT_HTTP.has(program),
          ) &&
          (isNamed(peer, edge.host) || isDialed(q, { ...edge, node }, peer)),
      );
      const isEarlier =
        edge.lastAt > (client.sandbox?.since ?? 0) && edge.lastAt < (server?.sandbox?.since ?? 0);
      if (!server || !isEarlier) return undefined;
      return open(
        about(client, 'logs', { kind: 'connection-dead', client: label, server: server.label }),
      );
    });
  },
);
