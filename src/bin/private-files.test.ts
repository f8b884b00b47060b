/** The files of a folder that must not reach a snapshot or a run, and the way to add those that may. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sourceTreeOf, type SourceTree } from '../api/index.ts';
import { hideFromGit } from '../backend/class-folder.ts';
import { readSnapshots } from '../backend/snapshots/read.ts';
import type { SnapshotOptions } from '../host/node/snapshots.ts';
import { put } from '../testing/writing-commands.ts';
import { ClassStore } from './class/store.ts';
import { readTree } from './serve/local-files.ts';

let root = '';
let told: string[] = [];
beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'drydock-private-')));
  told = [];
  vi.stubEnv('GIT_CONFIG_GLOBAL', join(root, 'home/config'));
  vi.stubEnv('GIT_CONFIG_NOSYSTEM', '1');
  vi.stubEnv('XDG_CONFIG_HOME', join(root, 'home'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

function write(files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) put(join(root, path), text);
}

const git = (folder: string, line: string) =>
  execFileSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@localhost', ...line.split(' ')], {
    cwd: join(root, folder),
    env: { PATH: process.env['PATH'] },
    stdio: 'pipe',
    encoding: 'utf8',
  });

function commitAll(folder: string): void {
  for (const line of ['init', 'add .', 'commit -m A']) git(folder, line);
}

function filesOf(options: SnapshotOptions): Record<string, string>[] {
  return readSnapshots(options, root, (line) => told.push(line.replaceAll('\\', '/'))).map(
    (made) => {
      const { files } = sourceTreeOf(made) as SourceTree;
      return Object.fromEntries(
        files.map(({ path, data }) => [path, Buffer.from(data).toString()]),
      );
    },
  );
}

const image = (folder: string, ...include: string[]) =>
  filesOf({ image: [`a/b=${folder}`], include })[0]!;
const repo = (folder: string, ...include: string[]) =>
  filesOf({ repo: [`a/b=${folder}`], include })[0]!;
const names = (files: object) => Object.keys(files).sort();

const Dockerfile = 'COPY dist /www\nCOPY . .';
const WEB = {
  'app/.gitignore': 'dist\nnotes.txt',
  'app/web/Dockerfile': Dockerfile,
  'app/web/.env': 'PASSWORD=hunter2\nPORT=80',
  'app/web/dist/index.html': 'built',
  'app/web/id_rsa': 'key',
  'app/web/notes.txt': 'private',
};
const SAFE_ENV = 'PASSWORD=drydock-stand-in-password\nPORT=80';

test('neither a commit nor a folder supplies secrets or ignored files', () => {
  write(WEB);
  commitAll('app');
  expect(repo('app')).toEqual({
    '.gitignore': WEB['app/.gitignore'],
    'web/Dockerfile': Dockerfile,
    'web/.env': SAFE_ENV,
  });
  expect(told.join()).toContain('needs it. To add it, use --include app/web/dist.');
  expect(repo('app/web')).toEqual({ Dockerfile, '.env': SAFE_ENV });
  told = [];
  expect(image('app/web')).toEqual({ Dockerfile, '.env': SAFE_ENV });
  expect(told).toEqual([
    'Left notes.txt out of a/b: git ignores it.',
    'Left dist/ out of a/b: git ignores it, but the project needs it. To add it, use --include app/web/dist.',
    'Left id_rsa out of a/b: it is a private key. To add it, use --include app/web/id_rsa.',
    'Replaced PASSWORD in .env of a/b with stand-ins. To add the real file, use --include app/web/.env.',
  ]);
});

test('--include adds files as they are, to a commit too, and only to their own folder', () => {
  write({ ...WEB, 'app/api/Dockerfile': '', 'app/api/.env': 'TOKEN=hunter3' });
  commitAll('app');
  const include = ['app/web/dist/', './app/web/.env'];
  const [commit, web, api] = filesOf({
    repo: ['a/b=app'],
    image: ['a/web=app/web', 'a/api=app/api'],
    include,
  });
  expect(web).toEqual({ Dockerfile, '.env': WEB['app/web/.env'], 'dist/index.html': 'built' });
  expect(commit).toMatchObject({ 'web/.env': WEB['app/web/.env'], 'web/dist/index.html': 'built' });
  expect(JSON.stringify([commit, api])).not.toContain('hunter3');
  expect(told.join()).not.toContain('dist');
});

test('a path of --include that gives no file is an error', () => {
  write({ ...WEB, 'app/web/node_modules/a': '' });
  for (const [path, problem] of [
    ['app/web/dust', 'no such file or folder'],
    ['', 'no such file or folder'],
    ['dist', 'paths start at the current folder. Use --include app'],
    ['app/.gitignore', "it isn't in a folder that you named"],
    ['app/web/node_modules', 'it has no file that can be included'],
  ])
    expect(() => image('app/web', path!)).toThrow(`--include ${path}: ${problem}`);
  expect(() => filesOf({ include: ['app'] })).toThrow('it needs --repo or --image');
});

test('ignored files stay out even if Compose or a Dockerfile names them', () => {
  const tokens = ['k3Jx9QwLp2Zr', 'Vb7nT4yHs8Dq', 'Mc5RzE1uWa6G'] as const;
  write({
    'app/.gitignore': '.env\n*.json\nbackup',
    'app/Dockerfile': 'COPY credentials.json /',
    'app/compose.yml': `services:
  web:
    volumes: [./config.json:/c, ./letsencrypt:/l, ./backup/dump.sql:/d]`,
    'app/.env': `STRIPE_SK=${tokens[0]}\nGH_PAT=${tokens[1]}\nSLACK_WEBHOOK_URL=https://hooks.example.com/${tokens[2]}`,
    'app/config.json': tokens[0],
    'app/credentials.json': tokens[0],
    'app/letsencrypt/acme.json': tokens[1],
    'app/backup/dump.sql': tokens[2],
  });
  git('app', 'init');
  expect(JSON.stringify(image('app'))).not.toMatch(new RegExp(tokens.join('|')));
  expect(told.join()).toContain('--include app/credentials.json');
  expect(told.join()).toContain('Replaced STRIPE_SK, GH_PAT, SLACK_WEBHOOK_URL in .env');
});

test("an image's snapshot holds only its build context", () => {
  write({
    'app/Dockerfile': '',
    'app/.dockerignore': 'solutions\nDockerfile',
    'app/solutions/answers.md': '',
    'app/a.py': '',
  });
  expect(names(image('app'))).toEqual(['.dockerignore', 'Dockerfile', 'a.py']);
  expect(told).toEqual(["Left solutions/ out of a/b: it isn't in the build context."]);
  expect(() => image('app', 'app/solutions')).toThrow('.dockerignore excludes');
  write({ 'app/Dockerfile.dockerignore': '*\n!solutions' });
  expect(names(image('app'))).toEqual(['Dockerfile', 'solutions/answers.md']);
});

test('git decides what is ignored, in every checkout that a folder touches', () => {
  const inFolder = (folder: string, ...files: string[]) =>
    write(Object.fromEntries(files.map((name) => [`${folder}/${name}`, ''])));
  write({ 'home/git/ignore': '*.local', 'all/app/.gitignore': '*.log\nbuilt' });
  for (const folder of ['web', 'web/inner', 'built/web'])
    inFolder(`all/app/${folder}`, 'Dockerfile', 'notes.local', 'a.log', 'excluded');
  for (const folder of ['all/app', 'all/app/web/inner']) git(folder, 'init');
  write({ 'all/app/.git/info/exclude': 'excluded', 'all/app/web/inner/.git/info/exclude': 'a.*' });
  write({ 'all/app/web/tracked.log': '', 'all/app/web/é ü.local': '' });
  git('all/app', 'add -f web/tracked.log');
  const web = ['Dockerfile', 'inner/Dockerfile', 'inner/excluded', 'tracked.log'];
  expect(names(image('all/app/web'))).toEqual(web);
  expect(names(repo('all'))).toEqual(['app/.gitignore', ...web.map((path) => `app/web/${path}`)]);
  expect(names(image('all/app/built/web'))).toEqual(['Dockerfile']);
  vi.stubEnv('PATH', join(root, 'no-git'));
  expect(names(image('all/app/web'))).toEqual([
    'Dockerfile',
    'inner/Dockerfile',
    'inner/notes.local',
    'notes.local',
    'é ü.local',
  ]);
});

/** A class's folder without a `.gitignore`, as 1.5.0 left it. */
async function earlierClass(folder: string): Promise<void> {
  write({ [`${folder}/work/student-1/a.json`]: '', [`${folder}/.class.json.lock`]: '' });
  await new ClassStore(join(root, folder)).save();
}

