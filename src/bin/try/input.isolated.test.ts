import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, win32 } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readStack } from '../../model/stack/index.ts';
import { planOf } from './input.ts';
import { parseOptions } from './options.ts';

vi.mock(import('node:fs'), async (original) => ({
  ...(await original()),
  readdirSync: (() => ['conf.d', 'conf.d\\site.conf']) as never,
}));
vi.mock(import('../../backend/user-paths.ts'), async (original) => {
  const real = await original();
  return { ...real, withSlashes: (path: string) => real.withSlashes(path, win32) };
});
vi.mock('../../model/stack/index.ts', { spy: true });

const STACK = `services:
  proxy:
    image: nginx
    ports: ['80:80']
    volumes: ['./nginx:/etc/nginx']
`;

test('a nested file of a mounted folder is read, as Windows lists it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-try-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'nginx/conf.d'), { recursive: true });
  writeFileSync(join(folder, 'nginx/conf.d/site.conf'), 'server { listen 80; }');
  writeFileSync(join(folder, 'stack.yml'), STACK);
  await planOf(parseOptions([folder]));
  const [{ files }] = vi.mocked(readStack).mock.lastCall!;
  expect(Object.keys(files)).toEqual(['stack.yml', 'nginx/conf.d/site.conf']);
});
