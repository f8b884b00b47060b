/** Tests that a teacher's files from 7d17cb3f still give the results in e2e/golden/7d17cb3f/class/README.md. */
import { once } from 'node:events';
import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { runGrade } from '../../bin/class/grade.ts';
import { runGrades } from '../../bin/class/grades.ts';
import { startClass } from '../../bin/class/server.ts';
import { ClassStore } from '../../bin/class/store.ts';
import { verifyLabs } from '../../bin/labs/main.ts';
import * as grading from '../../labs/class/index.ts';
import { canvasSheet, moodleWorksheet } from '../class/lms-files.ts';
import { outputOf, scratchFolder } from './commands.ts';
import { goldenPath, readGolden } from './golden.ts';

const pathOf = (...path: string[]) => goldenPath('7d17cb3f', 'class', ...path);
const read = (file: string) => readGolden('7d17cb3f', 'class', file);

test('the lab is verified on each Docker version', async () => {
  const output = await outputOf(() => verifyLabs([pathOf('shop-lab.md')], 'drydock labs'));
  expect(output.match(/^ +ok /gm)).toHaveLength(10);
  expect(output.match(/(?<=^  Docker ).*/gm)).toEqual(['20.10', '28']);
  expect(output).toMatch(/\n1 proved, 0 failed$/);
});

test(
  'the demo is verified, and a drained node loses fewer requests',
  { tags: ['slow'] },
  async () => {
    const args = [pathOf('drain-demo.md'), '--engine=28'];
    const output = await outputOf(() => verifyLabs(args, 'drydock labs'));
    expect(output.match(/^ +ok .* s\)$/gm)).toHaveLength(5);
    // The numbers may change with the simulator.
    const [, crashed, drained] = /Failed requests: (\d+) and (\d+)/.exec(output) ?? [];
    expect(Number(drained)).toBeLessThan(Number(crashed));
    expect(output).toMatch(/\n1 proved, 0 failed$/);
  },
);

test.each([
  ['Ana Núñez', 'shop-1nk', 18_980],
  ['=1+1', 'shop-glj', 12_480],
  ['<b>x</b>', 'shop-y7n', 15_080],
  ['李 明', 'shop-zev', 24_580],
])('%s gets %s and port %i', (student, service, port) => {
  const assignment = grading.readAssignment(read('assignment.json'));
  expect(assignment).toMatchObject({
    id: 'uvtsgc5o41c8',
    allowsHints: true,
    allowsSolutions: true,
  });
  expect(grading.readAssignment(read('assignment.link.txt'))).toEqual(assignment);
  const [part] = grading.partsOf(assignment, grading.variantOf(assignment, student));
  expect(part!.lab.steps[0]!.checks.at(-1)!.sentence).toBe(
    `service ${service} publishes port ${port}`,
  );
});

test('the submissions get the same grades', { tags: ['slow'] }, async () => {
  const csv = join(scratchFolder(), 'out.csv');
  const files = readdirSync(pathOf('submissions')).map((name) => pathOf('submissions', name));
  const output = await outputOf(() =>
    runGrade([pathOf('assignment.json'), ...files, '--csv', csv]),
  );
  expect(output).toMatch(/\n4 graded, 0 refused$/);
  // A later release may only add columns at the end.
  const expected = read('expected-grades.csv').trim().split(/\r?\n/);
  const lines = readFileSync(csv, 'utf8').trim().split('\r\n');
  expect(lines.map((line, i) => line.slice(0, expected[i]?.length))).toEqual(expected);
});

test(
  'an interrupted run replays only what its gradebook lacks, and fills in a sheet',
  { tags: ['slow'] },
  async () => {
    const folder = scratchFolder();
    const book = join(folder, 'book');
    const sheet = join(folder, 'in');
    const out = join(folder, 'out');
    const files = ['offline.json', 'stuck.json'].map((name) => pathOf('submissions', name));
    const args = [pathOf('assignment.json'), ...files, '--book', book];
    const results = () => readFileSync(book, 'utf8').match(/"kind":"result"/g);
    await outputOf(() => runGrade([...args, '--points', '4,1,1,1,0.5']));
    writeFileSync(book, readFileSync(book).subarray(0, -20));
    expect(await outputOf(() => runGrade(args))).toMatch(/\n2 graded, 0 refused$/);
    expect(results()).toHaveLength(2);
    expect(await outputOf(() => runGrades([book, '--feedback', folder]))).toMatch(
      /^Ana Núñez +7.5 /m,
    );
    expect(readFileSync(join(folder, 'Ana-Núñez_feedback.html'), 'utf8')).toContain('7.5 of 7.5');
    writeFileSync(sheet, moodleWorksheet(['Ana Núñez', '=1+1'], 1));
    await outputOf(() => runGrades([book, '--sheet', sheet, '--out', out]));
    expect(readFileSync(out, 'utf8')).toMatch(/Núñez.*Submitted,100,.*'=1\+1.*Submitted,0,/s);
    writeFileSync(sheet, canvasSheet(['Ana Núñez', '=1+1'], ['Quiz', 'Lab = 5']));
    const { title } = grading.readAssignment(read('assignment.json'));
    const fill = (...headings: string[]) =>
      outputOf(() =>
        runGrades([
          book,
          '--sheet',
          sheet,
          '--out',
          out,
          ...headings.map((heading) => `--column=${title}=${heading}`),
        ]),
      );
    expect(await fill('Lab = 5 (72)')).toContain('goes in "Lab = 5 (72)"');
    expect(readFileSync(out, 'utf8')).toContain('"Núñez, Ana",500,s0,A,,10,');
    await expect(fill('Lab')).rejects.toThrow('one of the headings ("Quiz (71)", "Lab = 5 (72)")');
    await expect(fill('Quiz (71)', 'Lab = 5 (72)')).rejects.toThrow('twice');
  },
);

test("the assignment's link can be graded too", { tags: ['slow'] }, async () => {
  const args = [read('assignment.link.txt').trim(), pathOf('submissions', 'offline.json')];
  expect(await outputOf(() => runGrade(args))).toMatch(/^Ana Núñez +5\/5 /m);
});

test("the class server continues with the class's state", async () => {
  const folder = scratchFolder();
  cpSync(pathOf('class-state'), folder, { recursive: true });
  const server = await startClass(new ClassStore(folder), { host: '127.0.0.1', port: 0 });
  try {
    const { host } = new URL(server.teacherLink);
    const socket = new WebSocket(`ws://${host}${grading.TEACHER_PATH}?example-teacher-0000000`);
    const [data] = (await once(socket, 'message')) as [Buffer];
    const { code, students } = JSON.parse(String(data)) as grading.ToTeacher & { type: 'class' };
    expect(code).toBe('EP6-VRB');
    expect(students.filter(({ isOnline }) => isOnline)).toEqual([]);
    const grid = students.map(({ name, status }) => [name, grading.passedIn(status?.cells ?? [])]);
    expect(Object.fromEntries(grid)).toEqual({
      '<b>x</b>': 5,
      '=1+1': 0,
      'Ana Núñez': 5,
      'Guard test': 0,
      '李 明': 4,
    });
  } finally {
    await server.close();
  }
});
