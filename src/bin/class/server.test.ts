import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import files from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import {
  addressWarnings,
  COPIES_PATH,
  HANDED_IN,
  EXAM_SETTINGS,
  LIMITS,
  NO_CELL,
  REFUSED,
  RUN_PATH,
  filesDigest,
  shortHash,
  STUDENT_PATH,
  TEACHER_PATH,
  WORK_PATH,
  writeSubmission,
} from '../../labs/class/index.ts';
import type { Status, ToStudent, ToTeacher } from '../../labs/class/index.ts';
import { assignmentOf } from '../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { fillDisk } from '../../testing/full-disk.ts';
import { builtInFiles } from '../../labs/texts.ts';
import { assignmentAt } from './command.ts';
import { startClass } from './server.ts';
import { ClassStore } from './store.ts';

const ASSIGNMENT = assignmentOf([[['lab.md', SMALL_LAB]]]);
const STATUS: Status = { assignment: ASSIGNMENT.id, cells: [NO_CELL], hasHandUp: true, nodes: [] };

let folder: string;
let store: ClassStore;
let server: Awaited<ReturnType<typeof startClass>>;

async function start(name?: string): Promise<void> {
  store = new ClassStore(folder);
  server = await startClass(store, { host: '127.0.0.1', port: 0, name });
}

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'drydock-class-'));
  await start();
  await server.classroom.assign(ASSIGNMENT);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await server.close();
  await store.save();
  rmSync(folder, { recursive: true });
});

const addressOf = (path: string) => new URL(server.teacherLink).origin + path;

async function connect<In extends { type: string }>(path: string) {
  const socket = new WebSocket(addressOf(path).replace('http', 'ws'));
  const inbox: In[] = [];
  socket.on('message', (data: Buffer) => inbox.push(JSON.parse(data.toString()) as In));
  const closed = once(socket, 'close').then(([code, reason]) => `${code} ${reason}`);
  await once(socket, 'open');
  return {
    inbox,
    closed,
    send: (message: unknown) => socket.send(JSON.stringify(message)),
    /** Takes the first message of this type out of the inbox. */
    async next<Type extends In['type']>(type: Type) {
      while (!inbox.some((message) => message.type === type)) await once(socket, 'message');
      const at = inbox.findIndex((message) => message.type === type);
      return inbox.splice(at, 1)[0] as Extract<In, { type: Type }>;
    },
  };
}

const teach = () => connect<ToTeacher>(`${TEACHER_PATH}?${store.state.secret}`);

async function enter(entry: object) {
  const student = await connect<ToStudent>(STUDENT_PATH);
  student.send(entry);
  return student;
}

async function joinAs(name: string) {
  const student = await enter({ type: 'join', code: store.state.code.toLowerCase(), name });
  const { token } = await student.next('welcome');
  return { ...student, token, id: store.state.students.at(-1)!.id };
}

it('has a status on disk before it says so, and continues after a restart', async () => {
  const ann = await joinAs('Ann');
  ann.send({ type: 'status', number: 7, status: STATUS });
  expect(await ann.next('saved')).toEqual({ type: 'saved', number: 7 });
  expect(new ClassStore(folder).state.students[0]!.status).toEqual(STATUS);
  const { code } = store.state;
  await server.close();
  await start();
  const teacher = await teach();
  expect(await teacher.next('class')).toMatchObject({
    code,
    students: [{ name: 'Ann', isOnline: false, status: STATUS }],
  });
  teacher.send({ type: 'message', text: 'Five more minutes' });
  await expect.poll(() => store.state.notices).toHaveLength(1);
  const again = await enter({ type: 'resume', token: ann.token, seen: 0 });
  expect((await again.next('notice')).notice.text).toBe('Five more minutes');
});

it('shows the class only to the holder of the secret', async () => {
  const ann = await joinAs('Ann');
  for (const secret of ['', store.state.code, ann.token]) {
    const guest = await connect(`${TEACHER_PATH}?${secret}`);
    expect([await guest.closed, guest.inbox]).toEqual([expect.stringMatching(`^${REFUSED} `), []]);
  }
});

