/** The `chaos traffic` command. Traffic is not a fault, so `chaos undo` and `chaos mend` leave it alone. */
import { SECOND_US, decodeUtf8 } from '../../../lib/base/index.ts';
import {
  SINGLE_METHODS,
  settingWords,
  sumOfCounts,
  type AnswerTime,
  type RequestReport,
  type SingleRequest,
  type TrafficTarget,
} from '../../../api/index.ts';
import { readClientSettings, readTarget } from '../chaos/settings.ts';
import { ChaosError, Words, formatDelay, type NodeNames } from '../chaos/words.ts';
import { CHECK_EVERY_US, MAX_RATE, type TrafficPlan } from './balancer.ts';
import { TIMEOUT_US, clientSettings } from './retries.ts';
import type { SingleOrder, Singles } from './singles.ts';

const MAX_PORT = 65535;
const MAX_SHOWN_LENGTH = 200;

/** The clients that send the requests, whether simulated or real. */
export interface TrafficSource {
  /** The highest allowed number of requests per second. */
  readonly maxRate: number;
  readonly plan: TrafficPlan | undefined;
  start(plan: TrafficPlan, cause: number): void;
  add?(target: TrafficTarget, cause: number): void;
  sendOne?(order: SingleOrder, cause: number): void;
  readonly singles?: Singles;
  targetNames?(): readonly string[];
  /** Changes the rate alone: of the target with this name, if there are targets. */
  setRate(rate: number, cause: number, name?: string): void;
  stop(): void;
  reset(): void;
  report(): RequestReport | undefined;
}

const USAGE = `usage: chaos traffic PORT RATE [/PATH] [KEY=VALUE...] [on NODE...]
       chaos traffic add NAME port=PORT [KEY=VALUE...]
       chaos traffic rate RATE [NAME]
       chaos traffic send NODE PORT METHOD /PATH [BODY [TYPE]]
       chaos traffic [status|stop|reset]`;

const NO_TRAFFIC = 'no traffic; start it with "chaos traffic PORT RATE"';

export const TRAFFIC_ROW = [
  'traffic PORT RATE',
  'send HTTP requests to a published port; see "chaos help traffic"',
] as const;

export const trafficHelp = (maxRate = MAX_RATE): string => `${USAGE}

Sends RATE HTTP requests per second (1 to ${maxRate}) to a published port, from outside
the cluster. A request fails if it is refused or reset, gets a 5xx status, or
takes more than ${TIMEOUT_US / SECOND_US} seconds. These keys change how the clients behave:

  timeout=5s     how long they wait for each attempt
  retries=3      how often they send a failed request again (default: 0)
  backoff=500ms  their wait before the first retry, which then doubles

A load balancer spreads the requests over the nodes that publish the port. It
checks them every ${CHECK_EVERY_US / SECOND_US} seconds, and skips a node that missed two checks. With "on",
the requests go straight to the named nodes, even if they are down.

  add     add one of several targets, behind a load balancer that never picks a
          bad node. Keys: service, rate, protocol, host, path, expect, timeout,
          retries, backoff, slow, keep-alive
  rate    change only the rate, and keep the counts
  send    send one request to a node; "status" then prints its answer
  status  print the counts and the time to answer (default)
  stop    stop sending requests
  reset   clear the counts
`;

/** Runs the command and returns its output. Throws `ChaosError`. */
export function trafficCommand(
  clients: TrafficSource,
  rest: readonly string[],
  names: NodeNames,
  cause: number,
): string {
  const [first = 'status'] = rest;
  if (first === '--help' || first === '-h') return trafficHelp(clients.maxRate);
  if (first === 'add') {
    if (!clients.add) throw new ChaosError('"traffic add" needs a simulated cluster', 1);
    const target = readTarget(new Words(rest.slice(1), names, USAGE), clients.maxRate);
    clients.add(target, cause);
    return `sending requests to ${target.name}\n`;
  }
  if (first === 'send') return sendOne(clients, new Words(rest.slice(1), names, USAGE), cause);
  if (first === 'rate') return changeRate(clients, new Words(rest.slice(1), names, USAGE), cause);
  if (!['status', 'stop', 'reset'].includes(first)) {
    const plan = parsePlan(rest, names, clients.maxRate);
    clients.start(plan, cause);
    return `${describePlan(plan)}\n`;
  }
  new Words(rest.slice(1), names, USAGE).end();
  if (first === 'reset') {
    clients.reset();
    return 'cleared the request counts\n';
  }
  if (first === 'stop') clients.stop();
  const singles = clients.singles?.all() ?? [];
  const counts = singles.length > 0 && !clients.plan ? '' : status(clients);
  return counts + singles.map(describeSingle).join('');
}

function sendOne(clients: TrafficSource, words: Words, cause: number): string {
  if (!clients.sendOne) throw new ChaosError('"traffic send" needs a simulated cluster', 1);
  const node = words.node();
  const port = wholeNumber(words.take('PORT'), 'PORT', MAX_PORT);
  const method = words.value('method', 'PUT', (word) => SINGLE_METHODS.find((m) => m === word));
  const path = words.value('path', '/kv/fruit', (word) => /^\/[!-~]*$/.exec(word)?.[0]);
  const text = words.peek() === undefined ? '' : words.take('BODY');
  const type = words.peek()?.includes('/') ? words.take('TYPE') : undefined;
  const body = type ? text.replace(/(%[\da-f]{2})+/gi, decodeEscapes) : text;
  words.end();
  clients.sendOne({ node, port, method, path, body, type: type ?? 'text/plain' }, cause);
  return `sent ${method} ${path} to ${node}; "chaos traffic status" prints the answer\n`;
}

