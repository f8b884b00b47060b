/** No random token of a project gets into the runs of `drydock break` and `startSwarm`. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { runBreak } from '../../bin/break/main.ts';
import { startSwarm } from '../../bin/testing.ts';
import { inlinePool } from '../stack-trials.ts';
import { put } from '../writing-commands.ts';
import { decoded } from './decode.ts';
import type { Files } from './marked.ts';
import { expectNoTokens } from './random-project.ts';

const root = mkdtempSync(join(tmpdir(), 'drydock-tokens-'));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = 0;
});

function onDisk(files: Files): string {
  const folder = mkdtempSync(join(root, 'project-'));
  for (const [path, text] of Object.entries(files)) put(join(folder, path), text);
  return folder;
}

test('drydock break keeps them out of its link and its saved file', { tags: ['slow'] }, () =>
  expectNoTokens(1, async (files) => {
    const store = (name: string) => readFileSync(`docs/store/${name}`, 'utf8');
    const folder = onDisk({
      ...files,
      Dockerfile: store('Dockerfile'),
      'store.js': store('store.js'),
    });
    const saved = onDisk({});
    const log = vi.spyOn(console, 'log').mockReturnValue();
    vi.spyOn(console, 'error').mockReturnValue();
    await runBreak([folder, '-e', 'PEERS={peers}'], inlinePool());
    await runBreak([folder, '-e', 'PEERS={peers}', '--save', saved], inlinePool());
    const sent = [log.mock.calls.join('\n'), readFileSync(join(saved, readdirSync(saved)[0]!))];
    for (const each of sent) expect(decoded(each)).toContain('seenProject');
    return sent;
  }),
);

test('startSwarm keeps them out of an image', { tags: ['slow'] }, () =>
  expectNoTokens(1, async (files) => {
    vi.spyOn(console, 'warn').mockReturnValue();
    const images = { 'shop/web:1': onDisk({ ...files, Dockerfile: 'FROM alpine\nCOPY . /app\n' }) };
    const swarm = await startSwarm({ nodes: 1, managers: 1, speed: 0, images });
    try {
      const command = "docker run shop/web:1 find /app -type f -exec cat {} ';'";
      return [(await swarm.exec(command)).stdout];
    } finally {
      await swarm.stop();
    }
  }),
);