test("a class's folder and a teacher's copy are never taken", async () => {
  write({ 'app/Dockerfile': 'COPY . .', 'app/1/exam.teacher-only.json': '' });
  await earlierClass('app/monday');
  expect(names(image('app'))).toEqual(['Dockerfile']);
  expect(told).toContain('Left monday/ out of a/b: it is only for the teacher.');
  expect(names(image('app', 'app'))).toEqual(['Dockerfile']);
  expect(() => image('app', 'app/monday/class.json')).toThrow('no file that can be included');
  for (const folder of ['app/monday', 'app/monday/work'])
    expect(() => repo(folder)).toThrow("a class's secret");
  const copied = (path: string) => [...readTree(join(root, path), [], () => {})!.keys()].sort();
  expect(copied('app')).toEqual(['', '/1', '/Dockerfile']);
  expect(['app/monday/class.json', 'app/monday/work/student-1'].flatMap(copied)).toEqual([]);
  commitAll('app');
  expect(names(repo('app'))).toEqual(['Dockerfile']);
});

test("git ignores a class's folder, but not a project that has a class in it", async () => {
  write({ 'app/work/mine.txt': '', 'app/.gitignore': 'dist', 'app/drydock-class/grades.csv': '' });
  git('app', 'init');
  for (const folder of ['app', 'app/monday', 'app/drydock-class']) {
    await earlierClass(folder);
    hideFromGit(join(root, folder));
    hideFromGit(join(root, folder));
  }
  const stores = await Promise.all(['app', 'app/new'].map((at) => ClassStore.open(join(root, at))));
  for (const store of stores) {
    await store.save();
    await store.book.exchange('', [], { hash: [1, true] });
  }
  for (const folder of ['monday', 'drydock-class', 'new'])
    expect(readFileSync(join(root, 'app', folder, '.gitignore'), 'utf8')).toBe('*\n');
  expect(git('app', 'ls-files --others --exclude-standard')).toBe('.gitignore\nwork/mine.txt\n');
  expect(readFileSync(join(root, 'app/.gitignore'), 'utf8')).toMatch(/^dist\n\/class.json\n/);
  for (const name of ['.class.json.lock.db', '.class.json.lock.txt', '.gradebook.jsonl.lock.db'])
    expect(readTree(join(root, 'app', name), [], () => {})!.size).toBe(0);
  for (const store of stores) store.close();
});