it('lets no student read or act as another', async () => {
  const ann = await joinAs('Ann');
  const ben = await joinAs('Ben');
  const teacher = await teach();
  expect(JSON.stringify(await teacher.next('class'))).not.toContain(ann.token);
  ben.send({ type: 'status', number: 1, status: STATUS, id: ann.id, name: 'Ann' });
  expect((await teacher.next('student')).student.name).toBe('Ben');
  teacher.send({ type: 'message', text: 'Only for Ann', to: ann.id });
  teacher.send({ type: 'fault', text: 'crash node1' });
  expect((await ann.next('notice')).notice.text).toBe('Only for Ann');
  expect((await ben.next('notice')).notice).toMatchObject({ text: 'crash node1', isFault: true });
  expect(
    await (
      await enter({ type: 'join', code: store.state.code, name: ' ANN' })
    ).closed,
  ).toMatch('taken');
  expect(await (await enter({ type: 'resume', token: ann.id, seen: 0 })).closed).toMatch(
    'aren’t in',
  );
  expect(await (await enter({ type: 'status', number: 1, status: STATUS })).closed).toMatch(
    `${REFUSED}`,
  );
  ben.send({ type: 'remove', id: ann.id });
  expect(await ben.closed).toMatch(`${REFUSED}`);
  expect(JSON.stringify(ben.inbox)).not.toContain('Ann');
  teacher.send({ type: 'remove', id: ann.id });
  expect(await ann.closed).toMatch('removed');
  await joinAs('Ann');
});

it('takes a run only from a student who was asked', async () => {
  const ann = await joinAs('Ann');
  const ben = await joinAs('Ben');
  const teacher = await teach();
  const post = async (token: string, body: string) =>
    (
      await fetch(addressOf(RUN_PATH), {
        method: 'POST',
        headers: { authorization: `Bearer ${token}` },
        body,
      })
    ).status;
  expect(await post(ann.token, '#run=abc')).toBe(403);
  teacher.send({ type: 'ask', id: ann.id });
  await ann.next('ask');
  expect(await post(ben.token, '#run=abc')).toBe(403);
  expect(await post(ann.token, 'javascript:alert(1)')).toBe(400);
  expect(await post(ann.token, '#run=abc')).toBe(204);
  expect(await teacher.next('run')).toEqual({ type: 'run', id: ann.id, hash: '#run=abc' });
  expect(await post(ann.token, '#run=abc')).toBe(403);
});

it('refuses wrong codes, floods and oversized messages at their limits', async () => {
  const ann = await joinAs('Ann');
  const ben = await joinAs('Ben');
  const attempt = async (code: string) => (await enter({ type: 'join', code, name: 'Eve' })).closed;
  for (let i = 0; i < LIMITS.wrongCodesPerMinute; i++)
    expect(await attempt('AAA-AAA')).toMatch('isn’t this class’s');
  expect(await attempt(store.state.code)).toMatch('Too many wrong');
  for (let i = 0; i < LIMITS.messagesPer10Seconds; i++) ann.send({ type: 'decline' });
  expect(await ann.closed).toMatch('too many messages');
  ben.send('x'.repeat(LIMITS.messageBytes));
  expect(await ben.closed).toMatch(/^1009/);
  await (await enter({ type: 'resume', token: ben.token, seen: 0 })).next('welcome');
});

const refusalOf = async (name: string) =>
  (await enter({ type: 'join', code: store.state.code, name })).closed;
const WORK = writeSubmission(ASSIGNMENT, 'Ann', [null], new Date(0));

/** Stores `body`, or else reads. Returns the status and the text. */
async function work(token: string, body?: string, id = ASSIGNMENT.id) {
  const response = await fetch(addressOf(WORK_PATH + id), {
    headers: { authorization: `Bearer ${token}` },
    ...(body !== undefined && { method: 'POST', body }),
  });
  return [response.status, await response.text()];
}

it('frees the name of a student whom it couldn’t save, and tells the teacher', async () => {
  const teacher = await teach();
  vi.spyOn(console, 'error').mockReturnValue();
  let disk = fillDisk(folder);
  expect(await refusalOf('Ann')).toMatch('couldn’t save the class');
  expect((await teacher.next('error')).text).toMatch('ENOSPC');
  disk.restore();
  const ann = await joinAs('Ann');
  disk = fillDisk(folder);
  expect(await work(ann.token, WORK)).toEqual([503, '']);
  disk.restore();
  expect(await work(ann.token, WORK)).toEqual([204, '']);
});

