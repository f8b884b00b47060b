import 'fake-indexeddb/auto';
import { forceCloseDatabase } from 'fake-indexeddb';
import { afterEach, expect, test, vi } from 'vitest';
import { toJson } from '../../lib/base/index.ts';
import type { KeptRun, RunPiece } from './kept-run.ts';
import { NotOurs, RunStore, ThrownAway } from './run-store.ts';
import { dropUnwritten, leaveUnwritten, shelveUnwritten } from './unwritten.ts';

const opened: RunStore[] = [];
let bases = 0;
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const runStore of opened.splice(0)) runStore.close();
});

async function emptyRunStore(): Promise<RunStore> {
  const runStore = await RunStore.open(`drydock-test-${++bases}`);
  opened.push(runStore);
  return runStore;
}

const run = (id: string, owner = 'tab 1'): KeptRun => ({
  id,
  owner,
  name: '',
  made: 1,
  touched: 2,
  at: 9,
  speed: 1,
  paused: false,
  head: {
    version: 1,
    scenario: {} as KeptRun['head']['scenario'],
    until: 9,
  },
  inputs: 0,
  contents: [],
  size: 0,
  title: '',
  lines: 0,
  picture: [],
  view: undefined,
});

type Saved = RunPiece['inputs'][number];
const saved = (id: number, input: object): Saved => ({
  id,
  at: id * 10,
  action: { kind: 'input', node: 'node1', input } as Saved['action'],
});
const typed = (id: number) => saved(id, { kind: 'terminal-data', terminal: 'node1.1', data: 'a' });
const written = (id: number, data: Uint8Array) =>
  saved(id, { kind: 'write-file', path: '/a', data, mode: 0o644 });
const piece = (from: number, inputs: RunPiece['inputs'], lines: RunPiece['lines'] = []) => ({
  from,
  inputs,
  lines,
});
const idsOf = async (runStore: RunStore, id: string) =>
  (await runStore.read(id))?.piece.inputs.map((input) => input.id);

test('pieces are read back as one run, with its commands', async () => {
  const runStore = await emptyRunStore();
  await runStore.write(run('r'), piece(0, [typed(1), typed(2)]));
  await runStore.write(run('r'), piece(2, [typed(3)], [[2, 'docker ps']]));
  await runStore.write(run('r'), piece(3, [], [[3, 'ls']]));
  await runStore.write({ ...run('r'), at: 50 });
  const whole = await runStore.read('r');
  expect(whole?.piece.inputs).toEqual([typed(1), typed(2), typed(3)]);
  expect(whole?.piece.lines).toEqual([
    [2, 'docker ps'],
    [3, 'ls'],
  ]);
  expect(whole?.kept.at).toBe(50);
});

test('a new branch replaces the inputs after the fork', async () => {
  const runStore = await emptyRunStore();
  await runStore.write(run('r'), piece(0, [typed(1), typed(2), typed(3)]));
  await runStore.write(run('r'), piece(3, [typed(4)], [[4, 'ls']]));
  await runStore.write(run('r'), piece(2, [typed(5)]));
  expect(await idsOf(runStore, 'r')).toEqual([1, 2, 5]);
  expect((await runStore.read('r'))?.piece.lines).toEqual([]);
  await runStore.write(run('r'), piece(3, [typed(6)]));
  expect(await idsOf(runStore, 'r')).toEqual([1, 2, 5, 6]);
  await runStore.write(run('r'), piece(0, [typed(7)]));
  expect(await idsOf(runStore, 'r')).toEqual([7]);
});

test('large contents are stored once, and deleted with the last run that uses them', async () => {
  const runStore = await emptyRunStore();
  const archive = new Uint8Array(100_000).fill(7);
  const small = new Uint8Array(5).fill(1);
  await runStore.write(run('a'), piece(0, [written(1, archive), written(2, small)]));
  await runStore.write(run('b'), piece(0, [written(1, archive)]));
  const [a, b] = await runStore.list();
  expect(a!.contents).toHaveLength(1);
  expect(a!.contents).toEqual(b!.contents);
  await runStore.delete('a');
  expect(await runStore.read('a')).toBeUndefined();
  expect((await runStore.read('b'))?.piece.inputs).toEqual([written(1, archive)]);
  await runStore.delete('b');
  await runStore.write({ ...run('c'), contents: b!.contents }, piece(0, []));
  expect((await runStore.read('c'))?.piece.inputs).toEqual([]);
});

test('a page that no longer owns the run writes nothing', async () => {
  const runStore = await emptyRunStore();
  await runStore.write(run('r'), piece(0, [typed(1)]));
  await runStore.claim('r', 'tab 2');
  await expect(runStore.write(run('r'), piece(0, [typed(9)]))).rejects.toThrow(NotOurs);
  await runStore.write(run('r', 'tab 2'), piece(1, [typed(2)]));
  expect(await idsOf(runStore, 'r')).toEqual([1, 2]);
});

