/** Tests for pages connected to the backend, using this host's terminals and a plain server as the engine. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { RandomStream, fromJson, takeFaults, toJson } from '../../lib/base/index.ts';
import type { FromBackend, FromCluster, ToCluster } from '../../host/index.ts';
import { createRealHost } from '../../host/create.ts';
import type { RealCluster } from '../engine/cluster.ts';
import { readOptions } from '../options.ts';
import { openPty } from '../cluster/pty.ts';
import { Access } from './access.ts';
import type { Audit } from './audit.ts';
import type { Clusters, Listener } from './clusters.ts';
import { startHttpServer } from './http.ts';

const folder = mkdtempSync(join(tmpdir(), 'page-link-'));
const socket = join(folder, 'api.sock');
const access = new Access(new Uint8Array(32));
const engine = createServer((asked, answer) => answer.end(`${asked.method} ${asked.url}`));
/** A program that reports that it is running and never reads its input. */
const DEAF = ['sh', '-c', 'stty -icanon -echo; echo ready; exec sleep 1000'];
const machine = {
  power: 'on',
  socket,
  openTerminal: (cols: number, rows: number) => openPty(DEAF, cols, rows),
};
/** Set up a fake node whose shell exits without notifying the backend. `late` resolves when it exits. */
const { promise: late, resolve: tellLate } = Promise.withResolvers<void>();
const ended = {
  power: 'on',
  socket,
  openTerminal: (cols: number, rows: number) => {
    const shell = openPty(['true'], cols, rows);
    shell.onExit(() => tellLate());
    return Object.create(shell, { onExit: { value: () => undefined } }) as typeof shell;
  },
};
const flooded = {
  power: 'on',
  socket,
  openTerminal: (cols: number, rows: number) => openPty(['yes'], cols, rows),
};
const machines = new Map<string, unknown>([
  ['node3', flooded],
  ['node1', machine],
  ['node2', ended],
]);
const cluster = {
  version: 0,
  nodes: [],
  links: [],
  refuses: {},
  screens: () => [],
  machine: (name: string) => machines.get(name),
} as unknown as RealCluster;
const session = {
  cluster: () => Promise.resolve(cluster),
  touch: () => undefined,
  ageMs: () => 0,
  leave: () => undefined,
};
let listener: Listener;
const clusters = {
  kindFor: () => 'rooms',
  open: new Map(),
  of: (_member: string, page: Listener) => ((listener = page), session),
};

let server: Awaited<ReturnType<typeof startHttpServer>>;
let host = '';
beforeAll(async () => {
  writeFileSync(join(folder, 'index.html'), '<html lang="en">');
  await new Promise<void>((resolve) => engine.listen(socket, resolve));
  server = await startHttpServer({
    options: readOptions(['--port', '0']),
    page: folder,
    access,
    clusters: clusters as unknown as Clusters,
    audit: { note: () => undefined } as unknown as Audit,
  });
  host = `127.0.0.1:${(server.server.address() as AddressInfo).port}`;
});
afterAll(async () => {
  await server.close();
  engine.close();
  rmSync(folder, { recursive: true });
});

type Told = Exclude<FromBackend, { batch: unknown }> | FromCluster;

/** A fake browser page that connects to the backend and starts its cluster. */
class Page {
  private readonly told: Told[] = [];
  private wake: () => void = () => undefined;
  /** The reason the backend rejected this page's connection. */
  reason: string | undefined;
  private readonly socket = new WebSocket(`ws://${host}/cluster`, {
    headers: {
      origin: `http://${host}`,
      cookie: access.cookie({ id: 'a1', role: 'student' }, false).split(';')[0]!,
    },
  });

  static async open(plan = {}): Promise<Page> {
    const page = new Page();
    page.socket.on('message', (text: Buffer) => {
      const message = fromJson(text.toString()) as FromBackend;
      page.told.push(...('batch' in message ? message.batch : [message]));
      page.wake();
    });
    page.socket.on('close', (_code, reason: Buffer) => {
      page.reason = reason.toString();
      page.wake();
    });
    await new Promise((resolve) => page.socket.on('open', resolve));
    page.say(toJson({ call: 0, name: 'start', args: [{ scenario: { nodes: 1 }, ...plan }] }));
    await page.hear((each) => 'answer' in each);
    return page;
  }

  /** The number of characters of terminal output that have arrived but that the test hasn't read yet. */
  get waiting(): number {
    const texts = this.told.map((each) => ('data' in each ? each.data.length : 0));
    return texts.reduce((sum, length) => sum + length, 0);
  }

  say(text: string): void {
    this.socket.send(text);
  }

  post(...batch: readonly ToCluster[]): void {
    this.say(toJson({ batch }));
  }

