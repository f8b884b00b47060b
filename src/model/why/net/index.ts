/** The rules for requests, networks and swarms. */
import { flowOfCall, isFailedCall } from '../../../api/index.ts';
import type { Dial, Evidence, FailedRequest, Stop } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import type { CallRow } from '../../waterfall/index.ts';
import type { Subject } from '../chain.ts';
import { serviceSurprise } from '../history/services.ts';
import { deathInService } from '../host/deaths.ts';
import { shortName } from '../host/site.ts';
import type { Area, Failure, Inquiry, Inspected } from '../inquiry.ts';
import { projectOf } from '../recreate.ts';
import type { Answer } from '../rule.ts';
import { swarmCommand } from '../swarm/commands.ts';
import { withNetworkFault } from '../swarm/links.ts';
import { explainNode, managerOf } from '../swarm/nodes.ts';
import { failedJoin } from '../refusals/joins.ts';
import { rejoinedNode } from '../swarm/rejoined.ts';
import { explainService, swarmFailures } from '../swarm/services.ts';
import { withPolicy } from '../swarm/slots.ts';
import { strandedData } from '../swarm/surprises.ts';
import { explainTask, findTask, hasEnded, strayTask } from '../swarm/tasks.ts';
import { failedTraffic, trafficFailures } from '../swarm/traffic.ts';
import { endlessWaits, explainWait, UNFINISHED } from '../swarm/waiting.ts';
import { slowedBy, timeSpent } from './account.ts';
import { browserRequest } from './browser.ts';
import { targetOf } from './peers.ts';
import { refusedNetwork, refusedPort, refusedSubnet, usedNetwork } from './refusals.ts';
import { failedRequest, isOvercome, isReset, stopsOf } from './requests.ts';

export const NET_RULES: Area = { explain, failures, evidence, command };

/** The failed requests that a user may ask about, oldest first. Those of dockerd and of probes are routine. */
async function requestsOf(q: Inquiry): Promise<Evidence<FailedRequest>[]> {
  const seen = await q.allEvidence('request-failed');
  const found: Evidence<FailedRequest>[] = [];
  for (const entry of seen)
    if (
      entry.program !== 'dockerd' &&
      entry.fact.outcome !== 'no-socket' &&
      !(entry.container && entry.cause === 0) &&
      !(await isOvercome(q, entry))
    )
      found.push(entry);
  // A client that is still waiting hasn't seen its request fail.
  for (const entry of await stopsOf(q)) {
    const { dial, stop } = entry.fact;
    if (
      !dial?.port ||
      (stop.why !== 'dropped' && (stop.why !== 'no-listener' || stop.address === dial.address)) ||
      seen.some(
        ({ fact }) => fact.dial.node === dial.node && targetOf(fact.dial) === targetOf(dial),
      )
    )
      continue;
    found.push({ ...entry, at: entry.firstAt, fact: failureAt(dial, stop) });
  }
  return found.sort((a, b) => a.at - b.at);
}

/** The failure that a stop means for a client that recorded none. */
function failureAt(dial: Dial, stop: Stop): FailedRequest {
  const kind = 'request-failed';
  const hasConnected = /^(hung|no-listener|http)$/.test(stop.why);
  if (stop.why !== 'dropped')
    return { kind, dial, outcome: hasConnected ? 'silent' : 'unreachable' };
  if (isReset(stop)) return { kind, dial, outcome: 'closed' };
  return { kind, dial, outcome: 'traffic' in stop.drop ? 'unreachable' : 'silent' };
}

/**
 * A request is named by its call's ID, its flow, its target or its port. `traffic`, `traffic-SECOND` and
 * `traffic-STREAK` are `chaos traffic`.
 */
async function explainRequest(q: Inquiry, { name, node }: Subject): Answer {
  if (q.source.browsed && q.isAsked)
    return browserRequest(q, q.source.browsed, await requestsOf(q));
  if (name && flowOfCall(name) !== name) return explainCall(q, name);
  const traffic = /^traffic(?:-(\d+)|-(\w+\/.*))?$/.exec(name ?? '');
  if (traffic) return failedTraffic(q, traffic[2] ?? Number(traffic[1] ?? Infinity));
  const entry = (await requestsOf(q)).findLast(
    ({ flow, fact: { dial } }) =>
      (node ?? dial.node) === dial.node &&
      [undefined, flow, targetOf(dial), dial.host, `dns ${dial.host}`, String(dial.port)].includes(
        name,
      ),
  );
  if (entry) return failedRequest(q, entry);
  return name === String(q.model.requests?.report.port) ? failedTraffic(q, Infinity) : undefined;
}

const isFailed = ({ outcome }: CallRow) => outcome !== 'lost' && isFailedCall(outcome);