it('warns of a new address, and gives seats back with their progress and work', async () => {
  const ann = await joinAs('Ann');
  await joinAs('Ben');
  ann.send({ type: 'status', number: 1, status: STATUS });
  await ann.next('saved');
  await work(ann.token, WORK);
  const before = server.classroom.where;
  expect(addressWarnings(before)).toEqual([expect.stringMatching('only on your computer')]);
  await server.close();
  await start('laptop.test');
  const teacher = await teach();
  expect(addressWarnings(await teacher.next('class'))).toEqual([
    expect.stringContaining(before.address),
  ]);
  expect(await refusalOf('Ann')).toMatch('give your seat back');
  teacher.send({ type: 'reseat' });
  expect(addressWarnings(await teacher.next('class'))).toEqual([]);
  const again = await joinAs('ann');
  expect((await teacher.next('student')).student).toMatchObject({
    id: ann.id,
    name: 'Ann',
    status: STATUS,
  });
  expect(await work(again.token)).toEqual([200, WORK]);
  expect(await work(ann.token)).toEqual([403, '']);
  expect(await refusalOf('Ann')).toMatch('taken');
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + LIMITS.openSeatMinutes * 60_000 + 1);
  expect(await refusalOf('Ben')).toMatch('taken');
});

it('sends a student who takes a seat back the hints that were missed, and no others', async () => {
  const ann = await joinAs('Ann');
  const hint = (text: string) =>
    server.classroom.fromTeacher({ type: 'message', text, to: ann.id });
  await hint('Read');
  await ann.next('notice');
  await server.close();
  await start();
  await hint('Missed');
  await server.classroom.fromTeacher({ type: 'reseat', id: ann.id });
  const teacher = await teach();
  expect((await teacher.next('class')).students[0]!.openUntil).toBeGreaterThan(Date.now());
  const again = await joinAs('Ann');
  expect((await again.next('notice')).notice.text).toBe('Missed');
  expect((await teacher.next('student')).student.openUntil).toBe(0);
});

it('moves a seat that is in use only if the teacher names it', async () => {
  const ann = await joinAs('Ann');
  await server.classroom.fromTeacher({ type: 'reseat' });
  expect(await refusalOf('Ann')).toMatch('taken');
  await server.classroom.fromTeacher({ type: 'reseat', id: ann.id });
  await joinAs('Ann');
  expect(await ann.closed).toMatch('moved to another browser');
});

it('keeps each student’s work apart, and deletes it with the student', async () => {
  const ann = await joinAs('Ann');
  const ben = await joinAs('Ben');
  await Promise.all([work(ann.token, WORK), work(ann.token, WORK)]);
  expect(await work(ann.token, WORK.slice(0, -9))).toEqual([400, '']);
  expect(await work(ann.token, WORK, 'homework2')).toEqual([403, '']);
  expect(await work(ben.token)).toEqual([200, '']);
  expect(await work(ann.token)).toEqual([200, WORK]);
  await server.classroom.fromTeacher({ type: 'remove', id: ann.id });
  expect(await files.readdir(join(folder, 'work'))).toEqual([]);
});

it('keeps the work that was last handed in beside later work', async () => {
  const ann = await joinAs('Ann');
  const copies = () => store.work.read(ann.id, ASSIGNMENT.id);
  const later = writeSubmission(ASSIGNMENT, 'Ann', [null], new Date(1));
  await work(ann.token, WORK, ASSIGNMENT.id + HANDED_IN);
  expect(await work(ann.token)).toEqual([200, WORK]);
  await work(ann.token, later);
  expect(await copies()).toEqual([WORK, later]);
  expect(await work(ann.token)).toEqual([200, later]);
  await work(ann.token, later, ASSIGNMENT.id + HANDED_IN);
  expect(await copies()).toEqual([later]);
  await work(ann.token, later);
  await store.work.remove(ann.id, ASSIGNMENT.id);
  expect(await copies()).toEqual([]);
});

it('gives the copies of students’ work to the teacher, and to nobody else', async () => {
  const ann = await joinAs('Ann');
  const ben = await joinAs('Ben');
  const get = (path: string, token = store.state.secret) =>
    fetch(addressOf(COPIES_PATH + path), { headers: { authorization: `Bearer ${token}` } });
  const list = async () => (await get(ASSIGNMENT.id)).json();
  await work(ann.token, WORK);
  const first = await list();
  expect(first).toMatchObject([{ seat: ann.id, name: 'Ann' }]);
  expect(await (await get(`${ASSIGNMENT.id}/${ann.id}`)).json()).toEqual([WORK]);
  expect(await list()).toEqual(first);
  await work(ann.token, `${WORK}\n`);
  expect(await list()).not.toEqual(first);
  for (const path of [ASSIGNMENT.id, `${ASSIGNMENT.id}/${ann.id}`])
    expect((await get(path, ben.token)).status).toBe(403);
  for (const path of ['homework2', `${ASSIGNMENT.id}/${ben.id}`, `${ASSIGNMENT.id}/nobody`])
    expect((await get(path)).status).toBe(404);
});

