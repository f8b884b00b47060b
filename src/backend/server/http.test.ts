/** Tests for the backend's HTTP server over TLS, as a class uses it, with no engines behind it. */
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request, type RequestOptions } from 'node:https';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { RandomStream } from '../../lib/base/index.ts';
import {
  certificatePem,
  makeCertificate,
  nameBytes,
  newKey,
  privatePem,
} from '../../lib/pki/index.ts';
import { NO_CELL } from '../../labs/class/sheet.ts';
import { readOptions } from '../options.ts';
import type { ManagedCluster } from '../cluster/cluster.ts';
import { Access } from './access.ts';
import type { Audit } from './audit.ts';
import type { Clusters } from './clusters.ts';
import { startHttpServer } from './http.ts';
import { Progress } from './progress.ts';
import { Session } from './session.ts';

const folder = mkdtempSync(join(tmpdir(), 'doors-'));
const access = new Access(new Uint8Array(32));
const audit = { note: () => undefined } as unknown as Audit;
const said = vi.fn<(text: string) => void>();
const ended = vi.fn<(id: string) => void>();
const own = vi.fn<(member: string) => void>();
const guest = vi.fn<(member: string) => void>();
const session = { room: () => Promise.reject(new Error('none')), touch: () => undefined };
/** The lab progress of each user who has a running cluster. */
const running = new Map<string, Progress>();
/** The number of each user's kept cluster. */
const kept = new Map<string, number>();
const clusters = {
  kindFor: () => 'rooms',
  open: new Map(),
  list: () => ({ clusters: [...running.keys()].map((id) => ({ id })) }),
  progressOf: (member: string) => running.get(member),
  earlier: (id: string) => (kept.has(id) ? { id, number: kept.get(id), usedAt: 0 } : undefined),
  announce: said,
  end: (id: string) => Promise.resolve(ended(id)),
  of: (member: string) => (own(member), { ...session, ageMs: () => 0, leave: () => undefined }),
  lookInto: (member: string) => (
    guest(member),
    { ...session, ageMs: () => 0, leave: () => undefined }
  ),
} as unknown as Clusters;

/**
 * Creates a TLS certificate for localhost, in place of the one that a school hosting the backend would
 * provide.
 */
function certify(): { cert: string; key: string } {
  const key = newKey(new RandomStream(3, 'doors'), 'ec');
  const name = nameBytes([['CN', 'localhost']]);
  const dates = { notBefore: Date.now() - 60_000, notAfter: Date.now() + 600_000 };
  const fields = { serial: 1n, issuer: name, subject: name, ...dates, key, extensions: [] };
  const cert = join(folder, 'cert.pem');
  const secret = join(folder, 'key.pem');
  writeFileSync(cert, certificatePem(makeCertificate(fields, key)));
  writeFileSync(secret, privatePem(key));
  return { cert, key: secret };
}

let server: Awaited<ReturnType<typeof startHttpServer>>;
let port = 0;
beforeAll(async () => {
  writeFileSync(join(folder, 'index.html'), '<html lang="en">');
  const { cert, key } = certify();
  const options = readOptions(['--port', '0', '--cert', cert, '--key', key]);
  server = await startHttpServer({ options, page: folder, access, clusters, audit });
  ({ port } = server.server.address() as AddressInfo);
});
afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

function ask(path: string, options: RequestOptions = {}, body = ''): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const where = { host: 'localhost', port, path, rejectUnauthorized: false };
    request({ ...where, ...options }, (answer) => resolve(answer.resume()))
      .on('error', reject)
      .end(body);
  });
}

async function enter(role: 'teacher' | 'student'): Promise<string> {
  const { statusCode, headers } = await ask(`/?join=${access.tokens[role]}&lab=02-images`);
  expect([statusCode, headers.location]).toEqual([302, '/?lab=02-images']);
  const [cookie = ''] = headers['set-cookie'] ?? [];
  expect(cookie).toContain('; Secure');
  return cookie.split(';')[0]!;
}

function connect(cookie: string, path: string, origin?: string): Promise<number> {
  const headers = { cookie, ...(origin === undefined ? {} : { origin }) };
  const options = { headers, rejectUnauthorized: false };
  const socket = new WebSocket(`wss://localhost:${port}${path}`, options);
  return new Promise((resolve) => {
    // Ping to find out whether the client was accepted: a rejected client is disconnected before the pong arrives.
    socket.on('open', () => socket.ping());
    socket.on('pong', () => socket.close(1000));
    socket.on('close', resolve);
  });
}

