/** Failed requests of `chaos traffic`. */
import {
  APP_HEADERS,
  type RequestFailure,
  type SandboxXray,
  type Stop,
  type TrafficTarget,
} from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import type { Link } from '../chain.ts';
import { because, cause, follow, link, probedBy } from '../finding.ts';
import type { Failure, Inquiry, Inspected } from '../inquiry.ts';
import { timeSpent } from '../net/account.ts';
import { sandboxesOf, type Request } from '../net/peers.ts';
import { stoppedAt, stopsOf, type Stopped } from '../net/requests.ts';
import { commandLine } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import { withoutTasks } from './mesh.ts';
import { managerOf, nodeOutage } from './nodes.ts';

const TIMEOUT_US = 2 * SECOND_US;
const SLACK_US = SECOND_US / 10;

const latest = (q: Inquiry, until: number) =>
  q.model.requests?.report.seconds.findLast(
    ({ second, firstFailure }) => firstFailure && second <= until,
  )?.firstFailure;

export function trafficFailures(q: Inquiry): Failure[] {
  const failure = latest(q, Infinity);
  return failure ? [{ subject: { type: 'request', name: 'traffic' }, at: failure.at }] : [];
}

/** A command that repeats a request or, for a service that a node can't reach, lists its tasks. */
function commandFor(
  { service, protocol, host, port, path = '', timeoutUs = 0 }: TrafficTarget,
  node: string,
): string {
  if (service) return commandLine(['docker', 'service', 'ps', service]);
  if (protocol === 'tcp') return `nc -zv -w 2 ${node} ${port}`;
  const headers = [host && `Host:${host}`, protocol === 'https' && `${APP_HEADERS.tls}:on`];
  const flags = headers.flatMap((header) => (header ? ['-H', header] : []));
  const url = `${node}:${port}${path === '/' ? '' : path}`;
  return commandLine(['curl', '-fsS', '-m', String(timeoutUs / SECOND_US), ...flags, url]);
}

/** A failed request, with the containers that had the name of the place where it failed. */
interface Failed {
  readonly q: Inquiry;
  readonly failure: RequestFailure;
  readonly target: TrafficTarget;
  readonly service: ServiceFacts | undefined;
  readonly runs: readonly SandboxXray[];
  readonly timeoutUs: number;
}

/** `chaos traffic` reports a failure. This explains a given one, or the latest up to a second or of a streak. */
export const failedTraffic = rule(
  'traffic request failed',
  async (q: Inquiry, which: RequestFailure | number | string): Answer => {
    const report = q.model.requests?.report;
    const failure =
      typeof which === 'object'
        ? which
        : typeof which === 'number'
          ? latest(q, which)
          : report?.streaks?.find(({ id }) => id === which)?.last;
    if (!failure || !report) return undefined;
    const { at, reason, where, status } = failure;
    const target: TrafficTarget = report.targets?.find(
      (each) => each.target.name === failure.target,
    )?.target ?? { name: '', port: report.port };
    const { port, timeoutUs = (!failure.target && report.timeoutUs) || TIMEOUT_US } = target;
    const node = managerOf(q);
    const followed = await q.request(failure.id ?? '');
    const path = target.path ?? followed?.rows[0].label?.split(' ')[1];
    const command = commandFor({ ...target, path, timeoutUs }, node);
    const probe = {
      node,
      command: target.service
        ? 'chaos traffic'
        : `for i in $(seq 10); do ${command} || exit 1; done`,
    };
    const dial = { node, container: undefined, host: node, address: '', port };
    const request: Request = { q, dial, at, entry: undefined, client: undefined, probe };
    const said = status
      ? ({ kind: 'traffic-status', where, port, status } as const)
      : ({ kind: 'traffic-failed', where, port, reason } as const);
    const symptom = { ...link(said, node, command), at };
    const sandboxes = await q.onAll((each) => sandboxesOf(q, each));
    const runs = sandboxes.filter(({ name, container }) => container && name === where);
    const failed = { q, failure, target, service: serviceAt(q, target), runs, timeoutUs };
    const found = await explainFailure(request, failed, symptom);
    return { ...probedBy(probe, found), traffic: failure };
  },
);