test('a name outlasts the writes of every owner, although they never learn it', async () => {
  const runStore = await emptyRunStore();
  await runStore.write({ ...run('r'), name: 'Imported' }, piece(0, [typed(1)]));
  expect(await runStore.get('r')).toHaveProperty('name', 'Imported');
  await runStore.rename('r', 'Monday');
  await runStore.write({ ...run('r'), at: 50 });
  await runStore.claim('r', 'tab 2');
  await runStore.write({ ...run('r', 'tab 2'), at: 60 }, piece(0, [typed(2)]));
  expect(await runStore.get('r')).toMatchObject({ name: 'Monday', at: 60 });
  await runStore.rename('r', '');
  await runStore.write({ ...run('r', 'tab 2'), name: 'Monday' });
  expect(await runStore.get('r')).toHaveProperty('name', '');
});

test('tabs that close together each keep their last inputs', async () => {
  const items: Record<string, string> = {};
  const storage = {
    getItem: (key: string) => items[key],
    setItem: (key: string, text: string) => (items[key] = text),
    removeItem: (key: string) => delete items[key],
  };
  vi.stubGlobal('localStorage', Object.setPrototypeOf(items, storage));
  const runStore = await emptyRunStore();
  const rest = (id: string) => ({ kept: run(id), piece: piece(0, [typed(1)]) });
  for (const id of ['a', 'b', 'restored']) leaveUnwritten(rest(id));
  dropUnwritten('restored');
  // Earlier releases used one key for all runs.
  items['drydock.unwritten'] = toJson(rest('earlier'));
  // A page that closes while it shelves them leaves them to the next one.
  void shelveUnwritten({ write: () => new Promise(() => {}) } as Partial<RunStore> as RunStore);
  await shelveUnwritten(runStore);
  expect((await runStore.list()).map(({ id }) => id).sort()).toEqual(['a', 'b', 'earlier']);
  expect(Object.keys(items)).toEqual([]);
});

test('nothing is appended to a deleted run', async () => {
  const runStore = await emptyRunStore();
  await expect(runStore.write(run('r'))).rejects.toThrow(ThrownAway);
  await runStore.write(run('r'), piece(0, [typed(1)]));
  await runStore.delete('r');
  await expect(runStore.write(run('r'), piece(1, [typed(2)]))).rejects.toThrow(ThrownAway);
  await expect(runStore.write(run('r'))).rejects.toThrow(ThrownAway);
  expect(await runStore.list()).toEqual([]);
});

test.each([
  ['close()', (base: IDBDatabase) => base.close()],
  ['the browser', (base: IDBDatabase) => forceCloseDatabase(base as never)],
])('a connection that %s closed is reopened by every operation', async (_name, close) => {
  const transactions = vi.spyOn(IDBDatabase.prototype, 'transaction');
  const runStore = await emptyRunStore();
  const afterClosing = <T>(operation: () => Promise<T>) => {
    close(transactions.mock.contexts.at(-1) as IDBDatabase);
    return operation();
  };
  await runStore.write(run('r'), piece(0, [typed(1)]));
  await afterClosing(() => runStore.write(run('r'), piece(1, [typed(2)])));
  await afterClosing(() => runStore.rename('r', 'Monday'));
  expect(await afterClosing(() => idsOf(runStore, 'r'))).toEqual([1, 2]);
  expect(await afterClosing(() => runStore.get('r'))).toHaveProperty('name', 'Monday');
  await afterClosing(() => runStore.delete('r'));
  expect(await afterClosing(() => runStore.list())).toEqual([]);
});

test('a write that is aborted halfway is repeated, and a full disk changes nothing', async () => {
  const runStore = await emptyRunStore();
  await runStore.write(run('r'), piece(0, [typed(1), typed(2)]));
  const put = vi.spyOn(IDBObjectStore.prototype, 'put');
  const failOnce = (name: string) =>
    put.mockImplementationOnce(() => {
      throw new DOMException('', name);
    });

  failOnce('QuotaExceededError');
  const refused = runStore.write(run('r'), piece(1, [typed(3)]));
  await expect(refused).rejects.toHaveProperty('name', 'QuotaExceededError');
  expect(await idsOf(runStore, 'r')).toEqual([1, 2]);

  failOnce('UnknownError');
  await runStore.write(run('r'), piece(1, [typed(3)]));
  expect(await idsOf(runStore, 'r')).toEqual([1, 3]);
});

test('a project’s files are read back in their order', async () => {
  const runStore = await emptyRunStore();
  const inputs = Array.from({ length: 250 }, (_, i) =>
    written(i, new Uint8Array(4096).fill(i % 230)),
  );
  await runStore.write(run('r'), piece(0, inputs));
  const whole = await runStore.read('r');
  expect(toJson(whole?.piece.inputs)).toBe(toJson(inputs));
  expect(whole?.kept.contents).toHaveLength(230);
});
