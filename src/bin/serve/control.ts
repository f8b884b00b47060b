/**
 * The control endpoints that `serve` offers in addition to the Engine API, under `/_drydock/`:
 *
 *   POST /_drydock/chaos   "crash node2"         or {"line": "crash node2"}
 *   POST /_drydock/exec    "docker node ls"      or {"command": "cat", "stdin": "text", "node": "node2",
 *                                                     "cwd": "/a/local/folder"}
 *   POST /_drydock/wait    "service web 3/3"     or {"for": "service web 3/3", "node": "node2",
 *                                                     "seconds": 60}
 *   POST /_drydock/wait    "10"                  or {"seconds": 10}
 *   POST /_drydock/clock   {"speed": 10}         0 pauses, "max" runs as fast as possible
 *   GET  /_drydock/clock
 *   GET  /_drydock/traffic the counts of `chaos traffic`
 *   GET  /_drydock/why     the explanation of `?object=container:web`, or of the latest failure
 *   GET  /_drydock/run     the run so far, for the page, `serve --run` and `npm run replay`
 *
 * By default a command runs on the node whose port received the request. A wait returns quickly, because it
 * advances time at full speed. While the clock is paused, commands also advance time at full speed, so
 * repeating a sequence of requests always produces the same cluster state.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { stateAt, type SimulatedHost } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { parseSubject, SUBJECT_TYPES } from '../../model/why/index.ts';
import { writeRun } from '../../ui/state/run/write-run.ts';
import { UnknownWait } from './conditions.ts';
import { readBody, type Surroundings } from './bridge.ts';
import { namesOf } from './cluster.ts';
import { waitOn } from './wait.ts';
import { explainOn } from './why.ts';

/** The default timeout, in seconds of cluster time. */
const PATIENCE = 90;

/** The output of each node's last command, for lab checks that test what a command printed. */
const lastOutput = new WeakMap<SimulatedHost, Readonly<Record<string, string>>>();

interface Answer {
  readonly status: number;
  readonly text: string;
}
type Route = (
  host: SimulatedHost,
  node: string,
  text: string,
  more: { readonly query: URLSearchParams; readonly around: Surroundings | undefined },
) => Promise<Answer>;

const told = (status: number, value: unknown): Answer => ({
  status,
  text: `${JSON.stringify(value)}\n`,
});
const good = (value: unknown) => told(200, value);
const bad = (message: string, status = 400) => told(status, { message });

const ROUTES: ReadonlyMap<string, Route> = new Map<string, Route>([
  [
    'POST /_drydock/chaos',
    async (host, _node, text) => {
      const result = await host.chaos(wordsOf(text, 'line')['line'] ?? '');
      return told(result.exitCode === 0 ? 200 : 400, result);
    },
  ],
  ['POST /_drydock/exec', (host, node, text, { around }) => runCommand(host, node, text, around)],
  ['POST /_drydock/wait', wait],
  ['POST /_drydock/clock', setClock],
  ['GET /_drydock/clock', async (host) => good(await clockOf(host))],
  ['GET /_drydock/run', saveRun],
  ['GET /_drydock/traffic', traffic],
  ['GET /_drydock/why', (host, _node, _text, { query }) => why(host, query)],
]);

export async function serveControl(
  host: SimulatedHost,
  node: string,
  request: IncomingMessage,
  response: ServerResponse,
  around?: Surroundings,
): Promise<void> {
  const [path, query] = (request.url ?? '').split(/\?(.*)/);
  const text = ((await readBody(request)) ?? Buffer.alloc(0)).toString('utf8').trim();
  const route = ROUTES.get(`${request.method} ${path}`);
  const answer = route
    ? await route(host, node, text, { query: new URLSearchParams(query), around })
    : bad(`unknown endpoint: expected one of ${[...ROUTES.keys()].join(', ')}`, 404);
  response.writeHead(answer.status, { 'Content-Type': 'application/json' });
  response.end(answer.text);
}

async function saveRun(host: SimulatedHost): Promise<Answer> {
  const { run } = await host.saveRest(0, 0);
  try {
    return { status: 200, text: writeRun(run) };
  } catch (error) {
    return bad((error as Error).message, 409);
  }
}

