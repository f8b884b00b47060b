/** File trees that are deeper than the call stack. */
import { expect, test } from 'vitest';
import { FileNode, nodesBelow, type Version } from './file-tree.ts';
import { entriesIn } from './entries.ts';

const FOLDER: Version = {
  layer: 0,
  type: 'dir',
  mode: 0o755,
  owner: '0:0',
  mtime: 0,
  size: 0,
  target: '',
  data: undefined,
  whiteout: false,
};

test('lists deeply nested directories', () => {
  const root = new FileNode('', undefined);
  let at = root;
  for (let depth = 0; depth < 5000; depth++) {
    const next = new FileNode('d', at);
    next.touched.push(0);
    next.versions.push(FOLDER);
    at = at.addChild(next);
  }
  expect(nodesBelow(root)).toHaveLength(5000);
  const entries = entriesIn({ image: { root, layers: [] }, first: 0, last: 0 }, '/');
  expect(entries.map(({ path }) => path)).toEqual(['/d'.repeat(5000)]);
});
