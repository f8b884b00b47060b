import { describe, expect, test } from 'vitest';
import { addLayer, emptyTree } from './file-tree.ts';
import { instructionOf } from '../../../model/index.ts';
import { modelOf } from './image-model.ts';
import { foldBase, layerRows } from './rows.ts';
import { diffLines } from './line-diff.ts';
import { entriesIn, entryAt, totalOf, wastedIn, type Entry } from './entries.ts';
import type { TarFile } from '../../../model/host/image-archive.ts';

function file(name: string, text = '', type: TarFile['type'] = 'file'): TarFile {
  const data = new TextEncoder().encode(text);
  const owner = { uid: 0, gid: 0, mtime: 0 };
  return { name, type, size: data.length, mode: 0o644, ...owner, target: '', data };
}

function tree() {
  const root = emptyTree();
  addLayer(root, 0, [
    file('etc/', '', 'dir'),
    file('etc/motd', 'hello'),
    file('etc/old/', '', 'dir'),
    file('etc/old/a', 'aaaa'),
    file('big', '0123456789'),
  ]);
  addLayer(root, 1, [file('etc/motd', 'changed'), file('etc/.wh.old'), file('new', 'n')]);
  addLayer(root, 2, [file('.wh.big'), file('etc/motd', 'changed')]);
  return root;
}

const span = (first: number, last = first) => ({
  image: { root: tree(), layers: [] },
  first,
  last,
});
const brief = (entry: Entry | undefined) => entry && `${entry.path} ${entry.kind} ${entry.bytes}`;

describe('a tree of three layers', () => {
  test('lists the files of a layer, largest first', () => {
    expect([0, 1, 2].map((layer) => entriesIn(span(layer), '/').map(brief))).toEqual([
      ['/big hidden 10', '/etc hidden 9'],
      ['/etc seen 7', '/new seen 1'],
      ['/etc/motd seen 7', '/big whiteout 0'],
    ]);
    expect(entriesIn(span(0, 2), '/etc').map(brief)).toEqual([
      '/etc/motd seen 19',
      '/etc/old/a hidden 4',
    ]);
  });

  test('traces a path through the layers', () => {
    const kinds = (path: string) => [0, 1, 2].map((layer) => entryAt(span(layer), path)?.kind);
    expect(kinds('/etc/motd')).toEqual(['hidden', 'hidden', 'seen']);
    expect(kinds('/etc/old/a')).toEqual(['hidden', 'whiteout', undefined]);
    expect(kinds('/big')).toEqual(['hidden', undefined, 'whiteout']);
  });

  test('finds wasted space', () => {
    expect(wastedIn(span(0, 2)).map(brief)).toEqual([
      '/big hidden 10',
      '/etc/motd hidden 7',
      '/etc/motd hidden 5',
      '/etc/old/a hidden 4',
    ]);
    expect(totalOf(span(0, 2))).toMatchObject({ bytes: 34, wasted: 26 });
  });
});

test('instructions as they were written', () => {
  const check = (from: string, to: string) => expect(instructionOf(from)).toBe(to);
  check('/bin/sh -c #(nop) ADD file:5d67 in / ', 'ADD … /');
  check('/bin/sh -c #(nop)  CMD ["sh"]', 'CMD ["sh"]');
  check('/bin/sh -c apk add curl', 'RUN apk add curl');
  check('|1 V=2 /bin/sh -c echo $V', 'RUN echo $V');
  check('RUN /bin/sh -c pip install flask # buildkit', 'RUN pip install flask');
  check('COPY app.py /app.py # buildkit', 'COPY app.py /app.py');
});

test('differences', () => {
  expect(diffLines('a\nb\nc\n', 'a\nx\nc\nd\n').map((l) => l.kind[0] + l.text)).toEqual([
    'sa',
    'ob',
    'ix',
    'sc',
    'id',
  ]);
});

test("real mode's built-in base image is one FROM row", () => {
  const nop = (text: string) => `/bin/sh -c #(nop)  ${text}`;
  const rowsOf = (...lines: string[]) => {
    const history = lines.map((line) => ({
      created_by: line,
      empty_layer: line.includes('LABEL'),
    }));
    const ids = history.filter(({ empty_layer }) => !empty_layer).map((_, i) => `sha256:${i}`);
    const image = modelOf('id', [], {
      config: { history, rootfs: { diff_ids: ids } },
      listings: [],
    });
    return foldBase(layerRows({ ...image, openedInMs: 0 })).map(({ text }) => text);
  };
  const python = [
    'BusyBox',
    nop('LABEL drydock.image=alpine:3.18'),
    nop('COPY dir:1 in / '),
    nop('LABEL drydock.image=python:3.13-alpine'),
  ];
  expect(rowsOf(...python)).toEqual(['FROM alpine:3.18', 'COPY … /']);
  expect(rowsOf(...python, '/bin/sh -c pip install flask', nop('COPY file:2 in /app.py '))).toEqual(
    ['FROM python:3.13-alpine', 'RUN pip install flask', 'COPY … /app.py'],
  );
});