async function explainCall(q: Inquiry, id: string): Answer {
  const { rows = [] } = (await q.request(id)) ?? {};
  const [root] = rows;
  if (root && !isFailed(root)) return timeSpent(q, id, root.endedAt, () => false);
  if (root && !root.from && !root.client?.isSingle) {
    const { failure } = root.client ?? {};
    return failedTraffic(
      q,
      failure && 'at' in failure ? failure : Math.floor(root.startedAt / SECOND_US),
    );
  }
  const failed = rows.find((row) => row.from && isFailed(row));
  if (!failed) return root && timeSpent(q, id, root.endedAt, () => false);
  // A lookup has no connection.
  const name = failed.target === failed.host ? failed.host : flowOfCall(failed.id);
  return explainRequest(q, { type: 'request', name, node: failed.from!.node });
}

/** A container by its own name, its task's or its Compose service's. */
async function busyContainer(q: Inquiry, { name = '', node }: Subject) {
  const isNamed = (each: Inspected) =>
    [each.Id, each.name, shortName(each), projectOf(each)?.service].includes(name);
  if (!q.isAsked) return undefined;
  return slowedBy(q, (each) => isNamed(each) && (node ?? each.node) === each.node);
}

async function explain(q: Inquiry, subject: Subject): Answer {
  const { type, name } = subject;
  if (type === 'request') return explainRequest(q, subject);
  if (name === undefined) return undefined;
  if (type === 'node') {
    const own = (await explainNode(q, name)) ?? rejoinedNode(q, managerOf(q), name);
    return q.isAsked ? withNetworkFault(q, name, own) : own;
  }
  if (type === 'volume')
    return (await Promise.all(q.model.services.map((each) => strandedData(q, each, name)))).find(
      Boolean,
    );
  const task =
    type === 'task' ? findTask(q, name) : type === 'container' && q.isAsked && strayTask(q, name);
  if (task) return withPolicy(q, task, await explainTask(q, task)) ?? busyContainer(q, subject);
  const service =
    type === 'service' && q.model.services.find((each) => [each.id, each.name].includes(name));
  if (!service)
    return type === 'container' || type === 'service' ? busyContainer(q, subject) : undefined;
  const found = await explainService(q, service);
  // A present delay or overload matters more than a task that was lost, unless it is what kills the tasks.
  const isKept = found?.links.some(({ fact }) => fact.kind === 'overloaded');
  const overload = q.isAsked && !isKept && (await slowedBy(q, (_, of) => of === service));
  if (overload || found) return overload || found;
  const sent = (await requestsOf(q)).findLast(
    ({ container }) => container && service.tasks.some((each) => each.container?.id === container),
  );
  if (sent) return failedRequest(q, sent);
  const stranded = await strandedData(q, service);
  if (stranded || !q.isAsked) return stranded;
  return (await deathInService(q, service)) ?? serviceSurprise(q, service);
}

async function failures(q: Inquiry): Promise<Failure[]> {
  // The requests of a task that has ended are part of its service's explanation.
  const ended = new Set(
    q.model.services
      .flatMap(({ history }) => history.filter(hasEnded))
      .map(({ container }) => container?.id),
  );
  const requests = (await requestsOf(q))
    .filter(({ container }) => !container || !ended.has(container))
    .map(({ fact: { dial }, at, firstAt, isByCommand, cause: input }): Failure => ({
      subject: { type: 'request', name: targetOf(dial), node: dial.node },
      // A container that keeps retrying mustn't hide every later failure.
      at: dial.container && !isByCommand ? firstAt : at,
      cause: input,
    }));
  return [...requests, ...trafficFailures(q), ...endlessWaits(q), ...(await swarmFailures(q))];
}

async function evidence(q: Inquiry, node: string, entry: Evidence): Answer {
  const { fact } = entry;
  if (fact.kind === 'request-failed') {
    const failed = { ...entry, fact };
    return (await isOvercome(q, failed)) ? undefined : failedRequest(q, failed);
  }
  if (fact.kind === 'request-stopped')
    return fact.dial && failedRequest(q, { ...entry, fact: failureAt(fact.dial, fact.stop) });
  if (fact.kind === 'bind-failed' || fact.kind === 'publish-failed')
    return refusedPort(q, node, entry, fact);
  if (fact.kind === 'network-refused') return refusedNetwork(q, node, entry, fact);
  if (fact.kind === 'subnet-refused') return refusedSubnet(q, node, fact);
  if (fact.kind === 'network-in-use') return usedNetwork(node, fact);
  return fact.kind === 'join-failed' ? failedJoin(q, node, { ...entry, fact }) : undefined;
}

const UNANSWERED: readonly FailedRequest['outcome'][] = ['silent', 'timeout', 'unreachable'];

async function command(q: Inquiry, facts: CommandFacts): Answer {
  const found = (await explainWait(q, facts)) ?? (await swarmCommand(q, facts));
  if (found || !UNFINISHED.has(facts.status)) return found;
  const hung = (await requestsOf(q)).findLast(
    ({ cause: input, fact }) => input === facts.id && UNANSWERED.includes(fact.outcome),
  );
  return hung && failedRequest(q, hung);
}