const decodeEscapes = (escapes: string) =>
  decodeUtf8(Uint8Array.from(escapes.slice(1).split('%'), (hex) => parseInt(hex, 16)));

function describeSingle({
  node,
  method,
  path,
  status: code,
  failure,
  answer,
}: SingleRequest): string {
  const start = JSON.stringify(answer?.slice(0, MAX_SHOWN_LENGTH));
  const outcome = code === undefined ? (failure ?? 'waiting') : `${code} ${start}`;
  return `${method} ${path} to ${node}: ${outcome}\n`;
}

function changeRate(clients: TrafficSource, words: Words, cause: number): string {
  const rate = takeRate(words, clients.maxRate);
  const given = words.peek() && words.take('NAME');
  words.end();
  if (!clients.plan) throw new ChaosError(NO_TRAFFIC, 1);
  const targets = clients.targetNames?.() ?? [];
  const name = given ?? (targets.length === 1 ? targets[0] : undefined);
  if (name === undefined && targets.length > 0)
    throw new ChaosError(`name one of the targets after the rate: ${targets.join(', ')}`);
  if (name !== undefined && !targets.includes(name))
    throw new ChaosError(`no such target: ${name}`, 1);
  clients.setRate(rate, cause, name);
  return `${name ? `sending ${perSecond(rate)} to ${name}` : describePlan(clients.plan)}\n`;
}

const takeRate = (words: Words, maxRate: number) =>
  wholeNumber(words.take('RATE'), 'RATE (requests per second)', maxRate);

function parsePlan(all: readonly string[], names: NodeNames, maxRate: number): TrafficPlan {
  const isSetting = (word: string, i: number) => i >= 2 && /^[\w-]+=/.test(word);
  const positional = all.filter((word, i) => !isSetting(word, i));
  const words = new Words(positional, names, USAGE);
  const port = wholeNumber(words.take('PORT'), 'PORT', MAX_PORT);
  const rate = takeRate(words, maxRate);
  const path = words.peek()?.startsWith('/') ? words.take('PATH') : '/';
  const nodes = words.skip('on') ? words.nodes() : [];
  words.end();
  const settings = readClientSettings(new Words(all.filter(isSetting), names, USAGE));
  return { port, rate, path, nodes, ...clientSettings(settings) };
}

function wholeNumber(word: string, name: string, max: number): number {
  if (/^[1-9]\d*$/.test(word) && Number(word) <= max) return Number(word);
  throw new ChaosError(`${name} must be a whole number from 1 to ${max}, not "${word}"\n${USAGE}`);
}

const perSecond = (rate: number) => `${rate} ${rate === 1 ? 'request' : 'requests'} per second`;

function describePlan(plan: TrafficPlan): string {
  const { port, rate, path, nodes, timeoutUs, retries, backoffUs } = plan;
  if (rate === 0) return `traffic to port ${port} is stopped`;
  const target = `${path === '/' ? '' : `${path} on `}port ${port}`;
  const entry = nodes.length === 0 ? 'through a load balancer' : `on ${nodes.join(', ')}`;
  const settings = settingWords({
    timeout: timeoutUs === TIMEOUT_US ? undefined : formatDelay(timeoutUs),
    retries: retries || undefined,
    backoff: backoffUs ? formatDelay(backoffUs) : undefined,
  });
  const how = settings.length > 0 ? ` (${settings.join(' ')})` : '';
  return `sending ${perSecond(rate)} to ${target} ${entry}${how}`;
}

function status(clients: TrafficSource): string {
  const report = clients.report();
  if (!report) return `${NO_TRAFFIC}\n`;
  if (!report.targets) return describeCounts(describePlan(clients.plan!), report);
  return report.targets
    .map((each) =>
      describeCounts(
        each.rate > 0
          ? `sending requests to ${each.target.name}`
          : `traffic to ${each.target.name} is stopped`,
        each,
      ),
    )
    .join('\n');
}

const describeTime = ({ medianUs, p95Us }: AnswerTime) =>
  `time to answer: median ${formatDelay(medianUs)}, 95th percentile ${formatDelay(p95Us)}`;

function describeCounts(heading: string, report: RequestReport): string {
  const section = (title: string, counts: Readonly<Record<string, number>>) => [
    `${title}: ${sumOfCounts(counts)}`,
    ...Object.entries(counts).map(([name, count]) => `  ${name}: ${count}`),
  ];
  const recent = report.seconds.findLast(({ firstFailure }) => firstFailure)?.firstFailure;
  const { time, attempts = 0, answered, failed } = report;
  const isRetried = attempts > sumOfCounts(answered) + sumOfCounts(failed);
  return [
    heading,
    ...section('answered', answered),
    ...section('failed', failed),
    ...(recent ? [`recent failure: ${recent.why}`] : []),
    ...(time ? [describeTime(time)] : []),
    ...(isRetried ? [`attempts: ${attempts}`] : []),
    '',
  ].join('\n');
}
