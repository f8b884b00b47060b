/** Tests that released short links and course weeks keep their labs, whatever the built-in labs are today. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { readCourse } from '../../bin/course/read-course.ts';
import { readLabArchive } from '../../bin/labs/built-in.ts';
import { builtInFolders, labFilesIn } from '../../bin/labs/content.ts';
import { filesDigest, openAssignment, partsOf, readAssignment } from '../../labs/class/index.ts';
import { builtInVersion, digestIn, RELEASED_LABS } from '../../labs/released/index.ts';
import { labVersion, type LabStore } from '../../labs/released/releases.ts';
import { currentStep } from '../../labs/progress/released-steps.ts';
import { parseLab } from '../../labs/texts.ts';
import { openCourse } from '../../ui/class/course/address.ts';
import { assignmentOf } from '../../ui/class/course/assignments.ts';
import { goldenPath, readGolden } from './golden.ts';
import fifth from './testdata/490d5d50.json' with { type: 'json' };
import fourth from './testdata/7b020bd7.json' with { type: 'json' };

const WEEK_1 = readAssignment(readGolden('7b020bd7', 'class/week1/assignment.json'));
const LINK = readGolden('7b020bd7', 'class/week1/short.link.txt');

const openWith = (store: LabStore, link = LINK) =>
  openAssignment(link, (id, digest) => labVersion(store, id, digest));
const edited = () => Promise.resolve(new Map([['lab.md', 'Edited']]));
const archive = (release: string) => Promise.resolve(readLabArchive(release));
const offline = () => Promise.reject(new Error('offline'));

test.each([
  ['7b020bd7', 'class/week1/short.link.txt', 'class/week1/assignment.json'],
  ['490d5d50', 'class/assignment.link.txt', 'class/assignment.json'],
])('the short link of %s opens after its labs were edited', async (name, link, file) => {
  expect(await openWith({ current: edited, archive }, readGolden(name, link))).toEqual(
    readAssignment(readGolden(name, file)),
  );
});

test('the short link of 5835c5859 opens after its lab was edited', async () => {
  const link = readGolden('5835c5859', 'class/short.link.txt');
  const assignment = await openWith({ current: edited, archive }, link);
  expect(filesDigest(assignment.labs[0]!.files)).toBe('2cac5c28ba23b14f');
  expect(partsOf(assignment, '')[0]!.counted).toHaveLength(8);
});

test('only an edited lab needs a download', async () => {
  const current = (id: string) =>
    Promise.resolve(new Map(WEEK_1.labs[id === '01-environment' ? 0 : 1]!.files));
  expect(await openWith({ current, archive: offline })).toEqual(WEEK_1);
  await expect(openWith({ current: edited, archive: offline })).rejects.toThrow(
    '“01-environment” couldn’t be downloaded',
  );
});

async function firstWeek(folder: string, fromUrl: { term?: string; release?: string } = {}) {
  const { course } = await readCourse(folder);
  return assignmentOf({ course: { ...course, ...fromUrl }, week: course.weeks[0]! });
}

test('a week keeps its assignment, unless the link names a release', async () => {
  const folder = 'src/labs/courses/orchestration';
  const term = 'Spring 2027';
  expect(await firstWeek(folder, { term })).toMatchObject({
    id: '13afc1bcfa2d78f6',
    labs: WEEK_1.labs,
  });
  expect((await firstWeek(folder, { term, release: RELEASED_LABS.at(-1)!.release })).id).not.toBe(
    WEEK_1.id,
  );
  await expect(firstWeek(folder, { release: 'unknown' })).rejects.toThrow('newer release');
  expect((await firstWeek(goldenPath('7b020bd7', 'course/mini'))).id).toBe('5a7a4b056e7125ab');
});

test.each(['490d5d50', '1.2.0', '1.5.0'])('a link can name the release %s', async (release) => {
  const { labs } = await firstWeek('src/labs/courses/orchestration', { release });
  expect(filesDigest(labs[0]!.files)).toBe(digestIn(release, '01-environment'));
});

test('a browser keeps the release that it stored for each term', async () => {
  const items = new Map([['drydock.releases.orchestration', '=1.2.0&fall+2027=490d5d50']]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const { course } = await readCourse('src/labs/courses/orchestration');
  const releaseOf = (term: string) =>
    openCourse(course, new URLSearchParams({ term, release: 'auto' })).release;
  expect(['', 'Fall 2027'].map(releaseOf)).toEqual(['1.2.0', '490d5d50']);
});

test('a newly set term gets the current labs', async () => {
  const { course: written } = await readCourse('src/labs/courses/orchestration');
  const course = openCourse(written, new URLSearchParams('term=New&release=auto&plan'));
  const folders = builtInFolders();
  const current = (id: string) => filesDigest([...labFilesIn(folders.get(id)!)]);
  const older = [...folders.keys()].filter((id) => digestIn(course.release, id) !== current(id));
  expect(older, 'Run npm run gen:release -- --labs').toEqual([]);
  const week = course.weeks[0]!;
  const { labs } = await assignmentOf({ course, week });
  expect(labs.map(({ files }) => filesDigest(files))).toEqual(
    week.assignment.map(({ id }) => current(id)),
  );
});

test('every released week assigns the same labs', async () => {
  const assigned: Record<string, string> = {};
  for (const name of ['orchestration', 'workshop']) {
    const { course } = await readCourse(`src/labs/courses/${name}`);
    for (const { id, assignment } of course.weeks)
      assigned[`${name}/${id}`] = assignment.map((lab) => lab.id).join(', ');
  }
  for (const { weeks } of [fourth, fifth]) expect(assigned).toMatchObject(weeks);
});

test('every released lab is still valid, and keeps its ID and its steps or their successors', async () => {
  for (const { id, digest } of RELEASED_LABS) {
    const [then, now] = [await builtInVersion(id, digest), await builtInVersion(id)].map((files) =>
      parseLab(id, files.get('lab.md') ?? '', files).steps.map((step) => step.id),
    );
    expect(
      then!.filter((step) => currentStep(id, now!, step) < 0),
      id,
    ).toEqual([]);
  }
});

test("the course's own project, which isn't archived, changes only with a revision", async () => {
  const { course } = await readCourse('src/labs/courses/orchestration');
  const { revision, assignment } = course.weeks.find(({ id }) => id === '12-project')!;
  expect([revision, filesDigest(assignment[0]!.files!)]).toEqual([0, 'b29294983af9ef76']);
});
