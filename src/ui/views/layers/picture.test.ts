import { describe, expect, test } from 'vitest';
import { addLayer, emptyTree } from './file-tree.ts';
import { answerOf, describeRead, overlayOf, resolvePath, whiteoutText } from './overlay.ts';
import { place } from './layout.ts';
import { bytesOf, columnsIn, layerRows, rowsIn, shareRows } from './rows.ts';
import type { TarFile } from '../../../model/host/image-archive.ts';
import type { Change } from './upper.ts';

function file(name: string, size = 1, target = ''): TarFile {
  const type = name.endsWith('/') ? 'dir' : target === '' ? 'file' : 'symlink';
  return {
    name,
    type,
    size,
    target,
    mode: 0o644,
    uid: 0,
    gid: 0,
    mtime: 0,
    data: new Uint8Array(),
  };
}

function imageOf(count: number, id = 'a') {
  const root = emptyTree();
  const base = ['etc/', 'etc/issue', 'etc/hosts', 'usr/', 'usr/bin/', 'usr/bin/sh', 'gone'];
  addLayer(root, 0, [...base.map((name) => file(name)), file('bin', 0, 'usr/bin')]);
  addLayer(root, 1, [file('large', 50e6), file('.wh.gone')]);
  for (let i = 2; i < count; i++) addLayer(root, i, [file(`file-${i}`)]);
  const layers = Array.from({ length: count }, (_, i) => ({
    diffId: '',
    chain: `${i} ${i < 2 ? '' : id}`,
    createdBy: 'RUN make',
    size: i + 1,
  }));
  return { id, root, layers, settings: [], files: 0, openedInMs: 0 };
}

const image = imageOf(2);

function container(name: string, changes: readonly Change[] = []) {
  const summary = { Id: name, Names: [`/${name}`], State: 'running' as const, Mounts: [] };
  const copyUp = { at: 1, path: '/large', type: 'file' as const, bytes: 50e6, us: 51_000 };
  return overlayOf(image, summary, { changes, bytes: 0, stats: new Map() }, [copyUp]);
}

const one = container('one', [
  { Path: '/etc', Kind: 0 },
  { Path: '/etc/issue', Kind: 2 },
  { Path: '/large', Kind: 0 },
  { Path: '/note', Kind: 1 },
  { Path: '/usr', Kind: 2 },
]);
const two = container('two');

test('deleting a copied-up file frees its copy, and never the original', () => {
  const { files } = container('three', [
    { Path: '/large', Kind: 2 },
    { Path: '/usr', Kind: 2 },
  ]);
  expect(files.map(whiteoutText)).toEqual([
    expect.stringContaining('Its copy in the writable layer was freed'),
    expect.stringContaining('still takes up space'),
  ]);
});

describe('a read', () => {
  test.each([
    ['/large', { kind: 'own' }, { kind: 'layer', layer: 1 }],
    ['/etc/issue', { kind: 'whiteout' }, { kind: 'layer', layer: 0 }],
    ['/usr/bin/sh', { kind: 'whiteout' }, { kind: 'layer', layer: 0 }],
    ['/note', { kind: 'own' }, { kind: 'missing' }],
    ['/gone', { kind: 'missing' }, { kind: 'missing' }],
    ['/etc/hosts', { kind: 'mount' }, { kind: 'mount' }],
  ])('of %s', (path, ...answers) => {
    expect([one, two].map((overlay) => answerOf(image, overlay, path))).toEqual(answers);
  });

  test('follows links to directories', () => {
    expect(resolvePath(image, 'etc/../bin//sh')).toBe('/usr/bin/sh');
  });

  test('is described for each container', () => {
    expect(describeRead(image, [one, two], '/large')).toBe(
      'one: read from its own layer. two: read from layer 2.',
    );
  });
});

describe('the picture', () => {
  const stackOf = (...images: ReturnType<typeof imageOf>[]) =>
    shareRows(images.map((each) => ({ image: each, rows: layerRows(each), above: [] })));

  test('draws a shared layer once', () => {
    const stack = stackOf(imageOf(4), imageOf(3, 'b'), imageOf(3), imageOf(2));
    expect(rowsIn(stack).map(({ key }) => key.trim())).toEqual(['0', '1', '2 a', '3 a', '2 b']);
    expect(columnsIn(stack)).toBe(4);
  });

  test.each([
    [994, 220],
    [374, 300],
  ])('folds its rows into %i by %i, and loses no byte', (width, height) => {
    for (const count of [2, 7, 60])
      for (const stack of [stackOf(imageOf(count)), stackOf(imageOf(count), imageOf(9, 'b'))]) {
        const placed = place(stack, width, height);
        expect(placed.height).toBeLessThanOrEqual(height);
        expect(placed.width).toBeLessThanOrEqual(width);
        expect(bytesOf(rowsIn(placed))).toBe(bytesOf(rowsIn(stack)));
      }
  });
});
