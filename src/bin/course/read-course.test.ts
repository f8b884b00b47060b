import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { examFlaws } from '../../labs/class/exam.ts';
import { scenarioOf } from '../../labs/class/run-checks.ts';
import type { PlanSection } from '../../labs/format/course.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { sample } from '../../testing/sample.ts';
import { isCluster, readTalk } from '../../ui/embed/talk/read-talk.ts';
import { readBuiltIn } from '../labs/built-in.ts';
import { findCourses, findLabs } from '../labs/find.ts';
import { verifyAll } from '../labs/inline-machines.ts';
import { playSlides } from './play-slides.ts';
import { courseFiles, readCourse } from './read-course.ts';

const GOLDEN = 'e2e/golden/samples/my-course';
const FORMAT_2 = '---\nformat: 2\n---\n';

function changed(file: string, change: (text: string) => string): string {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-course-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const root = join(folder, 'my-course');
  cpSync(GOLDEN, root, { recursive: true });
  writeFileSync(join(root, file), change(readFileSync(join(root, file), 'utf8')));
  return root;
}

it.each(['course.md', '1-start/week.md', '1-start/plan.md'])(
  'reads %s with CRLF and a BOM',
  async (file) => {
    const { course, problems } = await readCourse(
      changed(file, (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`),
    );
    expect(problems).toEqual([]);
    expect(course).toEqual((await readCourse(GOLDEN)).course);
    expect(course).toMatchObject({
      term: 'Fall 2027',
      weeks: [
        {
          revision: 1,
          assignment: [{ title: 'Homework' }],
          plan: [{ minutes: 15 }, { minutes: 30 }, {}],
        },
      ],
    });
  },
);

it.each([
  ['course.md', 'format: 2', 'format: 4', '2: format 4 needs a newer'],
  ['course.md', '45', 'long', '4: "long" must be'],
  ['course.md', '# My', 'My', '1: this file needs a title'],
  ['1-start/week.md', 'labs:', 'lab:', '3: unknown setting "lab"; did you mean "labs"'],
  ['1-start/week.md', 'labs: ', 'labs:\n  - ', '4: write a setting on one line'],
  ['1-start/week.md', '01-first', '1-first', '3: "1-first-container" is neither'],
  ['1-start/week.md', 'port-taken', 'homework.md', '2: "homework.md" is neither'],
  ['1-start/week.md', 'homework.md', '../course.md', '4: "../course.md" is neither'],
  ['1-start/week.md', 'homework.md', '12-scale', '4: the built-in lab "12-scale" can'],
  ['1-start/plan.md', '30 min', '35 min', '5: headings such as'],
  ['1-start/plan.md', '#2', '#3', '3: there is no slide 3'],
  ['1-start/plan.md', '=port-taken', '=port', '3: there is no built-in demo'],
  ['1-start/plan.md', '=01-first', '=first', '7: there is no built-in lab'],
  ['1-start/plan.md', 'slides.md#2', '?puzzle=nope', '3: there is no puzzle'],
  ['1-start/plan.md', 'slides.md#2', 'handout.pdf', '3: the link'],
  ['1-start/slides.md', 'terminal', 'termnal', '5: there is no view'],
  ['1-start/slides.md', '# Start', `${FORMAT_2}~~~picture lab=nope\n~~~`, '4: "nope" is neither'],
  [
    '1-start/slides.md',
    '# Start',
    `${FORMAT_2}~~~picture lab=homework.md\n~~~`,
    '4: "homework.md" has no',
  ],
  ['1-start/week.md', 'labs:', 'exam:', '3: a week has either'],
  ['1-start/week.md', 'assignment:', 'exam:', '4: homework.md: “Homework” has no step that'],
  ['1-start/homework.md', 'exists on', 'is on', '15: unknown check'],
])('reports the line in %s when “%s” becomes “%s”', async (file, from, to, message) => {
  const root = changed(file, (text) => text.replace(from, to));
  await expect(courseFiles([root])).rejects.toThrow(`${join(root, file)}:${message}`);
});

it('publishes only the files that the course names', async () => {
  const root = changed(
    '1-start/slides.md',
    (text) => `${text}\n![A map](map.svg) \`[code](exam.md)\``,
  );
  for (const name of ['map.svg', 'exam.md']) writeFileSync(join(root, '1-start', name), name);
  const { files } = await courseFiles([root]);
  const names = [...files.keys()].map((path) => path.split('/').at(-1));
  expect(names).toEqual(['map.svg', 'slides.md', 'course.json', 'index.json']);
  expect(files.get('courses/my-course/1-start/slides.md')).toContain(
    '(courses/my-course/1-start/map.svg)',
  );
  await expect(courseFiles([root, GOLDEN])).rejects.toThrow('another course');
  expect(findLabs(root)).toEqual([]);
  expect(JSON.parse(String(files.get('courses/index.json')))).toMatchObject([{ isOwn: true }]);
});

it('publishes slides with the diagram of the lab that they name', async () => {
  const block = '> ~~~picture lab=21-sick-service caption="Your goal"\n> ~~~\n\n';
  const { files } = await courseFiles([
    changed('1-start/slides.md', (text) => FORMAT_2 + block + text),
  ]);
  const { slides, problems } = readTalk(String(files.get('courses/my-course/1-start/slides.md')));
  const { steps } = parseLab('lab', (await readBuiltIn('21-sick-service')).get('lab.md')!);
  const { rows } = steps[0]!.parts.find((part) => part.kind === 'picture')!;
  expect(problems).toEqual([]);
  expect(slides[0]![0]).toEqual({ caption: 'Your goal', rows });
});

it('reports the lines of slides that go wrong', async () => {
  const text = readFileSync(`${GOLDEN}/1-start/slides.md`, 'utf8').replace('create', 'rm');
  expect(await playSlides('slides.md', text)).toMatchObject([
    { line: 6, isError: false },
    { line: 10, isError: true },
  ]);
});

const shipped = await Promise.all(findCourses('src/labs/courses').map(readCourse));

it.each([
  ['orchestration', 12],
  ['workshop', 4],
])('the course %s has %i complete classes', (id, count) => {
  const { course, problems } = shipped.find((each) => each.course.id === id)!;
  expect(problems).toEqual([]);
  const classes = course.weeks.filter(({ isExam }) => !isExam);
  expect(classes).toHaveLength(count);
  for (const { plan, labs, demos, assignment, slidesUrl } of classes) {
    expect([labs[0], demos[0], assignment[0], slidesUrl]).not.toContain(undefined);
    expect(plan.map(({ title }) => title)).toEqual(
      expect.arrayContaining(['Discussion', 'Common misconceptions']),
    );
    for (const lab of labs) {
      const slot = plan.find(({ markdown }) => markdown.includes(`[${lab.title}](?lab=${lab.id})`));
      expect(slot?.minutes, lab.id).toBeGreaterThan(lab.minutes);
    }
  }
});

const decks = new Map(shipped.flatMap(({ talks }) => [...talks]));
const orchestration = shipped.find(({ course }) => course.id === 'orchestration')!.course;
const textOf = (plan: readonly PlanSection[]) => plan.map(({ markdown }) => markdown).join('\n');

it('no plan tells the teacher to draw', () => {
  for (const { course } of shipped)
    for (const { id, plan } of [course, ...course.weeks])
      expect(textOf(plan), id).not.toMatch(/\b(draw|sketch)(ing)?\b/i);
});

it.each(orchestration.weeks.filter(({ isExam }) => !isExam))(
  '$id has reading, and slides for all of its plan',
  ({ id, markdown, plan }) => {
    expect(markdown).toMatch(/^Reading:\n\n- .*\]\(https:/m);
    const { slides } = readTalk(decks.get(`${id}/slides.md`)!, true);
    const links = [...textOf(plan).matchAll(/\[slide (\d+)\]\([^)]*#(\d+)\)/gi)];
    for (const [link, name, number] of links) expect(name, link).toBe(number);
    const shown = new Set(links.map(([, number]) => Number(number)));
    expect([...shown]).toEqual(slides.map((_, i) => i + 1));
    const blocks = slides.flat().filter((piece) => typeof piece !== 'string');
    expect(blocks.filter(isCluster)).not.toHaveLength(0);
    expect(blocks.filter((block) => !isCluster(block))).not.toHaveLength(0);
    for (const section of plan.filter(({ title }) => title.startsWith('Talk:'))) {
      const count = section.markdown.match(/^- \[Slide/gm)!.length;
      expect(section.minutes! / count, `minutes per slide in ${section.title}`).toBeLessThan(4);
    }
  },
);

it.each(sample([...decks.keys()], 16))('%s plays', { tags: ['slow'] }, async (file) => {
  expect(await playSlides(file, decks.get(file)!)).toEqual([]);
});

// Its goals play many failures, which takes too long for every commit.
it('the final project can be solved', { tags: ['slow'] }, async () => {
  const lab = parseLab(
    'project',
    readFileSync('src/labs/courses/orchestration/12-project/project.md', 'utf8'),
  );
  const steps = await verifyAll(lab, new InlineCluster(scenarioOf(lab)));
  expect(steps.map(({ failures }) => failures)).toEqual([[], [], []]);
});

const sampleExam = orchestration.weeks.find(({ isExam }) => isExam)!;
const examFiles = sampleExam.assignment[0]!.files!;

it('the sample exam says that it is public, and all of its steps count', () => {
  expect(sampleExam.markdown).toContain('This exam is public');
  expect(examFlaws(examFiles)).toEqual(Array.from({ length: 11 }));
});

it('the sample exam can be solved', { tags: ['slow'] }, async () => {
  const lab = parseLab('exam', new Map(examFiles).get('lab.md')!);
  const steps = await verifyAll(lab, new InlineCluster(scenarioOf(lab)));
  expect(steps.flatMap(({ failures }) => failures)).toEqual([]);
});

it('publishes a linked file that could run a script only in a zip file', async () => {
  const names = ['a.HTML', 'b.xhtml', 'c.xml', 'd.svgz', 'e', 'compose.yaml'];
  const root = changed(
    'course.md',
    (text) => `${text}\n${names.map((name) => `[A](${name})`).join(' ')}\n`,
  );
  for (const name of names) writeFileSync(join(root, name), '<script>go()</script>');
  const { course, files, problems } = await readCourse(root);
  const served = ['a_HTML.zip', 'b_xhtml.zip', 'c_xml.zip', 'd_svgz.zip', 'e.zip', 'compose.yaml'];
  for (const name of served) expect(course.markdown).toContain(`(courses/my-course/${name})`);
  expect(Buffer.from(files.get('courses/my-course/compose.yaml')!).toString()).toMatch(/^\ufeff</);
  expect(problems.map(({ isError, text }) => !isError && text.includes('as a zip file'))).toEqual(
    Array(5).fill(true),
  );
});
