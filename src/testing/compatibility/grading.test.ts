/**
 * Tests that a teacher's files from 7b020bd7 and later still give the results in their READMEs in e2e/golden.
 */
import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { assignmentAt } from '../../bin/class/command.ts';
import { runGrade } from '../../bin/class/grade.ts';
import { runGrades } from '../../bin/class/grades.ts';
import {
  forNewTerm,
  partsIn,
  partsOf,
  readSubmission,
  variantOf,
  writeAssignment,
  writeSubmission,
} from '../../labs/class/index.ts';
import { IS_GATE } from '../sample.ts';
import { outputOf, scratchFolder } from './commands.ts';
import { goldenPath, readGolden } from './golden.ts';

const pathOf = (...path: string[]) => goldenPath('7b020bd7', 'class', ...path);
const read = (file: string) => readGolden('7b020bd7', 'class', file);
const filesIn = (folder: string) =>
  readdirSync(pathOf(folder))
    .filter((name) => name.endsWith('.json'))
    .map((name) => `${folder}/${name}`);

/** The rows of a CSV file, without the columns that depend on wording or on the working directory. */
function gradesIn(csv: string) {
  const [headings = [], ...rows] = csv
    .trim()
    .split(/\r?\n/)
    .map((line): string[] => line.match(/(?:"[^"]*")+|[^,]+/g)!);
  return rows.map((row) =>
    Object.fromEntries(
      headings.flatMap((heading, i) =>
        /^"(Notes|File)"$/.test(heading) ? [] : [[heading, row[i]]],
      ),
    ),
  );
}

async function gradeWith(args: readonly string[], exitCode = 0) {
  const out = join(scratchFolder(), 'out.csv');
  const output = await outputOf(() => runGrade([...args, '--csv', out]), exitCode);
  return { output, csv: readFileSync(out, 'utf8') };
}

const grade = (files: readonly string[], exitCode = 0) =>
  gradeWith(
    files.map((file) => pathOf(file)),
    exitCode,
  );

test.each([
  ['assignment', /kiosk-qiu.*23980/s],
  ['exam/student', /shop-wzx.*27180/s],
])('the file and the link of %s give Student One the same variant', async (name, variant) => {
  const assignment = await assignmentAt(pathOf(`${name}.json`));
  expect(await assignmentAt(read(`${name}.link.txt`))).toEqual(assignment);
  const [part] = partsOf(assignment, variantOf(assignment, 'Student One'));
  expect(new Map(part!.files).get('lab.md')).toMatch(variant);
});

test.each([
  ['assignment.json', '.'],
  ['assignment-corrected.json', '.'],
  ['exam/teacher.json', 'exam'],
])('%s gives the same grades', { tags: ['slow'] }, async (assignment, folder) => {
  const { csv } = await grade([assignment, ...filesIn(`${folder}/submissions`)]);
  expect(gradesIn(csv)).toMatchObject(gradesIn(read(`${folder}/expected-grades.csv`)));
});

test('a Moodle archive has a copied and a truncated file', { tags: ['slow'] }, async () => {
  const { output, csv } = await grade(['assignment.link.txt', 'moodle-homework.zip'], 1);
  expect(output).toContain('3 graded, 1 refused');
  expect(csv).toMatch(/Same file as Student Three.*Same file as Student One/s);
  expect(gradesIn(csv)).toMatchObject(gradesIn(read('expected-moodle-grades.csv')));
});

test("the students' copy of an exam can't grade", async () => {
  await expect(grade(['exam/student.json', 'exam/submissions/one.json'])).rejects.toThrow(
    /teacher.s/,
  );
});

test.each([
  ['week1/short.link.txt', 'week1/wrong-prediction.json'],
  ['week1/assignment.json', 'week1/no-prediction.json'],
])(
  '%s gives the solved challenge in %s its point',
  { tags: ['slow'] },
  async (assignment, submission) => {
    expect((await grade([assignment, submission])).output).toContain(' 1/6 ');
  },
);

test('a student who went back gets the true causes', { tags: ['slow'] }, async () => {
  const { output } = await grade(['exam/teacher.json', 'exam/three-went-back.json']);
  expect(output).toContain(' 2/4 ');
  expect(output).toMatch(/1 in step 1: .* already exists/);
  expect(output).not.toMatch(/no service is named|in step 4/);
});

test(
  'the teacher sees the answers, and rules on them for the class',
  { tags: ['slow'] },
  async () => {
    const book = join(scratchFolder(), 'book.jsonl');
    const files = ['teacher.json', 'submissions/two.json'].map((file) => pathOf('exam', file));
    const run = (...flags: string[]) =>
      outputOf(() => runGrade([...files, '--book', book, ...flags]));
    expect(await run()).toMatch(/join a swarm\?\s+Key: 2377\s+1 answered "2377\/tcp": wrong/);
    expect(await run('--accept-answer', '4=2377/TCP', '--points', '1;1;1;0,5')).toMatch(
      / 3\/4 .*"2377\/tcp": accepted by the teacher/s,
    );
    expect(await outputOf(() => runGrades([book]))).toMatch(/^Student Two +2\.5 /m);
    expect(await run('--withdraw-answer', '4=2377/tcp')).toContain(' 2/4 ');
    await expect(run('--accept-answer', '4=2378')).rejects.toThrow('Nobody answered "2378"');
  },
);

test(
  "another term's work is refused with a way to accept it, and no term is left out silently",
  { tags: ['slow'] },
  async () => {
    const folder = scratchFolder();
    const book = join(folder, 'book.jsonl');
    const fall = join(folder, 'fall.json');
    cpSync(pathOf('gradebook.jsonl'), book);
    const week = await assignmentAt(pathOf('week1/assignment.json'));
    writeFileSync(fall, writeAssignment(forNewTerm(week, 'Fall 2027')));
    const args = [fall, pathOf('week1/wrong-prediction.json'), '--book', book];
    const refusal = await outputOf(() => runGrade(args), 1);
    expect(refusal).toMatch(/for another term: “Spring 2027”.*add --accept-id 13afc1bcfa2d78f6/s);
    expect(await outputOf(() => runGrade([...args, '--accept-id', week.id]))).toContain(' 1/6 ');
    expect(await outputOf(() => runGrades([book, '--term', 'fall 2027']))).toMatch(
      /Left out, because they belong to the term “Spring 2027”: .*Homework 1/,
    );
  },
);

test('the gradebook has the same totals', async () => {
  const output = await outputOf(() => runGrades([pathOf('gradebook.jsonl')]));
  expect(output).toMatch(/possible.* 13\n.*Fóur.* -\n.*One.* 7\n.*Three.* 6\n.*Two.* 4\.5$/);
});

test.each([
  ['canvas', []],
  ['moodle', ['--column', 'Homework 1=Grade']],
])('the gradebook fills in a %s sheet', async (lms, flags) => {
  const out = join(scratchFolder(), 'out.csv');
  const sheet = pathOf(`sheets/${lms}.csv`);
  await outputOf(() =>
    runGrades([pathOf('gradebook.jsonl'), '--sheet', sheet, '--out', out, ...flags]),
  );
  // That release left the comment out.
  const comment = '<p>=Right command, &lt;i&gt;wrong&lt;/i&gt; name.</p>';
  const expected = read(`sheets/${lms}_filled.csv`).replace(
    /(?<=^Participant 102.*,)$/m,
    `"${comment}"`,
  );
  expect(readFileSync(out, 'utf8')).toBe(expected);
});

describe('490d5d50', () => {
  const path = (file: string) => goldenPath('490d5d50', 'class', file);
  const text = (file: string) => readGolden('490d5d50', 'class', file);
  const rulings = [
    '--accept-answer=2=80/tcp',
    '--accept-answer=3=The writable layer',
    '--withdraw-answer=3=The image',
  ];

  test('the file and the link give Student One the same variant', async () => {
    const assignment = await assignmentAt(path('assignment.json'));
    expect(await assignmentAt(text('assignment.link.txt'))).toEqual(assignment);
    const parts = partsOf(assignment, variantOf(assignment, 'Student One'));
    expect(parts.map(({ files }) => new Map(files).get('lab.md')).join()).toMatch(
      /cafe-25d.*shop-25d.*16080/s,
    );
  });

  test(
    'the submissions get the same grades, before and after three rulings',
    { tags: ['slow'] },
    async () => {
      const files = ['assignment.link.txt', 'submissions/one.json', 'submissions/two.json'].map(
        path,
      );
      // With a gradebook, the runs are replayed only once.
      const book = join(scratchFolder(), 'book.jsonl');
      for (const [expected, flags] of [
        ['expected-grades.csv', []],
        ['expected-grades-ruled.csv', rulings],
      ] as const) {
        const { csv, output } = await gradeWith([...files, '--book', book, ...flags]);
        expect(gradesIn(csv)).toMatchObject(gradesIn(text(expected)));
        expect(output).toContain('stopped here: Goal not met: shop-17d answers on port 12580');
        // Two passes step 3 until its key is withdrawn.
        expect(/Two.*record every attempt at graded step 3/.test(output)).toBe(flags.length > 0);
      }
      await expect(gradeWith([...files, '--book', book, '--accept-answer=2=http'])).rejects.toThrow(
        "didn't record every attempt",
      );
    },
  );

  test.each(['gradebook-attempts.jsonl', ...(IS_GATE ? [] : [undefined])])(
    'an accepted answer counts in any attempt, with the gradebook %s',
    async (saved) => {
      const book = join(scratchFolder(), 'book.jsonl');
      if (saved) cpSync(goldenPath('samples', saved), book);
      const work = saved ? scratchFolder() : goldenPath('samples', 'submission-attempts.json');
      // The sample's simulator build was never released.
      const args = [path('assignment.json'), work, '--today', '--book', book];
      const before = await gradeWith(args);
      expect(before.output).toContain(' 1/8 ');
      expect(before.output).not.toContain('record every attempt');
      const { output, csv } = await gradeWith([...args, ...rulings]);
      expect(output).toContain(' 2/8 ');
      expect(csv).toContain(
        '2: 8080 (wrong) | 2: 80/tcp (right) | 3: The named volumes (wrong) | 3: The writable layer (right) | 3: The image (wrong)',
      );
    },
  );

  test('feedback says "Goal not met" before goals only', async () => {
    const folder = scratchFolder();
    await outputOf(() => runGrades([path('gradebook.jsonl'), '--feedback', folder]));
    const file = readdirSync(folder).find((name) => /two/i.test(name))!;
    expect(readFileSync(join(folder, file), 'utf8')).toMatch(
      /<p>The puzzle isn’t solved.*<td>5\. Publish a port.*<p>Goal not met: shop-17d/s,
    );
  });

  test('the gradebook has the same totals, and fills in a Moodle sheet', async () => {
    const book = path('gradebook.jsonl');
    const out = join(scratchFolder(), 'out.csv');
    expect(await outputOf(() => runGrades([book]))).toMatch(/possible.* 9\n.*One.* 9\n.*Two.* 4$/);
    const args = [book, '--sheet', path('sheets/moodle.csv'), '--out', out];
    expect(await outputOf(() => runGrades(args))).toContain('“Allow updating records');
    expect(readFileSync(out, 'utf8')).toBe(text('sheets/moodle_filled.csv'));
    await expect(outputOf(() => runGrades([...args, '--max', '20']))).rejects.toThrow(
      "doesn't apply",
    );
  });

  test('a sheet without a maximum needs --max', async () => {
    const folder = scratchFolder();
    const sheet = join(folder, 'in.csv');
    const out = join(folder, 'out.csv');
    const { title } = await assignmentAt(path('assignment.json'));
    const headings = `First name,Last name,Email address,Assignment: ${title} (Real)`;
    writeFileSync(sheet, `${headings}\nStudent,One,a,85.00\nStudent,Two,b,-`);
    const args = [path('gradebook.jsonl'), '--sheet', sheet, '--out', out, '--csv', `${out}2`];
    const fill = (...max: string[]) =>
      outputOf(() => runGrades([...args, ...max.map((each) => `--max=${each}`)]));
    await expect(fill()).rejects.toThrow(/Nothing was written.*--max/);
    await expect(fill('0')).rejects.toThrow('above 0');
    await expect(fill('Quiz=10')).rejects.toThrow(`applies only to "${title}"`);
    expect(readdirSync(folder)).toEqual(['in.csv']);
    expect(await fill('100')).toContain('scaled to 100');
    expect(readFileSync(out, 'utf8')).toMatch(/a,100\s.*b,44\.44/s);
    await fill(`${title}=4,5`, '100');
    expect(readFileSync(out, 'utf8')).toMatch(/a,4\.5\s.*b,2\s/s);
  });
});

describe('5835c5859', () => {
  const path = (file: string) => goldenPath('5835c5859', 'class', file);
  const text = (file: string) => readGolden('5835c5859', 'class', file);

  test('the file and the link give Student One the same variant', async () => {
    const assignment = await assignmentAt(path('assignment.json'));
    expect(assignment).toMatchObject({
      id: 'jzh25wm4n8qt',
      title: 'Homework 3',
      term: 'Fall 2027',
    });
    expect(await assignmentAt(text('assignment.link.txt'))).toEqual(assignment);
    const parts = partsOf(assignment, variantOf(assignment, 'Student One'));
    expect(parts.map(({ counted }) => counted.length)).toEqual([5, 1]);
    expect(new Map(parts[0]!.files).get('lab.md')).toMatch(/bakery-ulm.*22180.*node3 was frozen/s);
  });

  test('the submissions get the same grades, before and after a ruling on a middle attempt', async () => {
    const files = ['assignment.json', 'submissions/one.json', 'submissions/two.json'].map(path);
    const book = join(scratchFolder(), 'book.jsonl');
    for (const [expected, flags] of [
      ['expected-grades.csv', []],
      ['expected-grades-ruled.csv', ['--accept-answer', '4=2377/tcp']],
    ] as const) {
      const { csv, output } = await gradeWith([...files, '--book', book, ...flags]);
      expect(gradesIn(csv)).toMatchObject(gradesIn(text(expected)));
      expect(output).toContain('the sign says: Closed');
    }
  });

  test(
    'work keeps its variant under a corrected name, but not under a classmate’s',
    { tags: ['slow'] },
    async () => {
      const corrected = goldenPath('samples', 'submission-renamed.json');
      const assignment = await assignmentAt(path('assignment.json'));
      const parts = partsIn(readSubmission(readFileSync(corrected, 'utf8')));
      const taken = join(scratchFolder(), 'two.json');
      writeFileSync(
        taken,
        writeSubmission(assignment, 'Student Two', parts, new Date(), 'Student One'),
      );
      const { csv, output } = await gradeWith([path('assignment.json'), corrected, taken], 1);
      expect(output).toMatch(/No total:\n {2}Student Two .*very different name.*\n.*\n\n1 graded/);
      expect(csv).toMatch(/"Student Oné",5,6,.*started under the name “Student One”/);
      expect(csv).toMatch(/"Student Two",0,6,.*made for another student/);
    },
  );

  test('the gradebook has the same totals', async () => {
    const output = await outputOf(() => runGrades([path('gradebook.jsonl')]));
    expect(output).toMatch(/possible.* 6\n.*One.* 5\n.*Two.* 4$/);
  });
});

test('work in two tabs is graded whole', { tags: ['slow'] }, async () => {
  const files = ['assignment.json', 'submission.json'].map((file) =>
    goldenPath('samples', 'two-tabs', file),
  );
  // The sample's simulator build was never released.
  expect((await gradeWith([...files, '--today'])).csv).toContain('"Ann",3,3,');
});