async function explainFailure(request: Request, failed: Failed, symptom: Link<Fact>) {
  const { q, failure, service, runs } = failed;
  const { at, reason, where, status, id } = failure;
  const isRun = ({ Id }: Inspected) => runs.some(({ container }) => container === Id);
  const timed = reason === 'timeout' ? await timeSpent(q, id, at, isRun) : undefined;
  if (timed?.isCause) return because(symptom, timed);
  const stop = await stopOf(failed);
  const found = stop && (await stoppedAt(request, stop));
  // "X answered with status 503" says all that the symptom does.
  if (found) return status ? found : because(symptom, found);
  if (failure.target && service && reason === 'refused')
    return because(symptom, await withoutTasks(request, service));
  return because(symptom, (await stoppedServer(failed)) ?? nodeOutage(q, where) ?? timed);
}

const serviceAt = ({ model }: Inquiry, { service, port }: TrafficTarget) =>
  model.services.find(({ name, ports, record }) =>
    service
      ? name === service
      : ports.includes(port) ||
        record.Endpoint?.Ports?.some(({ PublishedPort }) => PublishedPort === port),
  );

/** The recorded stop of the request. Traffic has no client on a node, so its stops have no dial. */
async function stopOf(failed: Failed): Promise<Stopped | undefined> {
  const {
    q,
    failure: { at },
    target: { slowUs = 0 },
    timeoutUs,
  } = failed;
  return (await stopsOf(q)).findLast(
    (each) =>
      !each.fact.dial &&
      each.firstAt <= at + SLACK_US &&
      each.at >= at - timeoutUs - slowUs - SLACK_US &&
      couldCause(each, failed),
  );
}

function couldCause({ node, fact: { stop } }: Stopped, failed: Failed): boolean {
  const {
    q,
    failure: { reason, where },
    runs,
  } = failed;
  // A packet that is lost anywhere on the way ends in a timeout.
  if (stop.why === 'unanswered')
    return reason === 'timeout' && stop.peer === nodeNamed(q.model, where)?.address;
  if (stop.why === 'dropped') return reason === 'timeout' || node === where;
  const isThere =
    'container' in stop && stop.container
      ? runs.some(({ container }) => container === stop.container)
      : node === where;
  return isThere && hasSameOutcome(stop, failed.failure) && hasSameTarget(stop, failed);
}

/** A stop is an HTTP error exactly if the failure is, and has its status. */
function hasSameOutcome(stop: Stop, { reason, status }: RequestFailure): boolean {
  if (stop.why !== 'http') return reason !== '5xx' && !status;
  return status ? stop.status === status : reason === '5xx';
}

/** A load balancer must be the target's own. A host's closed port counts only for traffic to that port. */
function hasSameTarget(stop: Stop, { service, failure, target }: Failed): boolean {
  if (stop.why === 'no-task') return !service || stop.service === service.name;
  if (stop.why === 'no-listener' && !stop.container)
    return !failure.target && stop.port === target.port;
  return true;
}

/** The connection was reset within a second of the end of the server's container. */
const stoppedServer = rule(
  'server stopped in a request',
  async ({ q, runs, failure }: Failed): Answer => {
    const { at, reason, where } = failure;
    const ended = runs.find(({ until = Infinity }) => Math.abs(until - at) < SECOND_US);
    if (reason !== 'reset' || !ended) return undefined;
    const shows = 'docker events --since 5m --until 0s';
    const cut = link({ kind: 'stopped-mid-request', task: where }, managerOf(q), shows);
    const exit = await q.explain({ type: 'container', name: ended.container });
    return exit?.isCause ? follow([cut], 'because', exit) : cause(cut);
  },
);