it('rate-limits invalid links, but never a valid one from the same address', async () => {
  const codes: unknown[] = [];
  for (let i = 0; i < 11; i++) codes.push((await ask(`/?join=wrong${i}`)).statusCode);
  expect(codes).toEqual([...Array.from({ length: 10 }, () => 403), 429]);
  await enter('student');
});

it("lets only a teacher manage the class's clusters", async () => {
  const teacher = await enter('teacher');
  const student = await enter('student');
  const origin = `https://localhost:${port}`;
  const headers = { origin, 'content-type': 'application/json' };
  const tell = (cookie: string, from: string) =>
    ask(
      '/class/announcement',
      { method: 'POST', headers: { ...headers, origin: from, cookie } },
      '{"text":"Hello"}',
    );
  expect((await ask('/class', { headers: { cookie: student } })).statusCode).toBe(403);
  expect((await tell(student, origin)).statusCode).toBe(403);
  expect((await tell(teacher, 'https://localhost:1')).statusCode).toBe(403);
  expect(said).not.toHaveBeenCalled();
  expect((await tell(teacher, origin)).statusCode).toBe(204);
  expect(said).toHaveBeenCalledWith('Hello');
  const path = '/class/clusters/ab12';
  await ask(path, { method: 'DELETE', headers: { origin, cookie: student } });
  expect(ended).not.toHaveBeenCalled();
  await ask(path, { method: 'DELETE', headers: { origin, cookie: teacher } });
  expect(ended).toHaveBeenCalledWith('ab12');
});

it("takes a student's progress only for the student's own session, within limits", async () => {
  const ada = await enter('student');
  const bob = await enter('student');
  const teacher = await enter('teacher');
  const idOf = (cookie: string) => access.member({ cookie })!.id;
  const post = async (cookie: string, body: object, origin = `https://localhost:${port}`) => {
    const headers = { origin, cookie, 'content-type': 'application/json' };
    const options = { method: 'POST', headers };
    return (await ask(`/class/progress?of=${idOf(bob)}`, options, JSON.stringify(body))).statusCode;
  };
  const report = { lab: '01-swarm', cells: [NO_CELL] };
  expect(await post(ada, report)).toBe(403);
  for (const cookie of [ada, bob, teacher]) running.set(idOf(cookie), new Progress());
  expect(await post('', report)).toBe(403);
  expect(await post(teacher, report)).toBe(403);
  expect(await post(ada, report, 'https://localhost:1')).toBe(403);
  expect(await post(ada, { ...report, id: idOf(bob) })).toBe(204);
  expect(await post(ada, { ...report, lab: '<b>' })).toBe(400);
  expect(await post(ada, { ...report, cells: [{ ...NO_CELL, state: 'great' }] })).toBe(400);
  expect(await post(ada, { ...report, cells: Array(51).fill(NO_CELL) })).toBe(400);
  expect(await post(ada, { ...report, padding: 'x'.repeat(66_000) })).toBe(413);
  const read = (cookie: string) => server.inject({ url: '/class/progress', headers: { cookie } });
  expect((await read(ada)).statusCode).toBe(403);
  expect((await read(teacher)).json()).toEqual({ [idOf(ada)]: report });
  while (running.get(idOf(ada))!.admit());
  expect(await post(ada, report)).toBe(429);
  expect(await post(bob, report)).toBe(204);
});

it("lets only a teacher connect to another member's cluster", async () => {
  const origin = `https://localhost:${port}`;
  await connect(await enter('student'), '/cluster?of=ab12', origin);
  expect(guest).not.toHaveBeenCalled();
  expect(own).toHaveBeenCalledTimes(1);
  await connect(await enter('teacher'), '/cluster?of=ab12', origin);
  expect(guest).toHaveBeenCalledWith('ab12');
  expect(await connect(await enter('teacher'), '/cluster', 'https://localhost:1')).toBe(1008);
});

