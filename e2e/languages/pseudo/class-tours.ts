/** Tours of the pages for teachers and their students. */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { unzipSync } from 'fflate';
import type { ClassList, ClassRoster } from '../../../src/host/index.ts';
import { PSEUDO } from '../../../src/i18n/languages.ts';
import { pseudo } from '../../../src/i18n/pseudo.ts';
import { JOIN_HASH } from '../../../src/labs/class/index.ts';
import { canvasSheet, moodleZip } from '../../../src/testing/class/lms-files.ts';
import { downloaded, joinClass, type ClassServer } from '../../helpers/class-steps.ts';
import { addFiles } from '../../helpers/gradebook-steps.ts';
import { mockBackend } from '../../helpers/mock-backend.ts';
import { Site } from '../../helpers/site.ts';
import { LANGUAGE, Tour } from './tour.ts';

/** The page shows a teacher's text as it is, so this teacher writes in the pseudo-language. */
const TITLE = pseudo('A web server');
const LAB = `---
title: ${TITLE}
nodes: 1
---
## ${pseudo('Start it')}
~~~run
docker run -d --name web nginx
~~~
~~~check
container web is running on node1
~~~
`;

async function assign(tour: Tour, address: string): Promise<void> {
  await tour.open('teach', address, '.teach-assign');
  const lab = { name: 'web.md', mimeType: 'text/markdown', buffer: Buffer.from(LAB) };
  await tour.page.getByLabel('Add your own lab').setInputFiles(lab);
  await tour.stop('assign', `role=group[name="${TITLE}"]`);
  await tour.stopOnPhone('assign');
  await tour.click('Make the assignment');
  await tour.stop('hand out', 'text=Download file');
}

export async function liveClass(teacher: Tour, server: ClassServer): Promise<void> {
  const { port, code, link } = await server.start('teacher.test');
  await assign(teacher, link);
  await teacher.click('Start in this class');
  const student = new Tour(await teacher.page.context().browser()!.newPage());
  await student.open('join', `http://teacher.test:${port}/${JOIN_HASH}`, '.class-dialog input');
  await joinClass(student.page, 'Ann', code);
  await student.stop('Desk', `role=button[name="Start ${TITLE}"]`);
  await student.click(`Start ${TITLE}`);
  await student.click('Raise hand');
  await teacher.click(/Ann/);
  await teacher.click('Ask to show this cluster');
  await teacher.stop('live class');
  await student.stop('assignment', 'role=button[name="Allow"]');
  await student.stopOnPhone('assignment');
  await teacher.click('Send a fault to everyone');
  await teacher.popup('Faults');
  await student.click('Assignment');
  await student.stopOnPhone('hand in');
  const work = String(await downloaded(student.page, 'Hand in'));
  await student.page.close();
  await grade(teacher, work);
}

async function grade(tour: Tour, work: string): Promise<void> {
  const roster = ['Ann', 'Ben', 'Cy'];
  await tour.click('Grade', 'tab');
  await tour.stop('empty gradebook');
  await addFiles(tour.page, {
    'week.zip': moodleZip(roster, 1, { Ann: work, Ben: work, Cy: work.slice(0, 99) }),
  });
  await tour.stop('grades', 'text=Same file as');
  await tour.click(/Ann/);
  await tour.stop('grades of a student');
  await tour.click('All assignments');
  await tour.stop('grades of the term');
  await addFiles(tour.page, { 'sheet.csv': canvasSheet(roster.slice(1), [TITLE]) });
  await tour.stop('grade sheet', 'text=Download the filled-in sheet');
  await tour.click('Assign', 'tab');
  await tour.click('Correct a lab');
  await tour.stop('correction');
}

