/** `--pull`, and the cache that an earlier release left. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { goldenPath } from '../../testing/compatibility/golden.ts';
import { FLAGS, World, status } from '../../testing/real/mock-hub.ts';
import { checkUpstream } from './check.ts';
import { ARCHITECTURE } from './manifests.ts';

/** Starts a backend, and returns the results that it prints. */
async function preload(world: World, flags: string): Promise<string[]> {
  const lines: string[] = [];
  await world.backend(flags).gateway.preloads.run((line) => lines.push(line));
  return lines.filter((line) => !line.startsWith('Pulling'));
}

it("caches all that Docker 29 asks for, but no other platform, outside the clusters' limits", async () => {
  const world = await World.open();
  world.publishOfficial('library/node:22', 'node');
  world.publishOfficial('library/redis:latest', 'redis');
  const digest = world.publishOfficial('bob/app:1', 'app');
  const flags = `--pulls 0 --transfer 0k --pull node:22 --pull docker.io/redis --pull bob/app@${digest}`;
  const lines = ['node:22', 'docker.io/redis', `bob/app@${digest}`].map(
    (each) => `Cached ${each}.`,
  );
  expect(await preload(world, flags)).toEqual(lines);
  expect(world.cached().filter((text) => text.startsWith('s390x'))).toEqual([]);
  world.requests.length = 0;
  expect(await preload(world, flags)).toEqual(lines);
  expect(world.count('GET mirror.test')).toBe(0);

  world.fault = status(429);
  const { image } = await world.backend().cluster('a');
  const names = ['library/node:22', 'library/redis:latest', `bob/app@${digest}`];
  expect(await Promise.all(names.map(image))).toEqual(['node', 'redis', 'app']);
  expect(await preload(world, '--pull node:22 --pull node:20')).toEqual([
    expect.stringMatching(/^Could not update node:22, so its cached version stays: .*rate limit/),
    expect.stringMatching(/^Could not pull node:20: .*rate limit/),
  ]);
});

it('names the cause of each failure, and pulls the rest', { tags: ['slow'] }, async () => {
  const world = await World.open();
  world.publishOfficial('library/mainframe:latest', 'layer', ['s390x']);
  world.publishOfficial('library/huge:latest', 'h'.repeat(20_000));
  for (const name of 'ab') world.publishOfficial(`library/${name}:latest`, name.repeat(5000));
  const images = 'a:typo bob/private mainframe huge a b b'.split(' ');
  expect(await preload(world, `--cache 10k --pull ${images.join(' --pull ')}`)).toEqual([
    'Could not pull a:typo: there is no such image or tag',
    "Could not pull bob/private: the repository is private or doesn't exist",
    `Could not pull mainframe: it has no image for linux/${ARCHITECTURE}`,
    "Could not pull huge: the server's image cache has no room for this layer (--cache)",
    'Cached a.',
    'Cached b.',
    'Could not pull a: the cache is too small for all images of --pull (--cache)',
  ]);
});

it('looks the images up for --check, without downloading them', async () => {
  const world = await World.open();
  world.publish('library/hello-world:latest', 'hello');
  world.publishOfficial('library/node:22', 'node');
  const { options, dialer } = world.network.start(`${FLAGS} --pull node:22 --pull node:222`);
  const said: string[] = [];
  const { missing } = await checkUpstream(dialer, options, (line) => said.push(line));
  expect(missing).toEqual(['--pull node:222: there is no such image or tag']);
  expect(said.join()).toContain('has node:22.');
  expect(world.count('GET mirror.test/v2/library/node')).toBe(0);
});

it('serves the cache of 1.4.0 whole while upstream is down', async () => {
  const world = await World.open();
  const folder = join(world.network.state, 'cache');
  cpSync(goldenPath('4c6615744', 'real/cache'), folder, { recursive: true });
  const before = world.cached();
  world.fault = status(503);
  const { image, base } = await world.backend().cluster('a');
  expect(await image('library/node:22')).toBe('layer of node');
  expect(await base('bob/app:1')).toBe('layer of app');
  expect(world.cached()).toEqual(before);
});
