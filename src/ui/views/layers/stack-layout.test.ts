import { describe, expect, test } from 'vitest';
import type { Box } from './container-layout';
import { addLayer, emptyTree } from './file-tree';
import { answerOf, describeRead, largestFiles, overlayOf, resolvePath } from './overlay';
import { centerOf, layOutReads, layOutStack } from './stack-layout';
import type { TarFile } from './tar';
import type { Change } from './upper';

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

function imageOf(count: number) {
  const root = emptyTree();
  const base = ['etc/', 'etc/issue', 'etc/hosts', 'usr/', 'usr/bin/', 'usr/bin/sh', 'gone'];
  addLayer(root, 0, [...base.map((name) => file(name)), file('bin', 0, 'usr/bin')]);
  addLayer(root, 1, [file('large', 50e6), file('.wh.gone')]);
  for (let i = 2; i < count; i++) addLayer(root, i, [file(`file-${i}`)]);
  const layer = { diffId: '', chain: '', createdBy: `RUN ${'make && '.repeat(20)}`, size: 1 };
  return { root, layers: Array.from({ length: count }, () => layer) };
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

function options(layers: number, containers: number, width = 985, height = 300) {
  const others = Array.from({ length: containers - 2 }, (_, i) => container(`shop-worker-${i}`));
  const stack = imageOf(layers);
  const shown = { overlays: [one, two, ...others], focus: 'one', samples: largestFiles(stack) };
  return { image: stack, name: 'large', width, height, ...shown };
}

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
  test('draws a copy-up straight above its original, with its cost', () => {
    const { upper, lower, label } = layOutStack(options(2, 2), undefined).links[0]!;
    expect(centerOf(lower)).toBeCloseTo(centerOf(upper));
    expect(label?.text).toBe('50 MB copied up · 51 ms');
  });

  test('stays still when a visible file is selected', () => {
    const given = options(2, 2);
    expect(layOutStack(given, '/etc/issue')).toEqual(layOutStack(given, undefined));
  });

  test('gives the layer that answers a read its own row', () => {
    const given = options(40, 12);
    const layout = layOutStack(given, '/file-17');
    expect(layout.rows.some(({ first, last }) => first === 17 && last === 17)).toBe(true);
    expect(layOutReads(given.image, layout, '/file-17').lines).toHaveLength(12);
  });

  const overlap = (a: Box, b: Box) =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

  test.each([
    [985, 250],
    [390, 480],
  ])('fits into %i by %i', (width, height) => {
    for (const layers of [2, 7, 60])
      for (const containers of [2, 3, 5, 12, 40]) {
        const layout = layOutStack(options(layers, containers, width, height), '/gone');
        const boxes: Box[] = [
          ...layout.tiles,
          ...[...layout.open, ...layout.rows].flatMap(({ chips }): readonly Box[] => chips),
          ...layout.rows.flatMap(({ instruction }) => instruction ?? []),
          ...layout.links.flatMap(({ label }) => label ?? []),
        ];
        const outside = (box: Box) => box.x + box.width > width || box.y + box.height > height;
        expect([...boxes, ...layout.rows].filter(outside)).toEqual([]);
        expect(boxes.filter((a) => boxes.some((b) => a !== b && overlap(a, b)))).toEqual([]);
      }
  });
});