it("recognizes a member who returns through a link on another site, which can't act by itself", async () => {
  const first = await ask(`/?join=${access.tokens.teacher}`);
  const [given = ''] = first.headers['set-cookie'] ?? [];
  expect(given).toMatch(/; Max-Age=86400; HttpOnly; SameSite=Lax; Secure$/);
  const cookie = given.split(';')[0]!;
  const again = await ask(`/?join=${access.tokens.teacher}`, { headers: { cookie } });
  expect(again.headers['set-cookie']).toEqual(first.headers['set-cookie']);
  // This list must include every route that changes server state.
  const changes = [
    ['POST', '/class/announcement'],
    ['POST', '/class/progress'],
    ['POST', '/class/pupils'],
    ['POST', '/images/node1'],
    ['POST', '/reset?nodes=1'],
    ['DELETE', '/class/clusters/ab12'],
  ] as const;
  const methods = server.printRoutes().match(/POST|PUT|PATCH|DELETE/g);
  expect(methods?.toSorted()).toEqual(changes.map(([method]) => method).toSorted());
  [said, ended, own].forEach((each) => each.mockClear());
  for (const origin of [undefined, 'null', 'https://localhost:1', 'https://school.example']) {
    const headers = { cookie, ...(origin === undefined ? {} : { origin }) };
    for (const [method, path] of changes) {
      expect((await ask(path, { method, headers })).statusCode, `${method} ${origin}`).toBe(403);
    }
    expect(await connect(cookie, '/cluster', origin)).toBe(1008);
  }
  for (const each of [said, ended, own]) expect(each).not.toHaveBeenCalled();
});

it('gives students personal links that expire', async () => {
  const origin = `https://localhost:${port}`;
  const order = async (cookie: string, body: object) => {
    const headers = { origin, cookie, 'content-type': 'application/json' };
    return (await ask('/class/pupils', { method: 'POST', headers }, JSON.stringify(body)))
      .statusCode;
  };
  const teacher = await enter('teacher');
  const anybody = await enter('student');
  const add = { verb: 'add', list: '7b', names: 'Ada\r\nBob\r\n', terms: { until: 2 ** 46 } };
  expect(await order(anybody, add)).toBe(403);
  expect((await ask('/class/pupils', { headers: { cookie: anybody } })).statusCode).toBe(403);
  expect(await order(teacher, { ...add, terms: { until: 1, machines: 0 } })).toBe(400);
  expect(await order(teacher, add)).toBe(200);
  // The links are opened one after another in the same browser.
  let cookie = anybody;
  for (const pupil of access.roster.pupils) {
    const { headers } = await ask(`/?join=${access.tokenOf(pupil)}`, { headers: { cookie } });
    cookie = headers['set-cookie']![0]!.split(';')[0]!;
    await connect(cookie, '/cluster', origin);
    expect(own).toHaveBeenLastCalledWith(pupil.id);
  }
  const ids = [access.roster.pupils[1]!.id];
  const options = { headers: { cookie, origin }, rejectUnauthorized: false };
  const page = new WebSocket(`wss://localhost:${port}/cluster`, options);
  await once(page, 'open');
  const closed = once(page, 'close');
  await order(teacher, { verb: 'renew', ids });
  expect(String(await closed)).toBe('1008,This link is no longer valid. Ask for a new one.');
  await order(teacher, { verb: 'remove', ids });
  expect(ended).toHaveBeenLastCalledWith(ids[0]);
});

it('keeps the identity of a teacher who tries the other links', async () => {
  access.roster.add('8a', ['Cy', 'Di'], { until: 2 ** 46 });
  const [cy, di] = access.roster.pupils.slice(-2);
  const { teacher, student } = access.tokens;
  let cookie = '';
  const open = async (token: string) => {
    const { headers } = await ask(`/?join=${token}`, { headers: { cookie } });
    cookie = headers['set-cookie']!.map((each) => each.split(';')[0]).join('; ');
    return access.member({ cookie })!;
  };
  const { id } = await open(student);
  const self = { id, role: 'teacher' };
  expect([await open(teacher), await open(student), await open(teacher)]).toEqual([
    self,
    self,
    self,
  ]);
  for (const pupil of [cy!, di!])
    expect(await open(access.tokenOf(pupil))).toEqual({ id: pupil.id, role: 'student' });
  // The next student at this browser gets neither the teacher's rights nor the teacher's cluster.
  const next = await open(student);
  expect([next.role, [id, di!.id].includes(next.id)]).toEqual(['student', false]);
  expect((await ask('/class', { headers: { cookie } })).statusCode).toBe(403);
  expect(await open(teacher)).toEqual(self);
  // Next week, the login has expired.
  cookie = cookie.split('; ')[1]!;
  expect(access.member({ cookie })).toBeUndefined();
  expect(await open(student)).toMatchObject({ role: 'student' });
  expect(await open(teacher)).toEqual(self);
  const signature = createHmac('sha256', new Uint8Array(32)).update(`former teacher ${id}`);
  // The cookie of version 1.4.0.
  cookie = `${await enter('student')}.${id}.${signature.digest('base64url')}`;
  expect(await open(teacher)).toEqual(self);
});

