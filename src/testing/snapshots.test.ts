/** Snapshots from a teacher's checkout to a node's disk: the options, the format, replay, and real Git. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { sourceTreeOf, writeSnapshot } from '../api/index.ts';
import { installRepositories } from '../backend/cluster/repositories.ts';
import { readSnapshots } from '../backend/snapshots/read.ts';
import { startClass } from '../bin/class/server.ts';
import { ClassStore } from '../bin/class/store.ts';
import { createHost } from '../host/create.ts';
import { InlineCluster } from '../host/inline/index.ts';
import { snapshotFiles, type SourceSnapshot } from '../host/node/snapshots.ts';
import { answerFrom, findSnapshot } from '../host/sources/snapshots.ts';
import { Replayer } from '../labs/class/replayer.ts';
import { sample } from './sample.ts';

const URL = 'https://git.invalid/Ann/app.git';
const GOLDEN = readFileSync('e2e/golden/snapshot-1/c487f29b70c8cd04.pack');
const folder = mkdtempSync(join(tmpdir(), 'drydock-snapshots-'));
const app = join(folder, 'app');
const env = {
  PATH: process.env['PATH'],
  GIT_CONFIG_SYSTEM: join(folder, 'config'),
  GIT_ALLOW_PROTOCOL: 'file',
};
const run = ([program, ...args]: readonly string[], input?: Buffer) =>
  execFileSync(program!, args, { cwd: folder, env, input, stdio: 'pipe', encoding: 'utf8' });
const git = (line: string) => run(['git', ...line.split(' ')]);

let snapshots: SourceSnapshot[];
beforeAll(() => {
  mkdirSync(join(app, 'node_modules'), { recursive: true });
  writeFileSync(join(app, 'node_modules/x'), '');
  writeFileSync(join(app, 'run'), '#!/bin/sh\necho ran\n', { mode: 0o755 });
  writeFileSync(join(app, 'é "1".bin'), Uint8Array.of(10, 0, 255, 13, 10));
  symlinkSync('run', join(app, 'link'));
  git('init -b trunk app');
  git(`-C app remote add origin ${URL.replace('//', '//ann:password@')}`);
  git('-C app add .');
  git('-C app -c user.name=Ann -c user.email=ann@localhost commit -m First');
  writeFileSync(join(app, '.env'), 'untracked');
  snapshots = readSnapshots({ repo: [app] });
});
afterAll(() => rmSync(folder, { recursive: true }));

function clusterWith(own: readonly SourceSnapshot[]) {
  const cluster = new InlineCluster({ nodes: 1, snapshots: own });
  cluster.runFor(1_000_000);
  return cluster;
}

test('a snapshot has the committed files, and no credentials', () => {
  expect(snapshots).toMatchObject([{ name: 'git.invalid/Ann/app', branch: 'trunk' }]);
  expect(sourceTreeOf(snapshots[0]!)).toMatchObject({
    omitted: ['node_modules'],
    files: [{ path: 'link' }, { path: 'run' }, { data: Uint8Array.of(10, 0, 255, 13, 10) }],
  });
});

test("simulated Git and real mode's Git clone the same commit", async () => {
  await installRepositories(snapshots, folder, (...args) => Promise.resolve(run(...args)));
  git(`clone ${URL} one`);
  git('clone git@git.invalid:ann/app two');
  const cluster = clusterWith(snapshots);
  const { stdout } = cluster.exec('node1', `git clone ${URL}; cd app; ./link; git rev-parse trunk`);
  expect(stdout).toBe(`ran\n${git('-C two rev-parse trunk')}`);
  expect(cluster.chaos('limits --used').text).toContain('Also left out: node_modules');
});

test('a run replays without the snapshot, and only the cluster itself may use GitHub', async () => {
  const newHost = () => createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  const host = newHost();
  const offline = newHost();
  onTestFinished(async () => void (await Promise.all([host.stop(), offline.stop()])));
  const isSnapshotOnly: unknown[] = [];
  host.fetchOutside = (job) => {
    if ('source' in job) isSnapshotOnly.push(job.isSnapshotOnly);
    return Promise.resolve('source' in job ? answerFrom(snapshots, job) : undefined);
  };
  await Promise.all([host.start(), offline.start()]);
  const clone = { node: 'node1', command: `git clone ${URL}`, timeoutUs: 9_000_000 };
  await host.exec({ ...clone, command: 'git clone https://github.com/docker/example-voting-app' });
  await host.attempt(clone);
  await host.exec(clone);
  expect(isSnapshotOnly).toEqual([true, true, false]);
  await offline.loadRun(await host.saveRun());
  expect(await offline.exec({ node: 'node1', command: 'app/run' })).toMatchObject({
    stdout: 'ran\n',
  });
});

test('rewind and the grader need no snapshot', { tags: ['slow'] }, async () => {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  const grader = new Replayer('inline');
  onTestFinished(() => grader.stop());
  onTestFinished(() => host.stop());
  const before = 1_000_000;
  const after = 20_000_000;
  const probe = { node: 'node1', command: 'app/run' };
  host.fetchOutside = (job) =>
    Promise.resolve('source' in job ? answerFrom(snapshots, job) : undefined);
  await host.start();
  await host.runTo(2 * before);
  await host.exec({ node: 'node1', command: `git clone ${URL}` });
  await host.runTo(after);
  host.fetchOutside = () => Promise.resolve(undefined);
  await host.seek(before);
  expect(await host.attempt(probe)).toMatchObject({ exitCode: 127 });
  await host.seek(after);
  expect(await host.attempt(probe)).toMatchObject({ stdout: 'ran\n' });
  const graded = await grader.within(Infinity, async () => {
    await grader.load(await host.saveRun());
    await grader.runTo(after);
    return grader.attempt({ node: 'node1', text: probe.command });
  });
  expect(graded.stdout).toBe('ran\n');
});

test('paths stay inside the clone', () => {
  for (const path of ['../out', '/root/out', '.git/config', 'up/out', 'up']) {
    const data = Buffer.from('..');
    const files = [
      { path: 'up', mode: '120000', data },
      { path, mode: '100644', data },
    ];
    const snapshot = writeSnapshot({ branch: 'main', omitted: [], files });
    const cluster = clusterWith([{ ...snapshots[0]!, name: 'github.com/a/b', snapshot }]);
    const { stdout, stderr } = cluster.exec('node1', 'git clone https://github.com/a/b; ls');
    expect([stdout, stderr]).toEqual(['', expect.stringContaining(`invalid entry: "${path}"`)]);
  }
});

test('the released format stays readable', () => {
  const cluster = clusterWith([{ ...snapshots[0]!, snapshot: GOLDEN }]);
  const { stdout } = cluster.exec('node1', `git clone ${URL}; cat app/src/settings.txt`);
  expect(stdout).toBe('MYSQL_HOST=mysql\n');
});

test('a snapshot that is cut off is refused', () => {
  for (let end = 0; end < GOLDEN.length; end++)
    expect(sourceTreeOf({ snapshot: GOLDEN.subarray(0, end) })).toBe('its snapshot is damaged');
});

test('an image without a tag serves its other tags', () => {
  const all = readSnapshots({ image: ['docker.io/a/b=todo', 'a/b:2=todo'] }, 'e2e/repositories');
  const found = ['a/b:1', 'a/b:2', 'a/c:2'].map((name) =>
    findSnapshot(all, { source: 'image', name }),
  );
  expect(found).toEqual([...all, undefined]);
});

test.each(
  sample(
    [
      [{ repo: ['a/b=nowhere'] }, '--repo a/b=nowhere: "nowhere" is not a folder'],
      [{ repo: ['app/node_modules'] }, 'name the repository'],
      [{ repo: ['app', 'app'] }, 'is given twice'],
      [{ image: ['app'] }, 'name the image'],
      [{ image: ['a/b=app'] }, 'has no Dockerfile'],
    ],
    2,
  ),
)('%j is refused', (options, message) => {
  expect(() => readSnapshots(options, folder)).toThrow(message);
});

test('a class serves its snapshots', { tags: ['slow'] }, async () => {
  const store = new ClassStore(join(folder, 'class'));
  const server = await startClass(store, { host: '127.0.0.1', port: 0, snapshots });
  onTestFinished(() => server.close());
  for (const [path, content] of snapshotFiles(snapshots)) {
    const response = await fetch(server.teacherLink.replace(/\?.*/, path));
    expect(Buffer.from(await response.arrayBuffer())).toEqual(Buffer.from(content));
  }
});
