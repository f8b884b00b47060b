import { posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { isWithin, modeOnNode } from '../../backend/user-paths.ts';
import { placeOf } from './local-files.ts';
import { readMounts } from './mount-paths.ts';

function read(body: unknown, paths: typeof posix = win32) {
  const mounts = readMounts(encodeUtf8(JSON.stringify(body)), paths);
  if ('message' in mounts) return mounts;
  return { body: JSON.parse(decodeUtf8(mounts.body)) as unknown, sources: [...mounts.sources] };
}

const bind = (text: string) => ({ Image: 'nginx', HostConfig: { Binds: [text] } });
const mounts = (Source: string) => [{ Type: 'bind', Source, Target: '/x' }];
/** The ways in which `docker`, Compose and `docker stack deploy` name a folder. */
const FORMS = [
  (source: string) => bind(`${source}:/x`),
  (source: string) => bind(`${source}:/x:ro`),
  (source: string) => ({ HostConfig: { Binds: null, Mounts: mounts(source) } }),
  (source: string) => ({ TaskTemplate: { ContainerSpec: { Mounts: mounts(source) } } }),
  (device: string) => ({ DriverOpts: { type: 'none', o: 'bind', device } }),
];

test.each([
  ['C:\\Users\\a b\\site', '/c/Users/a b/site'],
  ['c:/Users/a b/site', '/c/Users/a b/site'],
  ['C:\\Users\\a b/site\\', '/c/Users/a b/site/'],
  ['C:\\..\\Users\\a b\\.\\site', '/c/Users/a b/site'],
  ['\\\\?\\C:\\Users\\a b\\site', '/c/Users/a b/site'],
  ['/c/Users/a b/site', '/c/Users/a b/site'],
  ['//c/Users/a b/site', '//c/Users/a b/site'],
])('on Windows, %s reaches the engine as %s', (given, sent) => {
  const sources = [['/c/Users/a b/site', 'C:\\Users\\a b\\site']];
  for (const form of FORMS) expect(read(form(given))).toEqual({ body: form(sent), sources });
});

test('a whole drive can be mounted', () => {
  expect(read(bind('D:\\:/x'))).toEqual({ body: bind('/d/:/x'), sources: [['/d', 'D:\\']] });
});

test.each([
  '\\\\server\\share\\site',
  '//server/share/site',
  '\\\\wsl$\\Ubuntu\\home',
  '\\\\.\\pipe\\docker_engine',
  '\\Users\\a',
  '.\\site',
  '/c/site/..\\..\\other',
])('on Windows, %s is refused', (source) => {
  const message = expect.stringContaining(`${source} as a bind mount: use a path that starts with`);
  for (const form of FORMS) expect(read(form(source))).toEqual({ status: 501, message });
});

test.each([
  'data:/x',
  'c:/x',
  'c:/x:ro',
  '/data:/x',
  '/var/run/docker.sock:/x',
  '//var/run/docker.sock:/x',
])('on Windows, %s mounts nothing from this computer', (text) => {
  expect(read(bind(text))).toEqual({ body: bind(text), sources: [] });
});

test('on other systems, paths reach the engine as they are', () => {
  const body = { HostConfig: { Binds: ['C:\\a:/x', '//home/a\\b/:/y', '/etc:/z', '/:/r'] } };
  expect(read(body, posix)).toEqual({ body, sources: [['/home/a\\b', '/home/a\\b']] });
});

test.each([null, { HostConfig: { Binds: [1] } }, { HostConfig: { Mounts: 1 } }])(
  '%j is left for the engine to reject',
  (body) => expect(read(body)).toEqual({ body, sources: [] }),
);

test.each([
  ['c:\\users\\A\\site', 'C:\\Users\\a', true],
  ['C:\\Users\\a', 'C:\\Users\\a\\', true],
  ['C:\\..a', 'C:\\', true],
  ['C:\\Users\\ab', 'C:\\Users\\a', false],
  ['D:\\Users\\a', 'C:\\Users\\a', false],
])('on Windows, %s is within %s: %s', (path, folder, expected) => {
  expect(isWithin(folder, path, win32)).toBe(expected);
});

test('files from Windows get execute bits, and a folder is never read-only', () => {
  expect([0o666, 0o444].map((mode) => modeOnNode('file', mode, win32))).toEqual([0o777, 0o555]);
  expect(modeOnNode('dir', 0o444, win32)).toBe(0o777);
  expect(modeOnNode('dir', 0o40700, posix)).toBe(0o700);
});

test.each(['/..\\..\\outside', '/a/file:stream'])('%s is not written on Windows', (path) => {
  expect(() => placeOf('C:\\site', path, win32)).toThrow("Windows doesn't allow");
  expect(placeOf('/site', path, posix)).toBe(`/site${path}`);
});
