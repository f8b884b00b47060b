/** ab: benchmarks one URL with many concurrent requests. Models ApacheBench 2.3. */
import { parseHead } from '../../../api/index.ts';
import { concatBytes, decodeUtf8, encodeUtf8, squareRoot } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

const BANNER = `This is ApacheBench, Version 2.3 <$Revision: 1903618 $>
Copyright 1996 Adam Twiss, Zeus Technology Ltd, http://www.zeustech.net/
Licensed to The Apache Software Foundation, http://www.apache.org/

`;

interface Target {
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

function targetOf(text: string): Target | undefined {
  const [, host, port, path] = /^(?:http:\/\/)?([^/:]+)(?::(\d+))?(\/.*)$/.exec(text) ?? [];
  return host === undefined ? undefined : { host, port: Number(port ?? 80), path: path! };
}

/** A request in flight. */
interface Call {
  readonly fd: number;
  readonly beganUs: number;
  /** Undefined while it is connecting. */
  readonly connectedUs: number | undefined;
  readonly isReused: boolean;
  readonly firstUs: number;
  readonly bytes: number;
  /** The start of the response, up to the end of its headers. */
  readonly head: string;
}

interface Result {
  readonly connect: number;
  readonly wait: number;
  readonly whole: number;
  readonly bytes: number;
  readonly body: number;
  readonly isGood: boolean;
  readonly isKept: boolean;
}

interface State {
  readonly started: number;
  readonly calls: readonly Call[];
  readonly results: readonly Result[];
  readonly server: string;
}

const usOf = function* (): Sys<number> {
  return (yield* sys.clock()).monotonicUs;
};

interface Plan {
  readonly address: string;
  readonly target: Target;
  readonly request: Uint8Array;
  readonly count: number;
  readonly together: number;
  /** `-k` */
  readonly keepsAlive: boolean;
  readonly isHead: boolean;
  /** `-s`: the longest time in which nothing happens. */
  readonly timeoutUs: number;
}

/** Starts a request, on a kept connection if one is given. */
function* begin({ address, target, request }: Plan, kept?: number): Sys<Call> {
  const beganUs = yield* usOf();
  const isReused = kept !== undefined;
  // A connection that has been closed shows when it is read.
  if (isReused) yield* sys.attempt(sys.write(kept, request), 'EPIPE', 'ECONNRESET');
  const fd = kept ?? (yield* sys.startConnect(address, target.port));
  const connectedUs = isReused ? beganUs : undefined;
  return { fd, beganUs, connectedUs, isReused, firstUs: 0, bytes: 0, head: '' };
}

function resultOf(call: Call, endUs: number, isKept: boolean): Result {
  const { beganUs, connectedUs = endUs } = call;
  const end = call.head.indexOf('\r\n\r\n');
  return {
    connect: connectedUs - beganUs,
    wait: (call.firstUs || endUs) - connectedUs,
    whole: endUs - beganUs,
    bytes: call.bytes,
    body: end < 0 ? 0 : call.bytes - end - 4,
    isGood: / 2\d\d /.test(call.head.slice(0, 14)),
    isKept,
  };
}

/** Whether the response is complete, and says that its connection stays open. */
function isKept({ head, bytes }: Call, { keepsAlive, isHead }: Plan): boolean {
  const end = head.indexOf('\r\n\r\n');
  if (!keepsAlive || end < 0 || !/keep-alive/i.test(head.slice(0, end))) return false;
  const length = isHead ? 0 : Number(parseHead(head.slice(0, end)).headers['content-length'] ?? 0);
  return bytes >= end + 4 + length;
}

/** Continues a call whose descriptor is ready. Returns undefined at the end of its connection. */
function* advance(call: Call, plan: Plan): Sys<Call | undefined> {
  if (call.connectedUs === undefined) {
    const fd = yield* sys.finishConnect(call.fd);
    const connectedUs = yield* usOf();
    yield* sys.write(fd, plan.request);
    return { ...call, fd, connectedUs };
  }
  const part = yield* sys.read(call.fd);
  if (part.length === 0) return undefined;
  const isHead = !call.head.includes('\r\n\r\n');
  const head = isHead ? decodeUtf8(concatBytes([encodeUtf8(call.head), part])) : call.head;
  const firstUs = call.firstUs || (yield* usOf());
  return { ...call, head, firstUs, bytes: call.bytes + part.length };
}

function* runCalls(tool: Context, plan: Plan): Sys<State> {
  const { count, together } = plan;
  let state: State = { started: 0, calls: [], results: [], server: '' };
  const step = count > 150 ? Math.max(Math.floor(count / 10), 100) : Infinity;
  while (state.results.length < count) {
    state = yield* sys.turn('ab', state);
    const calls = [...state.calls];
    let { started, server } = state;
    for (; calls.length < together && started < count; started++) calls.push(yield* begin(plan));
    const entries = calls.map(({ fd }) => ({ fd, read: true }));
    const ready = yield* sys.poll(entries, plan.timeoutUs);
    const results = [...state.results];
    if (ready.length === 0) return yield* timeOut(tool, results.length);
    for (const { fd } of ready) {
      const [before] = calls.splice(
        calls.findIndex((call) => call.fd === fd),
        1,
      ) as [Call];
      const call = yield* advance(before, plan);
      if (call && !isKept(call, plan)) {
        calls.push(call);
        continue;
      }
      if (call && started < count) {
        calls.push(yield* begin(plan, fd));
        started++;
      } else yield* sys.close(fd);
      // A request on a connection that the server had closed doesn't count.
      if (!call && before.isReused && before.bytes === 0) {
        started--;
        continue;
      }
      results.push(resultOf(call ?? before, yield* usOf(), call !== undefined));
      server ||= /^Server: (.*?)\r?$/im.exec((call ?? before).head)?.[1] ?? '';
      if (results.length % step === 0) yield* tool.say(`Completed ${results.length} requests\n`);
    }
    state = { started, calls, results, server };
  }
  return state;
}

function* timeOut(tool: Context, done: number): Sys<never> {
  yield* tool.say('apr_pollset_poll: The timeout specified has expired (70007)\n');
  if (done > 0) yield* tool.print(`Total of ${done} requests completed\n`);
  throw new ToolExit(119);
}

const ms = (us: number) => Math.round(us / 1000);

function timesTable(results: readonly Result[]): string {
  const row = (name: string, pick: (result: Result) => number) => {
    const all = results.map(pick).sort((a, b) => a - b);
    const mean = all.reduce((sum, us) => sum + us, 0) / all.length;
    const squares = all.reduce((sum, us) => sum + (us - mean) * (us - mean), 0);
    const spread = squareRoot(squares / Math.max(all.length - 1, 1));
    const median = all[Math.floor(all.length / 2)]!;
    const cells = [ms(all[0]!), ms(mean), (spread / 1000).toFixed(1), ms(median), ms(all.at(-1)!)];
    const widths = [5, 4, 5, 6, 7];
    return `${name.padEnd(11)}${cells.map((cell, i) => String(cell).padStart(widths[i]!)).join(' ')}\n`;
  };
  return (
    '\nConnection Times (ms)\n              min  mean[+/-sd] median   max\n' +
    row('Connect:', ({ connect }) => connect) +
    row('Processing:', ({ whole, connect }) => whole - connect) +
    row('Waiting:', ({ wait }) => wait) +
    row('Total:', ({ whole }) => whole)
  );
}

function percentiles(results: readonly Result[]): string {
  const all = results.map(({ whole }) => whole).sort((a, b) => a - b);
  const lines = [50, 66, 75, 80, 90, 95, 98, 99, 100].map((part) => {
    const at = part === 100 ? all.length - 1 : Math.floor((all.length * part) / 100);
    const end = part === 100 ? ' (longest request)' : '';
    return `${String(part).padStart(4)}% ${String(ms(all[at]!)).padStart(6)}${end}\n`;
  });
  return `\nPercentage of the requests served within a certain time (ms)\n${lines.join('')}`;
}

function report(
  { results, server }: State,
  { target, together, count, keepsAlive }: Plan,
  us: number,
): string {
  const sum = (pick: (result: Result) => number) =>
    results.reduce((all, one) => all + pick(one), 0);
  const length = results[0]!.body;
  const failed = results.filter(({ body }) => body !== length).length;
  const odd = results.filter(({ isGood }) => !isGood).length;
  const seconds = us / 1e6;
  const line = (name: string, text: string) => `${`${name}:`.padEnd(24)}${text}\n`;
  const lengths = `   (Connect: 0, Receive: 0, Length: ${failed}, Exceptions: 0)\n`;
  return (
    `\n\n${line('Server Software', server)}${line('Server Hostname', target.host)}` +
    `${line('Server Port', String(target.port))}\n${line('Document Path', target.path)}` +
    `${line('Document Length', `${length} bytes`)}\n${line('Concurrency Level', String(together))}` +
    line('Time taken for tests', `${seconds.toFixed(3)} seconds`) +
    line('Complete requests', String(count)) +
    line('Failed requests', String(failed)) +
    (failed > 0 ? lengths : '') +
    (odd > 0 ? line('Non-2xx responses', String(odd)) : '') +
    (keepsAlive ? line('Keep-Alive requests', String(sum((one) => Number(one.isKept)))) : '') +
    line('Total transferred', `${sum(({ bytes }) => bytes)} bytes`) +
    line('HTML transferred', `${sum(({ body }) => body)} bytes`) +
    line('Requests per second', `${(count / seconds).toFixed(2)} [#/sec] (mean)`) +
    line('Time per request', `${((us * together) / count / 1000).toFixed(3)} [ms] (mean)`) +
    line(
      'Time per request',
      `${(us / count / 1000).toFixed(3)} [ms] (mean, across all concurrent requests)`,
    ) +
    line(
      'Transfer rate',
      `${(sum(({ bytes }) => bytes) / 1024 / seconds).toFixed(2)} [Kbytes/sec] received`,
    ) +
    timesTable(results) +
    (count > 1 ? percentiles(results) : '')
  );
}

function* refuse(tool: Context, text: string): Sys<never> {
  yield* tool.say(`ab: ${text}\nUsage: ab [options] [http[s]://]hostname[:port]/path\n`);
  throw new ToolExit(22);
}

function* bodyOf(tool: Context, path: string | undefined): Sys<Uint8Array | undefined> {
  const bytes = path === undefined ? undefined : yield* sys.attempt(sys.readFile(path));
  if (!(bytes instanceof SysError)) return bytes;
  yield* tool.say(`ab: Could not open POST data file (${path}): ${errnoText(bytes.errno)}\n`);
  throw new ToolExit(2);
}

function* runAb(tool: Context): Sys<number> {
  const { flags, values, all, operands } = yield* tool.options({
    short: 'n:c:t:s:b:B:p:u:T:v:wix:y:z:C:H:A:P:X:VkdSqlg:e:rm:hIZ:f:E:',
    refused: 'Xt',
  });
  const [url, more] = operands;
  if (url === undefined || more !== undefined)
    return yield* refuse(tool, 'wrong number of arguments');
  if (url.startsWith('https:')) return yield* tool.notSimulated('https');
  const target = targetOf(url);
  if (!target) return yield* refuse(tool, 'invalid URL');
  const body = yield* bodyOf(tool, values.get('p') ?? values.get('u'));
  const count = Number(values.get('n') ?? 1);
  const together = Number(values.get('c') ?? 1);
  if (!(count >= 1) || !(together >= 1)) return yield* refuse(tool, 'Invalid number of requests');
  if (together > count)
    return yield* refuse(
      tool,
      'Cannot use concurrency level greater than total number of requests',
    );
  yield* tool.print(
    `${BANNER}Benchmarking ${target.host} (be patient)${count > 150 ? '\n' : '...'}`,
  );
  yield* tool.flush();
  const found = yield* sys.attemptExcept(sys.resolve(target.host), 'EINTR');
  if (found instanceof SysError) {
    yield* tool.say(`ab: Could not resolve host ${target.host}: Name or service not known (2)\n`);
    return 1;
  }
  const headers = all.flatMap(([flag, value]) => (flag === 'H' ? [`${value!}\r\n`] : []));
  const cookies = all.flatMap(([flag, value]) => (flag === 'C' ? [`Cookie: ${value!}\r\n`] : []));
  const port = target.port === 80 ? '' : `:${target.port}`;
  const sent = body
    ? `Content-length: ${body.length}\r\nContent-type: ${values.get('T') ?? 'text/plain'}\r\n`
    : '';
  const usual = flags.has('p') ? 'POST' : flags.has('u') ? 'PUT' : flags.has('i') ? 'HEAD' : 'GET';
  const head = encodeUtf8(
    `${values.get('m') ?? usual} ${target.path} HTTP/1.0\r\n${flags.has('k') ? 'Connection: Keep-Alive\r\n' : ''}${cookies.join('')}${sent}` +
      `Host: ${target.host}${port}\r\nUser-Agent: ApacheBench/2.3\r\nAccept: */*\r\n${headers.join('')}\r\n`,
  );
  const request = concatBytes(body ? [head, body] : [head]);
  const plan = {
    address: found.addresses[0]!,
    target,
    request,
    count,
    together,
    keepsAlive: flags.has('k'),
    isHead: usual === 'HEAD',
    timeoutUs: (Number(values.get('s')) || 30) * 1e6,
  };
  const beganUs = yield* usOf();
  const state = yield* sys.attemptExcept(runCalls(tool, plan), 'EINTR');
  if (state instanceof SysError) {
    yield* tool.say(
      `apr_socket_recv: ${errnoText(state.errno)} (${state.errno === 'ECONNREFUSED' ? 111 : 104})\n`,
    );
    return state.errno === 'ECONNREFUSED' ? 111 : 104;
  }
  yield* tool.flush();
  if (count > 150) yield* tool.say(`Finished ${count} requests\n`);
  else yield* tool.print('..done\n');
  yield* tool.print(report(state, plan, Math.max((yield* usOf()) - beganUs, 1)));
  return 0;
}

export const ab: Tool = { name: 'ab', run: runAb };
