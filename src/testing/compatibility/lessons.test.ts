/** Tests that the lessons and snapshots of earlier releases still give the results in their README. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { listingProblem, sourceTreeOf, type SourceTree } from '../../api/index.ts';
import { readOptions } from '../../backend/options.ts';
import { verifyLabs } from '../../bin/labs/main.ts';
import { reserveStdout } from '../../bin/labs/print.ts';
import { readServeOptions } from '../../bin/serve/options.ts';
import { writeSite } from '../../bin/site.ts';
import { provideSnapshots } from '../../host/node/beside.ts';
import { plainPages } from '../../labs/import/limits.ts';
import { fromSite } from '../../ui/state/registry/site-snapshots.ts';
import { outputOf, scratchFolder } from './commands.ts';
import { goldenPath, readGolden } from './golden.ts';

const pathOf = (file: string) => goldenPath('5835c5859', file);
const REPO = `--repo=https://git.example.org/course/kiosk=${pathOf('sources/kiosk')}`;
const IMAGE = `--image=example-course/greeter:1.0=${pathOf('sources/greeter')}`;

afterEach(() => {
  provideSnapshots([]);
  reserveStdout(false);
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function expectSameVerdicts(lesson: string, ...flags: string[]): Promise<void> {
  const args = [lesson, '--type', '--json', REPO, IMAGE, ...flags];
  const report = await outputOf(() => verifyLabs(args, 'labs'), 1);
  // Messages may be reworded, and paths depend on the working directory.
  const expected = JSON.parse(
    readGolden('5835c5859', 'lesson/verdicts.json'),
    (key, value: unknown): unknown =>
      key === 'file'
        ? expect.stringMatching(/week1\.md$/)
        : key === 'text' || key === 'path'
          ? expect.any(String)
          : value,
  ) as object;
  expect(JSON.parse(report)).toMatchObject(expected);
}

test('the lesson gets the same verdicts, and is saved as a lab', async () => {
  const folder = scratchFolder();
  await expectSameVerdicts(pathOf('lesson/week1.md'), '--write', folder);
  expect(readFileSync(join(folder, 'week1.md'), 'utf8')).toMatch(
    /^source: week1\.md$.*^```run node1 template from \S*lesson\/week1\.md:44$/ms,
  );
});

test('the converted lesson gets the same verdicts', { tags: ['slow'] }, () =>
  expectSameVerdicts(pathOf('lesson/converted.md')),
);

/** Plays a form of ad7eff32e's lesson, whose commands' files must end as `fileOf` says. */
async function expectWeek2(lesson: string, fileOf: (released: string) => string): Promise<void> {
  const args = [goldenPath('ad7eff32e', lesson), '--type', '--json'];
  const report = await outputOf(() => verifyLabs(args, 'labs'), 1);
  const expected = JSON.parse(
    readGolden('ad7eff32e', 'lesson/verdicts.json'),
    (key, value: unknown): unknown => {
      if (key === 'file') return expect.stringMatching(`${fileOf(value as string)}$`);
      return key === 'text' || key === 'path' ? expect.any(String) : value;
    },
  ) as object;
  expect(JSON.parse(report.replaceAll('\\\\', '/'))).toMatchObject(expected);
}

test('a lesson with two pages and comments gets the same verdicts', () =>
  expectWeek2('lesson/week2', (file) => file));

test('so does its converted lab', () =>
  expectWeek2('lesson/converted.md', (file) => basename(file)));

test("a site's snapshots have the files of their source folders", async () => {
  vi.stubGlobal('location', { protocol: 'https:' });
  vi.stubGlobal('fetch', async (file: string) => new Response(readFileSync(pathOf(file))));
  const { snapshots } = readServeOptions([REPO, IMAGE]);
  expect(snapshots).toHaveLength(2);
  for (const { source, name, snapshot } of snapshots) {
    const tree = sourceTreeOf({ snapshot }) as SourceTree;
    expect(tree.files).toContainEqual(expect.objectContaining({ path: 'Dockerfile' }));
    expect(sourceTreeOf((await fromSite({ source, name }))!)).toEqual(tree);
  }
});

test('real mode takes --repo', () => {
  expect(readOptions([REPO])).toMatchObject({ repo: [expect.stringContaining('course/kiosk=')] });
});

test.each([
  ['--repo', REPO],
  ['--image', IMAGE],
])('site --single refuses %s', async (name, flag) => {
  const errors = vi.spyOn(console, 'error');
  await outputOf(async () => {
    await writeSite(['--single', scratchFolder(), flag]);
    expect(errors).toHaveBeenCalledWith(expect.stringContaining(`${name} can't be used with`));
  }, 2);
});

test('a lesson can have 200,000 characters, and a snapshot 5,000 files and 50 MB', () => {
  expect(plainPages(['A lesson.\n'.repeat(20_000)])[0]).toHaveLength(200_000);
  const file = (_: unknown, i: number) => ({ path: `${i}.txt`, mode: '100644', size: 10_000 });
  expect(listingProblem(Array.from({ length: 5000 }, file))).toBeUndefined();
});
