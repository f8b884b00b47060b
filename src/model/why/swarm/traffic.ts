/** Failed requests of `chaos traffic`. */
import {
  APP_HEADERS,
  type RequestFailure,
  type SandboxXray,
  type TrafficTarget,
} from '../../../api';
import { SECOND_US } from '../../../lib/base';
import { nodeNamed } from '../../cluster/find';
import type { Link } from '../chain';
import { because, cause, follow, link, probedBy, type Finding } from '../finding';
import type { Failure, Inquiry, Inspected } from '../inquiry';
import { sandboxesOf, type Request } from '../net/peers';
import { failedRequest, stoppedAt, stopsOf, type Stopped } from '../net/requests';
import { overloadOf } from '../overload';
import { commandLine } from '../recreate';
import type { Fact } from '../words';
import { withoutTasks } from './mesh';
import { managerOf, nodeOutage } from './nodes';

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
  { service, protocol, host, port, path = '' }: TrafficTarget,
  node: string,
): string {
  if (service) return commandLine(['docker', 'service', 'ps', service]);
  if (protocol === 'tcp') return `nc -zv -w 2 ${node} ${port}`;
  const headers = [host && `Host:${host}`, protocol === 'https' && `${APP_HEADERS.tls}:on`];
  const flags = headers.flatMap((header) => (header ? ['-H', header] : []));
  return commandLine(['curl', '-fsS', '-m', '2', ...flags, `${node}:${port}${path}`]);
}

/** A proxy's own request, which it gave up when its client did. */
async function abandonedCall(q: Inquiry, proxies: readonly SandboxXray[], at: number) {
  const failed = await Promise.all(q.nodes.map((node) => q.evidenceOf(node, 'request-failed')));
  return failed
    .flat()
    .findLast(
      (each) =>
        proxies.some(({ container }) => container === each.container) &&
        ['timeout', 'silent'].includes(each.fact.outcome) &&
        each.firstAt <= at + SLACK_US &&
        each.at >= at - SLACK_US,
    );
}

/** Explains the latest failure up to the given second. */
export async function failedTraffic(q: Inquiry, second: number): Promise<Finding | undefined> {
  const failure = latest(q, second);
  if (!failure) return undefined;
  const { at, reason, where, status } = failure;
  const { report } = q.model.requests!;
  const target: TrafficTarget = report.targets?.find((each) => each.target.name === failure.target)
    ?.target ?? { name: '', port: report.port };
  const {
    port,
    timeoutUs = (!failure.target && report.timeoutUs) || TIMEOUT_US,
    slowUs = 0,
  } = target;
  const node = managerOf(q);
  const command = commandFor(target, node);
  const probe = {
    node,
    command: target.service ? 'false' : `for i in $(seq 10); do ${command} || exit 1; done`,
  };
  const dial = { node, container: undefined, host: node, address: '', port };
  const request: Request = { q, dial, at, entry: undefined, client: undefined, probe };
  const said = status
    ? ({ kind: 'traffic-status', where, port, status } as const)
    : ({ kind: 'traffic-failed', where, port, reason } as const);
  const symptom = { ...link(said, node, command), at };
  const service = q.model.services.find(({ name, ports, record }) =>
    target.service
      ? name === target.service
      : ports.includes(port) ||
        record.Endpoint?.Ports?.some(({ PublishedPort }) => PublishedPort === port),
  );
  const runs = (await Promise.all(q.nodes.map((each) => sandboxesOf(q, each))))
    .flat()
    .filter(({ name, container }) => container && name === where);
  const isRun = ({ Id }: Inspected) => runs.some(({ container }) => container === Id);
  const overload = reason === 'timeout' ? await overloadOf(q, at, isRun) : undefined;
  if (overload?.isCause) return because(symptom, overload);
  const fits = ({ node: on, fact: { stop } }: Stopped) => {
    if (stop.why === 'unanswered')
      return reason === 'timeout' && stop.peer === nodeNamed(q.model, where)?.address;
    if (stop.why === 'dropped') return reason === 'timeout' || on === where;
    if ((stop.why === 'http') !== (reason === '5xx' || Boolean(status))) return false;
    if (stop.why === 'http' && status && stop.status !== status) return false;
    if (stop.why === 'no-task' && service && stop.service !== service.name) return false;
    if (stop.why === 'no-listener' && !stop.container && (failure.target || stop.port !== port))
      return false;
    return 'container' in stop && stop.container
      ? runs.some(({ container }) => container === stop.container)
      : on === where;
  };
  const stop = (await stopsOf(q)).findLast(
    (each) =>
      !each.fact.dial &&
      each.firstAt <= at + SLACK_US &&
      each.at >= at - timeoutUs - slowUs - SLACK_US &&
      fits(each),
  );
  if (stop) {
    const found = await stoppedAt(request, stop);
    // "X answered with status 503" says all that the symptom does.
    return probedBy(probe, status && found ? found : because(symptom, found));
  }
  if (failure.target && service && reason === 'refused')
    return because(symptom, await withoutTasks(request, service));
  const upstream = reason === 'timeout' && (await abandonedCall(q, runs, at));
  if (upstream) return follow([symptom], 'and', await failedRequest(q, upstream));
  if (overload) return because(symptom, overload);
  return withoutEvidence(q, failure, symptom, runs);
}

/** A failure on which the network has nothing to say: the server stopped, or its node did. */
async function withoutEvidence(
  q: Inquiry,
  { at, reason, where }: RequestFailure,
  symptom: Link<Fact>,
  runs: readonly SandboxXray[],
): Promise<Finding> {
  const ended =
    reason === 'reset' && runs.find(({ until = Infinity }) => Math.abs(until - at) < SECOND_US);
  if (!ended) return because(symptom, nodeOutage(q, where));
  const cut = link(
    { kind: 'stopped-mid-request', task: where },
    managerOf(q),
    'docker events --since 5m --until 0s',
  );
  const exit = await q.explain({ type: 'container', name: ended.container });
  return because(symptom, exit?.isCause ? follow([cut], 'because', exit) : cause(cut));
}