export async function course(tour: Tour): Promise<void> {
  // A course is its author's text.
  await tour.page.route('**/courses/**/*.json', async (route) => {
    const json: unknown = JSON.parse(await (await route.fetch()).text(), (key, value: unknown) =>
      typeof value === 'string' && /^(title|markdown|summary|term)$/.test(key)
        ? pseudo(value)
        : value,
    );
    await route.fulfill({ json });
  });
  await tour.open('courses', '/?course', 'main a');
  await tour.open('course', '/?course=orchestration', 'summary');
  await tour.stopOnPhone('course');
  await tour.open('syllabus', '/?course=orchestration&plan', 'main a');
  await tour.open('lesson plan', '/?course=orchestration&plan=01-why-containers', 'main h2');
  await tour.open('teach', '/?teach', '.teach-assign');
  await tour.stopAtEach('teach', '[role=tab]');
}

export async function scorm(tour: Tour): Promise<void> {
  const { page } = tour;
  const site = new Site();
  await site.open();
  try {
    await assign(tour, `${site.address}?teach`);
    const files = unzipSync(await downloaded(page, 'Download SCORM package'));

    for (const [path, content] of Object.entries(files)) site.put(`course/${path}`, content);
    // Packages leave the pseudo-language out.
    for (const name of readdirSync('dist/assets').filter((each) => each.includes(PSEUDO)))
      site.put(`course/assets/${name}`, readFileSync(`dist/assets/${name}`));
    await tour.speak(LANGUAGE);
    await page.goto(site.put('lms.html', '<!doctype html><title>LMS</title>'));
    await page.addScriptTag({
      path: createRequire(import.meta.url).resolve('scorm-again/scorm12'),
    });
    await page.evaluate(`
      window.API = new Scorm12API({});
      API.loadFromJSON({ cmi: { core: { student_id: '17', student_name: 'Ann' } } });
      document.body.innerHTML = '<iframe src="course/index.html" width="1340" height="630"></iframe>';
    `);
    await page.frameLocator('iframe').frameLocator('iframe').getByRole('dialog').waitFor();
    const student = new Tour(page, page.frames().at(-1));
    await student.stop('SCORM status');
    await student.click(`Continue ${TITLE}`);
    await student.stop('SCORM lab');
  } finally {
    await site.close();
  }
}

const HOUR_MS = 3_600_000;
const CLASS: ClassList = {
  limit: 20,
  waiting: 1,
  cpu: { cores: 2, pressure: 0.8, isOverloaded: true },
  announcement: '',
  kept: [{ id: 'c2', number: 3, name: '', usedAt: HOUR_MS, diskBytes: 2 ** 28 }],
  isDiskFull: true,
  clusters: ['Ann', ''].map((name, i) => ({
    number: i + 1,
    id: `c${i}`,
    name,
    own: false,
    from: name && '127.0.0.1',
    ageMs: HOUR_MS,
    idleMs: i * HOUR_MS,
    leftMs: HOUR_MS,
    machines: [{ name: 'node1', power: 'on' }],
    memoryBytes: 2 ** 28,
  })),
};
const TERMS = { until: Date.UTC(2099, 4, 1), machines: 3, timeMs: 9 * HOUR_MS };
const ROSTER: ClassRoster = {
  pupils: [{ id: 'c0', name: 'Ann', list: '7b', terms: TERMS, usedMs: HOUR_MS, token: 't1' }],
  openToken: 't2',
  most: { machines: 5, diskBytes: 2 ** 32 },
};

export async function realMode(tour: Tour): Promise<void> {
  const { page } = tour;
  await mockBackend(page, 1);
  const progress = { c0: { lab: '01-first-container', cells: [] } };
  await page.route('/class', (route) => route.fulfill({ json: CLASS }));
  await page.route('/class/pupils', (route) => route.fulfill({ json: ROSTER }));
  await page.route('/class/progress', (route) => route.fulfill({ json: progress }));
  await tour.load('real mode', '/?nodes=1', '.xterm-rows');
  await page.evaluate(() => (document.documentElement.dataset['class'] = 'yes'));
  await tour.speak('en');
  await tour.click('Class');
  await tour.stop('Classroom', '.classroom-students');
  await tour.click('Add students');
  await tour.stop('roster');
  await tour.click('Progress', 'tab');
  await tour.stop('progress', '.class-grid');
}
