import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { assignmentOf } from '../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { LAB_INDEX } from '../built-in/catalog-index.ts';
import { builtInFiles } from '../built-in/library.ts';
import { assignmentHash, MAX_LABS, readAssignment } from './assignment.ts';
import { linkWarnings } from './reach.ts';
import { filesDigest } from '../released/digest.ts';
import { openAssignment, shortHash } from './short-link.ts';

const SITE = 'https://example.edu/drydock/';
const SMALL = assignmentOf([[['lab.md', SMALL_LAB]]]);
const siteWith = (text: string) => () => Promise.resolve(new Map([['lab.md', text]]));

test(
  'the most built-in labs that an assignment can have fit in a short link',
  { tags: ['slow'] },
  async () => {
    const ids = LAB_INDEX.slice(0, MAX_LABS).map(({ id }) => id);
    const assignment = assignmentOf(
      await Promise.all(ids.map(async (id) => [...(await builtInFiles(id))])),
    );
    const link =
      SITE +
      shortHash(
        assignment,
        ids.map((id, i) => [id, filesDigest(assignment.labs[i]!.files)]),
      )!;
    expect(linkWarnings(link)).toEqual([]);
    expect(await openAssignment(link, builtInFiles)).toEqual(assignment);
    expect(linkWarnings(SITE + assignmentHash(assignment)!).join()).toMatch('too long');
  },
);

test('a short link never opens with another text than the teacher’s', async () => {
  const link = shortHash(SMALL, [['small', filesDigest(SMALL.labs[0]!.files)]])!;
  const updated = siteWith(SMALL_LAB.replace('8080', '8081'));
  await expect(openAssignment(link, updated)).rejects.toThrow('another release');
  expect(await openAssignment(link, updated, () => SMALL)).toEqual(SMALL);
  await expect(openAssignment(link.slice(0, -20), updated)).rejects.toThrow('cut off');
  expect(() => readAssignment(link)).toThrow('short link');
});

test('the golden short link opens', async () => {
  const read = (name: string) =>
    readFileSync(new URL(`../../../e2e/golden/${name}`, import.meta.url), 'utf8');
  const whole = readAssignment(read('class-1/assignment.json'));
  const files = () => Promise.resolve(new Map(whole.labs[0]!.files));
  expect(await openAssignment(read('samples/short-link.txt'), files)).toEqual(whole);
});

test.each([
  ['http://127.0.0.1:4173/', 'your computer'],
  ['http://localhost:4173/', 'your computer'],
  ['http://[::1]:4173/', 'your computer'],
  ['file:///home/ann/drydock.html', 'your computer'],
  ['null/drydock.html', 'your computer'],
  ['http://192.168.1.20:4180/', 'your network'],
  ['http://172.20.1.2:4180/', 'your network'],
  ['http://laptop.local:4180/', 'your network'],
])('%s works only on %s', (link, where) => {
  expect(linkWarnings(link)).toEqual([expect.stringContaining(`only on ${where}`)]);
});
