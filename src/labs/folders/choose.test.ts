import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { chooseFiles, folderOfFiles, readSync, type ChoiceOptions } from './index.ts';

function choose(files: Record<string, string>, options: Partial<ChoiceOptions> = {}) {
  const read = (path: string) => (path in files ? encodeUtf8(files[path]!) : undefined);
  const folder = folderOfFiles(Object.keys(files), read);
  return readSync(chooseFiles({ filesMax: 30, ...options }), folder);
}

const empty = (paths: string) => Object.fromEntries(paths.split(' ').map((path) => [path, '']));
const many = (folder: string) =>
  Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`${folder}/${i % 4}/${i}`, '']));

test('nested ignore files and negations work as in git', () => {
  const { ignored } = choose({
    '.gitignore': '\ufeff*.log\r\n!keep.log\r\n# a\r\n/top\r\nout/\r\n',
    '[w]eb/.gitignore': '!out/\n!b.log\n/own\nsub/deep\n',
    '.git/info/exclude': 'mine',
    ...empty('a.log keep.log top out/a own mine x/top x/out [w]eb/out/a [w]eb/a.log [w]eb/b.log'),
    ...empty('[w]eb/own [w]eb/x/own [w]eb/sub/deep'),
  });
  expect(ignored.join(' ')).toBe('[w]eb/a.log [w]eb/own [w]eb/sub/deep a.log top out/ mine');
});

test("a parent's rules count, except those that hide the folder itself", () => {
  const above = { path: 'build/web', rules: [['', 'build/\n/build/web/a\n*.log'] as const] };
  expect(choose(empty('a b c.log'), { above }).files).toEqual(['b']);
});

const IGNORED = {
  '.gitignore': 'dist/\ntarget\npublic/*\nlocal.yml\n.env*\nvars\npw.txt',
  ...empty('dist/a dist/b/c target/a.jar target/b.class public/a conf/a conf/local.yml'),
  ...empty('.env.prod vars pw.txt'),
  '.env': 'STAGE=prod',
};
const service = (settings: string) => ({ 'stack.yml': `services:\n  a: {${settings}}` });

test.each([
  [{ Dockerfile: 'COPY . .\nCOPY ./ * conf/ /a/\nCOPY --from=b dist /a' }, '', ''],
  [{ Dockerfile: 'copy --chown=1 ["./dist/", "/a"]\nCOPY dist/a .env /' }, '.env', 'dist/'],
  [{ Dockerfile: 'ADD dist/* \\\r\n  public /a/' }, '', 'dist/ public/'],
  [{ Dockerfile: 'ARG JAR=target/*.jar\nCOPY ${JAR} a' }, '', 'target/a.jar'],
  [{ 'docker/a.Dockerfile': 'RUN --mount=type=bind,source=dist/b,target=/b true' }, '', 'dist/b/'],
  [service('build: ., volumes: [".:/a", "dist:/b", "../dist:/c"]'), '.env', ''],
  [service('env_file: [vars, {path: ".env.${STAGE}"}]'), '.env .env.prod vars', ''],
  [service('volumes: ["${PWD}/conf/local.yml:/a:ro"]'), '.env', 'conf/local.yml'],
  [{ ...service('build: {dockerfile: conf/b}'), 'conf/b': 'COPY dist/a /' }, '.env', 'dist/a'],
  [{ 'a.yml': 'secrets:\n  a: {file: ./pw.txt}' }, 'pw.txt', ''],
  [{ '.git/info/exclude': '*.override.*', 'compose.override.yml': '' }, '', 'compose.override.yml'],
])('%j takes "%s" of the ignored files, and needs "%s"', (given, taken, needed) => {
  const choice = choose({ ...IGNORED, ...given });
  const isIgnored = (path: string) => path in IGNORED && !['.gitignore', 'conf/a'].includes(path);
  expect(choice.files.filter(isIgnored).sort().join(' ')).toBe(taken);
  expect(choice.needed.join(' ')).toBe(needed);
  expect(choose({ ...IGNORED, ...given }, { include: choice.needed }).needed).toEqual([]);
});

test('included paths are taken whole, and a path that gives nothing is named', () => {
  const include = ['./dist/', 'target/*.jar', '.env', 'typo', '../a', ''];
  expect(choose(IGNORED, { include })).toMatchObject({
    added: ['dist/a', 'dist/b/c', 'target/a.jar', '.env'],
    unmatched: ['typo', '../a', ''],
  });
});

test("git's answer replaces the ignore files", () => {
  const names = ['.gitignore', 'tracked', 'mine'];
  const folder = {
    list: () => names.map((name) => ({ name, isFolder: false, isIgnored: name === 'mine' })),
    read: () => encodeUtf8('tracked'),
  };
  expect(readSync(chooseFiles({ filesMax: 30 }), folder)).toMatchObject({
    files: ['.gitignore', 'tracked'],
    ignored: ['mine'],
  });
});

test('a build context has only what .dockerignore lets in', () => {
  const files = {
    '.dockerignore': '\ufeff*\r\n!src\r\n!docs/a\r\n',
    ...service('env_file: src/vars'),
    ...empty('Dockerfile src/vars docs/a docs/b solutions/a'),
  };
  expect(choose(files, { isBuildContext: true, include: ['solutions'] })).toMatchObject({
    files: ['.dockerignore', 'Dockerfile', 'src/vars', 'docs/a'],
    outside: ['stack.yml', 'solutions/', 'docs/b'],
    beside: [{ path: 'stack.yml' }],
    unmatched: ['solutions'],
  });
});

test("a class's folder and a teacher's copy are never taken", () => {
  const files = {
    'mine/class.json': '{"version":1,"code":"ABC-DEF","secret":"x',
    'game/class.json': '{"name": "wizard"}',
    ...empty('mine/work/a exam.teacher-only.json'),
  };
  expect(choose(files, { include: ['.', 'mine/work/a', '*.json'] })).toMatchObject({
    files: ['game/class.json'],
    teacherOnly: ['exam.teacher-only.json', 'mine/'],
  });
});

test('virtual environments and ignored folders are left out, whatever their size', () => {
  const files = { ...many('venv'), ...many('api/env'), ...many('logs'), 'api/env/pyvenv.cfg': '' };
  expect(choose({ ...files, '.gitignore': 'logs' })).toMatchObject({
    files: ['.gitignore'],
    generated: ['venv', 'api/env'],
    ignored: ['logs/'],
  });
});

test('a refusal names the folder with most of the files', () => {
  expect(() => choose({ a: '', ...many('web/vendor') })).toThrow(/^web\/vendor$/);
});