async function traffic(host: SimulatedHost): Promise<Answer> {
  const { requests } = await stateAt(host, (await host.clock()).now);
  const { answered = {}, failed = {}, seconds = [], time, attempts = 0 } = requests ?? {};
  return good({ answered, failed, seconds, time, attempts });
}

async function why(host: SimulatedHost, query: URLSearchParams): Promise<Answer> {
  const other = [...query.keys()].find((name) => name !== 'object');
  if (other !== undefined) return bad(`unknown parameter "${other}": expected "object"`);
  const object = query.get('object') ?? '';
  const subject = parseSubject(object);
  if (object !== '' && !subject)
    return bad(
      `invalid object "${object}": expected TYPE:NAME, where TYPE is one of ${SUBJECT_TYPES.join(', ')}`,
    );
  const explanation = await explainOn(host, subject);
  return explanation ? good(explanation) : bad(`no such object: ${object}`, 404);
}

async function runCommand(
  host: SimulatedHost,
  own: string,
  text: string,
  around: Surroundings | undefined,
): Promise<Answer> {
  const { command: line = '', stdin = '', node = own, cwd } = wordsOf(text, 'command');
  if (!(await namesOf(host)).includes(node)) return bad(`no such node: ${node}`);
  const command = (await around?.beforeCommand(line, cwd)) ?? line;
  if (typeof command !== 'string') return bad(command.message, command.status);
  const { exitCode = null, stdout, stderr } = await host.exec({ node, command, stdin });
  await around?.settled();
  lastOutput.set(host, { ...lastOutput.get(host), [node]: stdout + stderr });
  return good({ exitCode, stdout, stderr });
}

async function wait(host: SimulatedHost, own: string, text: string): Promise<Answer> {
  const { for: what, node = own, seconds } = wordsOf(text, 'for');
  const isTime = what === undefined || /^\d+([.]\d+)?$/.test(what);
  const time = Number((isTime && what) || (seconds ?? PATIENCE));
  if (!(time >= 0 && time < Infinity))
    return bad(`invalid duration "${seconds}": expected a number of seconds`);
  if (!(await namesOf(host)).includes(node)) return bad(`no such node: ${node}`);
  if (isTime) {
    const { now } = await host.clock();
    await host.runTo(now + Math.round(time * SECOND_US));
    return good(await clockOf(host));
  }
  try {
    const printed = lastOutput.get(host) ?? {};
    if (await waitOn(host, { condition: what, node, seconds: time, printed }))
      return good(await clockOf(host));
    return bad(`timed out after ${time} s waiting for "${what}"`, 409);
  } catch (error) {
    if (error instanceof UnknownWait) return bad(error.message);
    throw error;
  }
}

async function setClock(host: SimulatedHost, _node: string, text: string): Promise<Answer> {
  const speed = speedOf(text);
  if (speed === undefined)
    return bad('invalid body: expected {"speed": NUMBER} or {"speed": "max"}');
  if (speed === 0) host.pause();
  else {
    host.setSpeed(speed);
    host.resume();
  }
  return good(await clockOf(host));
}

/** Returns the clock's state for a JSON response. JSON can't represent infinity, so unlimited speed is "max". */
async function clockOf(host: SimulatedHost): Promise<unknown> {
  const { now, speed, paused } = await host.clock();
  return { now, paused, speed: speed === Infinity ? 'max' : speed };
}

/**
 * Parses a JSON object and converts its values to strings. Text that is not a JSON object is returned as `{
 * [key]: text }`.
 */
function wordsOf(text: string, key: string): Readonly<Record<string, string | undefined>> {
  const value = parseJson(text);
  if (typeof value !== 'object' || value === null) return text === '' ? {} : { [key]: text };
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, String(each)]));
}

function speedOf(text: string): number | undefined {
  const value = parseJson(text);
  if (typeof value !== 'object' || value === null || !('speed' in value)) return undefined;
  if (value.speed === 'max') return Infinity;
  return typeof value.speed === 'number' && value.speed >= 0 ? value.speed : undefined;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}
