/** Tests of the scripts that read a real node's files. The node is a folder on this Linux host. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ApiCall, jsonRequest, type TreeEntry } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { attempt } from '../cluster/command.ts';
import { lookAtFiles } from './node-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'node-files-'));
afterAll(() => rmSync(folder, { recursive: true }));
const SINK = { head: () => undefined, data: () => undefined, end: () => undefined };

function look(route: string, path: string, more = '') {
  const address = `/xray/${route}?path=${encodeURIComponent(path)}${more}`;
  return lookAtFiles({ execute: attempt }, new ApiCall(jsonRequest('GET', address), SINK));
}

it('lists a tree with its modes, and doesn’t follow its links', async () => {
  const app = join(folder, 'app');
  mkdirSync(app);
  writeFileSync(join(app, 'a b\n.sh'), 'abc', { mode: 0o700 });
  symlinkSync('..', join(app, 'up'));
  const tree = JSON.parse(decodeUtf8((await look('tree', app)).body)) as TreeEntry[];
  expect(tree.toSorted((a, b) => a.path.localeCompare(b.path))).toMatchObject([
    { path: app, type: 'dir', size: 0 },
    { path: join(app, 'a b\n.sh'), type: 'file', size: 3, mode: 0o700 },
    { path: join(app, 'up'), type: 'symlink', target: '..' },
  ]);
  expect((await look('tree', join(folder, 'gone'))).status).toBe(404);
  expect((await look('tree', '-delete')).status).toBe(400);
});

it('gives a large file only in parts', async () => {
  const path = join(folder, 'large');
  writeFileSync(path, `${'x'.repeat(4 << 20)}end`);
  expect((await look('files', path)).status).toBe(413);
  expect((await look('files', path, '&offset=0')).body).toHaveLength(4 << 20);
  expect(decodeUtf8((await look('files', path, `&offset=${4 << 20}`)).body)).toBe('end');
});