it('asks a browser that returns by the class link whose cluster to open', async () => {
  let cookies: Record<string, string> = {};
  /** Resolves to the member's ID, or to the numbers of the clusters that the question offers. */
  const open = async (more = '', token = access.tokens.student) => {
    const answer = await server.inject({ url: `/?join=${token}&lab=a${more}`, cookies });
    if (answer.statusCode === 200) return answer.body.match(/(?<="number":)\d+/g)!.map(Number);
    expect(answer.headers.location).toBe('/?lab=a');
    expect(answer.cookies[1]!.maxAge).toBeGreaterThan(28 * 86_400);
    cookies = Object.fromEntries(answer.cookies.map(({ name, value }) => [name, value]));
    return access.member({ cookie: `drydock=${cookies['drydock']}` })!.id;
  };
  const ada = String(await open());
  expect([await open(), await open('&as=new')]).toEqual([ada, ada]);
  kept.set(ada, 1).set('ab12', 9);
  expect([await open(), await open('&as=ab12'), await open(`&as=${ada}`)]).toEqual([[1], [1], ada]);
  const bob = String(await open('&as=new'));
  expect(bob).not.toBe(ada);
  kept.set(bob, 2);
  access.roster.add('9c', ['Ed'], { until: 2 ** 46 });
  const ed = access.roster.pupils.at(-1)!;
  kept.set(ed.id, 3);
  expect(await open('', access.tokenOf(ed))).toBe(ed.id);
  // Next week, the login has expired. The other cookie can't be forged.
  const users = cookies['drydock-users']!;
  cookies = { 'drydock-users': users.replace(bob, 'ab12') };
  expect(await open('&as=ab12')).toEqual([1]);
  cookies = { 'drydock-users': users };
  expect([await open(), await open(`&as=${ada}`), await open()]).toEqual([[2, 1], ada, [1, 2]]);
  // The teacher's link leaves the students their clusters.
  const asAda = cookies;
  expect([ada, bob]).not.toContain(await open('', access.tokens.teacher));
  cookies = { 'drydock-users': cookies['drydock-users']! };
  expect([await open(), await open(`&as=${ada}`)]).toEqual([[1, 2], ada]);
  cookies = asAda;
  kept.clear();
  expect(await open()).toBe(ada);
});

test('a cluster notifies its pages of its end, a watching teacher and announcements', () => {
  const held = new Session('ab12', 4, Promise.resolve({ nodes: [] } as unknown as ManagedCluster));
  const told: string[] = [];
  const page = (into: string[]) => ({
    from: '',
    notice: (t: string) => into.push(t),
    ended: () => 0,
  });
  held.enter(page(told), false);
  held.announce('Pause!');
  const teacher = page([]);
  held.enter(teacher, true);
  expect(told.at(-1)).toBe('Pause!\nYour teacher is viewing this cluster.');
  held.leave(teacher);
  held.left({ idle: 120_000, total: 50_000, keep: 0 });
  expect(told.at(-1)).toBe('Pause!\nThis cluster shuts down in 1 min.');
  held.left({ idle: 120_000, total: 50_000, keep: 86_400_000 });
  expect(told.at(-1)).toBe(
    'Pause!\nThis cluster shuts down in 1 min.\nYou can resume it within 24 h.',
  );
  held.hint('disk', 'Warning: the disk of node1 is 95% full.');
  expect(told.at(-1)).toContain('node1 is 95% full.');
  held.hint('disk', '');
  held.left({ idle: 1e7, total: 1e7, keep: 1e7, deadline: { at: Date.now() + 9000, why: '' } });
  expect(told.at(-1)).toBe(
    'Pause!\nThis cluster shuts down in 1 min.\nYour time runs out then, so save your files.',
  );
  held.left({ idle: 50_000, total: 120_000, keep: 0 });
  expect(told.at(-1)).toBe('Pause!');
});