it('tells the teacher what the latest fault did for each student', async () => {
  const ann = await joinAs('Ann');
  const teacher = await teach();
  const send = async (text: string) => {
    teacher.send({ type: 'fault', text });
    expect(await teacher.next('fault')).toEqual({ type: 'fault', text, students: [ann.id] });
    return (await ann.next('notice')).notice.id;
  };
  const earlier = await send('crash node1');
  const latest = await send('crash node2');
  const outcome = { kind: 'failed', error: 'no such node' };
  ann.send({ type: 'outcome', notice: earlier, outcome: { kind: 'applied' } });
  ann.send({ type: 'outcome', notice: latest, outcome });
  expect(await teacher.next('outcome')).toEqual({ type: 'outcome', id: ann.id, outcome });
});

it('keeps several assignments, with late work and corrections', async () => {
  const { token } = await joinAs('Ann');
  await server.classroom.assign({ ...ASSIGNMENT, id: 'homework2' });
  const ann = await enter({ type: 'resume', token, seen: 0 });
  expect(await ann.next('welcome')).toMatchObject({
    assignment: { id: 'homework2' },
    earlier: [ASSIGNMENT],
  });
  ann.send({ type: 'status', number: 1, status: STATUS });
  await ann.next('saved');
  await server.classroom.assign({ ...ASSIGNMENT, revision: 1 });
  expect(new ClassStore(folder).state).toMatchObject({
    assignment: { id: 'homework2' },
    students: [{ status: { cells: [], hasHandUp: true }, earlier: [STATUS] }],
  });
  // The old file makes the assignment current, but doesn't undo the correction.
  await server.classroom.assign(ASSIGNMENT);
  await server.classroom.fromTeacher({ type: 'withdraw', id: 'homework2' });
  expect(new ClassStore(folder).state).toMatchObject({
    assignment: { id: ASSIGNMENT.id, revision: 1 },
    earlier: [],
    students: [{ status: STATUS, earlier: [] }],
  });
});

it('sends large assignments whole to a student, before the messages that waited', async () => {
  const { token } = await joinAs('Ann');
  const data = 'é李'.repeat(180_000);
  // Students get only the files that a lab uses.
  const text = `${SMALL_LAB}\n\`\`\`file node1 data.txt\n\`\`\`\n`;
  const { labs } = assignmentOf([
    [
      ['lab.md', text],
      ['data.txt', data],
    ],
  ]);
  for (const id of ['week1', 'week2', 'week3', 'week4', 'week5', 'week6'])
    await server.classroom.assign({ ...ASSIGNMENT, id, labs });
  await server.classroom.fromTeacher({ type: 'message', text: 'Hello' });
  const ann = await enter({ type: 'resume', token, seen: 0 });
  await ann.next('notice');
  const files = expect.arrayContaining([['data.txt', data]]) as unknown;
  expect(ann.inbox).toMatchObject([{ type: 'welcome', token, assignment: { labs: [{ files }] } }]);
});

it('sends students neither an exam’s answers nor a fault', async () => {
  await server.classroom.assign({ ...ASSIGNMENT, ...EXAM_SETTINGS });
  await server.classroom.assign({ ...ASSIGNMENT, ...EXAM_SETTINGS, id: 'secondexam' });
  const ann = await enter({ type: 'join', code: store.state.code, name: 'Ann' });
  const welcome = JSON.stringify(await ann.next('welcome'));
  expect(welcome.match(/Where is the note/g)).toHaveLength(2);
  expect(welcome).not.toMatch(/\[x\]|curl/);
  await expect(
    server.classroom.fromTeacher({ type: 'fault', text: 'crash node1' }),
  ).rejects.toThrow('exam');
});

it('takes a short link that the page has made', async () => {
  const id = '03-small-images';
  const assignment = assignmentOf([[...(await builtInFiles(id))]]);
  const { labs } = await assignmentAt(
    shortHash(assignment, [[id, filesDigest(assignment.labs[0]!.files)]])!,
  );
  expect(new Map(labs[0]!.files)).toEqual(new Map(assignment.labs[0]!.files));
});

it('opens the state of format 1, and never overwrites one that it can’t read', () => {
  const file = join(folder, 'class.json');
  cpSync(new URL('../../../e2e/golden/class-1/class.json', import.meta.url), file);
  expect(new ClassStore(folder).state).toEqual(JSON.parse(readFileSync(file, 'utf8')));
  writeFileSync(file, '{"version":2}');
  expect(() => new ClassStore(folder)).toThrow('damaged or from a newer release');
});