  /**
   * Waits for the first unread message that satisfies `isIt` and returns it. Returns undefined if the server
   * rejected the connection.
   */
  async hear(isIt: (message: Told) => boolean): Promise<Told | undefined> {
    for (;;) {
      const at = this.told.findIndex(isIt);
      if (at >= 0) return this.told.splice(at, 1)[0]!;
      if (this.reason !== undefined) return undefined;
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }

  close(): Promise<unknown> {
    if (this.reason !== undefined) return Promise.resolve();
    const closed = new Promise((resolve) => this.socket.on('close', resolve));
    this.socket.close();
    return closed;
  }
}

const isKind = (kind: FromCluster['kind']) => (message: Told) =>
  'kind' in message && message.kind === kind;

const BODY = { headers: {}, body: new Uint8Array() };

it("keeps serving others while a program doesn't read a paste", async () => {
  const page = await Page.open();
  const shell = { node: 'node1', terminal: 't1' };
  page.post({ kind: 'terminal-open', ...shell, cols: 80, rows: 24 });
  await page.hear(isKind('terminal'));
  page.post({ kind: 'terminal-data', ...shell, data: 'a line of a paste\r'.repeat(2300) });
  const other = await Page.open();
  expect((await fetch(`http://${host}/healthz`)).status).toBe(200);
  page.post({ kind: 'terminal-close', ...shell });
  await page.hear(isKind('terminal-closed'));
  await Promise.all([page.close(), other.close()]);
});

it('holds back output until the page has rendered what it got', { tags: ['slow'] }, async () => {
  const page = await Page.open();
  const shell = { node: 'node3', terminal: 't1' };
  page.post({ kind: 'terminal-open', ...shell, cols: 80, rows: 24 });
  let length = 0;
  const more = async () => {
    const told = await page.hear(isKind('terminal'));
    if (!told || !('data' in told)) throw new Error(`turned away: ${page.reason}`);
    length += told.data.length;
  };
  while (length < 32_768) await more();
  // Make many round trips, so that a lot of output could have arrived in the meantime.
  for (let call = 1; call <= 200; call++) {
    page.say(toJson({ call, name: 'stop', args: [] }));
    await page.hear((each) => 'answer' in each && each.answer === call);
  }
  expect(length + page.waiting).toBeLessThan(200_000);
  page.post({ kind: 'terminal-drawn', ...shell, length: length + page.waiting });
  const before = length + page.waiting;
  while (length <= before) await more();
  await page.close();
});

it('sends an update only when the page has drawn the last', { tags: ['slow'] }, async () => {
  const slow = await Page.open({ awaitsDrawing: true });
  const other = await Page.open();
  await slow.hear(isKind('draw'));
  await slow.hear(isKind('update'));
  for (let change = 0; change < 4; change++) {
    Object.assign(cluster, { version: cluster.version + 1 });
    await other.hear(isKind('update'));
  }
  slow.say(toJson({ call: 1, name: 'stop', args: [] }));
  expect(await slow.hear(() => true)).toEqual({ answer: 1 });
  slow.post({ kind: 'drawn' });
  expect(await slow.hear(() => true)).toMatchObject({ kind: 'update' });
  await Promise.all([slow.close(), other.close()]);
});

it('resumes after a disconnect with a new shell', async () => {
  const cookie = access.cookie({ id: 'a1', role: 'student' }, false).split(';')[0]!;
  const sockets: WebSocket[] = [];
  const open = (address: string) => {
    const headers = { origin: `http://${host}`, cookie };
    sockets.push(new WebSocket(address, { headers }));
    return sockets.at(-1) as unknown as globalThis.WebSocket;
  };
  const page = createRealHost(`ws://${host}/cluster`, 1, 'rooms', open);
  const failed = vi.fn<(message: string) => void>();
  page.onFailure(failed);
  await page.start();
  let text = '';
  let wake: () => void = () => undefined;
  const shells = async (count: number) => {
    while (text.split('ready').length <= count) await new Promise<void>((done) => (wake = done));
  };
  const data = (more: string) => {
    text += more;
    wake();
  };
  page.openTerminal('node1', 80, 24, { data, closed: () => undefined });
  await shells(1);
  for (const client of server.websocketServer.clients) client.terminate();
  await shells(2);
  expect(text).toContain('Reconnected');
  const ping = { method: 'GET', path: '/_ping', ...BODY };
  expect((await page.look('node1', ping)).status).toBe(200);
  expect(failed).not.toHaveBeenCalled();
  // A cluster that has ended isn't restarted.
  const told = new Promise((resolve) => failed.mockImplementation(resolve));
  listener.ended('The cluster reached its time limit');
  expect(await told).toBe('The cluster reached its time limit');
  const gone = once(sockets[1]!, 'close');
  for (const client of server.websocketServer.clients) client.terminate();
  await gone;
  await setImmediate();
  expect(sockets).toHaveLength(2);
  await page.stop();
});

it('reports what is wrong with a request, and answers the next one', async () => {
  const page = await Page.open();
  const ask = (call: string, path: string): ToCluster => {
    return { kind: 'api-request', node: 'node1', call, request: { method: 'GET', path, ...BODY } };
  };
  page.post(ask('a1', '/containers/a b/json'), ask('a2', `/${'x'.repeat(9000)}`), ask('a3', '/x'));
  const of = (call: string) => (each: Told) =>
    isKind('api-head')(each) && 'call' in each && each.call === call;
  expect(await page.hear(of('a1'))).toMatchObject({ head: { status: 400 } });
  expect(await page.hear(of('a2'))).toMatchObject({ head: { status: 400 } });
  expect(await page.hear(of('a3'))).toMatchObject({ head: { status: 200 } });
  page.say(
    toJson({ call: 1, name: 'look', args: ['node1', { ...BODY, method: 'GET', path: '/a b' }] }),
  );
  expect(await page.hear((each) => 'answer' in each)).toMatchObject({ value: { status: 400 } });
  page.say(toJson({ call: 2, name: 'look', args: ['', REQUEST] }));
  expect(await page.hear((each) => 'answer' in each)).toMatchObject({
    error: expect.stringMatching(/^look: 0: /) as string,
  });
  await page.close();
});

it('allows resizing a terminal whose shell has exited', async () => {
  const page = await Page.open();
  const shell = { node: 'node2', terminal: 't1', cols: 80, rows: 24 };
  page.post({ kind: 'terminal-open', ...shell });
  await late;
  page.post({ kind: 'terminal-resize', ...shell });
  page.say(toJson({ call: 1, name: 'stop', args: [] }));
  expect(await page.hear((each) => 'answer' in each)).toEqual({ answer: 1 });
  await page.close();
});

const REQUEST = { method: 'GET', path: '/_ping', ...BODY };
const SIZE = { cols: 80, rows: 24 };
/** One example of each message that a page sends. */
const MESSAGES: readonly object[] = [
  { kind: 'terminal-open', node: 'node1', terminal: 't1', ...SIZE },
  { kind: 'terminal-data', node: 'node1', terminal: 't1', data: 'ls\r' },
  { kind: 'terminal-resize', node: 'node1', terminal: 't1', ...SIZE },
  { kind: 'terminal-close', node: 'node1', terminal: 't1' },
  { kind: 'terminal-drawn', node: 'node1', terminal: 't1', length: 9 },
  { kind: 'api-request', node: 'node1', call: 'a1', request: REQUEST },
  { kind: 'api-data', node: 'node1', call: 'a1', data: new Uint8Array([1]) },
  { kind: 'api-close-input', node: 'node1', call: 'a1' },
  { kind: 'api-hang-up', node: 'node1', call: 'a1' },
  { name: 'start', args: [{ scenario: { nodes: 1 } }] },
  { name: 'resend', args: [] },
  { name: 'chaos', args: ['crash node1'] },
  { name: 'addNode', args: [] },
  { name: 'removeNode', args: ['', REQUEST] },
  { name: 'look', args: ['node1', REQUEST] },
  { name: 'writeFile', args: ['node1', '/root/a', new Uint8Array([1]), 420] },
];
const ODD: readonly unknown[] = [
  undefined,
  null,
  true,
  0,
  -1,
  1.5,
  2 ** 53,
  '',
  ' ',
  '/a b',
  '/\u0000',
  '/\r\nX: y',
  'node2',
  '\ud800',
  'x'.repeat(70_000),
  [],
  [[]],
  {},
  { length: 1 },
  new Uint8Array(),
  'constructor',
  { 'a b': 'c' },
  { a: 'b\r\nc' },
  { trailer: 'a' },
  { expect: '100-continue' },
  { upgrade: 'tcp' },
];

/**
 * Returns a copy of `value` in which one randomly chosen part, at any depth, is replaced with an invalid
 * value.
 */
function spoil(value: unknown, random: RandomStream): unknown {
  const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  if (keys.length === 0 || value instanceof Uint8Array || random.below(4) === 0) {
    return ODD[random.below(ODD.length)];
  }
  const key = keys[random.below(keys.length)]!;
  const copy = Array.isArray(value) ? [...(value as unknown[])] : { ...(value as object) };
  return Object.assign(copy, { [key]: spoil((value as Record<string, unknown>)[key], random) });
}

it('survives messages with an invalid value in any position', { tags: ['slow'] }, async () => {
  takeFaults();
  const random = new RandomStream(7, 'messages');
  let page = await Page.open();
  for (let round = 1; round <= 600; round++) {
    const spoilt = spoil(MESSAGES[round % MESSAGES.length], random);
    const isCall = typeof spoilt === 'object' && spoilt !== null && 'args' in spoilt;
    const text = toJson(isCall ? { call: -1, ...spoilt } : { batch: [spoilt] });
    page.say(random.below(20) === 0 ? text.slice(0, random.below(text.length)) : text);
    page.say(toJson({ call: round, name: 'stop', args: [] }));
    const answer = await page.hear((each) => 'answer' in each && each.answer === round);
    if (answer) continue;
    expect(page.reason).toBe('The server received an invalid message');
    page = await Page.open();
  }
  await page.close();
  expect(takeFaults()).toEqual({ count: 0, faults: [] });
});
