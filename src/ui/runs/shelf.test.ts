import 'fake-indexeddb/auto';
import { forceCloseDatabase } from 'fake-indexeddb';
import { afterEach, expect, test, vi } from 'vitest';
import type { KeptRun, RunPiece } from './kept-run';
import { NotOurs, Shelf, ThrownAway } from './shelf';

const opened: Shelf[] = [];
let bases = 0;
afterEach(() => {
  vi.restoreAllMocks();
  for (const shelf of opened.splice(0)) shelf.close();
});

async function emptyShelf(): Promise<Shelf> {
  const shelf = await Shelf.open(`drydock-test-${++bases}`);
  opened.push(shelf);
  return shelf;
}

const run = (id: string, owner = 'tab 1'): KeptRun => ({
  ...{ id, owner, name: '', made: 1, touched: 2, at: 9, speed: 1, paused: false },
  head: {
    version: 1,
    scenario: {} as KeptRun['head']['scenario'],
    until: 9,
  },
  ...{ inputs: 0, contents: [], size: 0, title: '', lines: 0, picture: [], view: undefined },
});

type Saved = RunPiece['inputs'][number];
const saved = (id: number, input: object): Saved => ({
  ...{ id, at: id * 10 },
  action: { kind: 'input', node: 'node1', input } as Saved['action'],
});
const typed = (id: number) => saved(id, { kind: 'terminal-data', terminal: 'node1.1', data: 'a' });
const written = (id: number, data: Uint8Array) =>
  saved(id, { kind: 'write-file', path: '/a', data, mode: 0o644 });
const piece = (from: number, inputs: RunPiece['inputs'], lines: RunPiece['lines'] = []) => ({
  ...{ from, inputs, lines },
});
const idsOf = async (shelf: Shelf, id: string) =>
  (await shelf.read(id))?.piece.inputs.map((input) => input.id);

test('pieces come back as one run, with the lines that were typed', async () => {
  const shelf = await emptyShelf();
  await shelf.write(run('r'), piece(0, [typed(1), typed(2)]));
  await shelf.write(run('r'), piece(2, [typed(3)], [[2, 'docker ps']]));
  await shelf.write(run('r'), piece(3, [], [[3, 'ls']]));
  await shelf.write({ ...run('r'), at: 50 });
  const whole = await shelf.read('r');
  expect(whole?.piece.inputs).toEqual([typed(1), typed(2), typed(3)]);
  expect(whole?.piece.lines).toEqual([
    [2, 'docker ps'],
    [3, 'ls'],
  ]);
  expect(whole?.kept.at).toBe(50);
});

test('another way taken in the past replaces what had followed', async () => {
  const shelf = await emptyShelf();
  await shelf.write(run('r'), piece(0, [typed(1), typed(2), typed(3)]));
  await shelf.write(run('r'), piece(3, [typed(4)], [[4, 'ls']]));
  await shelf.write(run('r'), piece(2, [typed(5)]));
  expect(await idsOf(shelf, 'r')).toEqual([1, 2, 5]);
  expect((await shelf.read('r'))?.piece.lines).toEqual([]);
  await shelf.write(run('r'), piece(3, [typed(6)]));
  expect(await idsOf(shelf, 'r')).toEqual([1, 2, 5, 6]);
  await shelf.write(run('r'), piece(0, [typed(7)]));
  expect(await idsOf(shelf, 'r')).toEqual([7]);
});

test('large contents are kept once, and go with the last run that has them', async () => {
  const shelf = await emptyShelf();
  const archive = new Uint8Array(100_000).fill(7);
  const small = new Uint8Array(5).fill(1);
  await shelf.write(run('a'), piece(0, [written(1, archive), written(2, small)]));
  await shelf.write(run('b'), piece(0, [written(1, archive)]));
  const [a, b] = await shelf.list();
  expect(a!.contents).toHaveLength(1);
  expect(a!.contents).toEqual(b!.contents);
  await shelf.delete('a');
  expect(await shelf.read('a')).toBeUndefined();
  expect((await shelf.read('b'))?.piece.inputs).toEqual([written(1, archive)]);
  await shelf.delete('b');
  await shelf.write({ ...run('c'), contents: b!.contents }, piece(0, []));
  expect((await shelf.read('c'))?.piece.inputs).toEqual([]);
});

test('a page that is not the owner any more writes nothing', async () => {
  const shelf = await emptyShelf();
  await shelf.write(run('r'), piece(0, [typed(1)]));
  await shelf.change('r', { owner: 'tab 2' });
  await expect(shelf.write(run('r'), piece(0, [typed(9)]))).rejects.toThrow(NotOurs);
  await shelf.write(run('r', 'tab 2'), piece(1, [typed(2)]));
  expect(await idsOf(shelf, 'r')).toEqual([1, 2]);
});

test('nothing is added to a run that was thrown away', async () => {
  const shelf = await emptyShelf();
  await expect(shelf.write(run('r'))).rejects.toThrow(ThrownAway);
  await shelf.write(run('r'), piece(0, [typed(1)]));
  await shelf.delete('r');
  await expect(shelf.write(run('r'), piece(1, [typed(2)]))).rejects.toThrow(ThrownAway);
  await expect(shelf.write(run('r'))).rejects.toThrow(ThrownAway);
  expect(await shelf.list()).toEqual([]);
});

test.each([
  ['close()', (base: IDBDatabase) => base.close()],
  ['the browser', (base: IDBDatabase) => forceCloseDatabase(base as never)],
])('a connection that %s closed is reopened by every operation', async (_name, close) => {
  const transactions = vi.spyOn(IDBDatabase.prototype, 'transaction');
  const shelf = await emptyShelf();
  const afterClosing = <T>(operation: () => Promise<T>) => {
    close(transactions.mock.contexts.at(-1) as IDBDatabase);
    return operation();
  };
  await shelf.write(run('r'), piece(0, [typed(1)]));
  await afterClosing(() => shelf.write(run('r'), piece(1, [typed(2)])));
  await afterClosing(() => shelf.change('r', { name: 'Monday' }));
  expect(await afterClosing(() => idsOf(shelf, 'r'))).toEqual([1, 2]);
  expect(await afterClosing(() => shelf.get('r'))).toHaveProperty('name', 'Monday');
  await afterClosing(() => shelf.delete('r'));
  expect(await afterClosing(() => shelf.list())).toEqual([]);
});

test('a write that is aborted halfway is repeated, and a full disk changes nothing', async () => {
  const shelf = await emptyShelf();
  await shelf.write(run('r'), piece(0, [typed(1), typed(2)]));
  const put = vi.spyOn(IDBObjectStore.prototype, 'put');
  const failOnce = (name: string) =>
    put.mockImplementationOnce(() => {
      throw new DOMException('', name);
    });

  failOnce('QuotaExceededError');
  const refused = shelf.write(run('r'), piece(1, [typed(3)]));
  await expect(refused).rejects.toHaveProperty('name', 'QuotaExceededError');
  expect(await idsOf(shelf, 'r')).toEqual([1, 2]);

  failOnce('UnknownError');
  await shelf.write(run('r'), piece(1, [typed(3)]));
  expect(await idsOf(shelf, 'r')).toEqual([1, 3]);
});
