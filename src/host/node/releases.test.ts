import {
  cpSync,
  mkdtempDisposableSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import builds from '../../../releases/builds.json' with { type: 'json' };
import labs from '../../../releases/labs.json' with { type: 'json' };
import { Archives } from './archives.ts';
import { BUILD_NAMES, RELEASES, pathsOfBuild, releasedFile, releasedPaths } from './releases.ts';

const LAB_NAMES = labs.map(({ name }) => name);

test('every archive is listed, and has its digest', () => {
  for (const chain of ['builds', 'packing', 'labs'] as const) {
    const names = chain === 'labs' ? LAB_NAMES : BUILD_NAMES;
    const archives = new Archives(RELEASES, chain);
    for (const name of names) expect(() => archives.expand(name)).not.toThrow();
    expect(
      readdirSync(join(RELEASES, chain))
        .filter((file) => !file.startsWith('.'))
        .sort(),
    ).toEqual(names.flatMap((name) => [`${name}.json`, `${name}.zst`]).sort());
  }
  for (const [name, { entry }] of Object.entries(builds))
    expect(pathsOfBuild(name)).toContain(`machines/${entry}`);
});

test('a site keeps the paths that a cached page of 1.5.0 asks for', () => {
  const record = readFileSync('e2e/golden/1cfe2aefe/site/.drydock-site.json', 'utf8');
  const asked = record.match(/(machines\/|assets\/released-labs-)[^"]+/g)!;
  expect(releasedPaths()).toEqual(expect.arrayContaining(asked));
  const script = String(releasedFile(labs[0]!.path));
  expect(script).toMatch(/^export default "data:application\/gzip;base64,H4sI[\w+/=]+";\n$/);
});

test.each([
  'index.html',
  'machines/none.js',
  'machines/../builds.json',
  'assets/released-labs-0.js',
])('no release has %s', (path) => expect(releasedFile(path)).toBeUndefined());

const DAMAGE: Readonly<Record<string, (bytes: Buffer) => Buffer | undefined>> = {
  changed: (bytes) => bytes.with(bytes.length >> 1, 0) as Buffer,
  'cut short': (bytes) => bytes.subarray(0, -20),
  empty: () => Buffer.alloc(0),
  missing: () => undefined,
};

test.each(Object.keys(DAMAGE))('an archive that is %s is named, and earlier ones work', (how) => {
  const [, second, third] = LAB_NAMES as [string, string, string];
  for (const extension of ['zst', 'json']) {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-damage-'));
    cpSync(join(RELEASES, 'labs'), join(folder.path, 'labs'), { recursive: true });
    const file = join(folder.path, 'labs', `${second}.${extension}`);
    const damaged = DAMAGE[how]!(readFileSync(file));
    if (damaged) writeFileSync(file, damaged);
    else rmSync(file);
    const archives = new Archives(folder.path, 'labs');
    for (const name of [second, third])
      expect(() => archives.expand(name)).toThrow(`The archive ${file} is damaged`);
    expect(archives.find(LAB_NAMES, 'labs.json')).toBeDefined();
  }
});
