import { afterAll, beforeAll, expect, test } from 'vitest';
import { activate } from '../../i18n/index.ts';
import { translatorOf } from '../../i18n/catalog.ts';
import { writePo } from '../../i18n/po.ts';
import { compileCatalog } from '../../../tools/translations/compile.ts';
import { extract } from '../../../tools/translations/extract.ts';
import { readSources } from '../../../tools/translations/syntax.ts';
import type { Reason } from '../../sim/conditions/index.ts';
import { examOf } from '../../testing/class/small-exam.ts';
import { goalOf, reasonText } from '../translation/check-words.ts';
import {
  assignedColumns,
  failingText,
  NO_CELL,
  partsOf,
  shortfallText,
  variantOf,
  type Assignment,
} from './index.ts';
import { feedbackPages, type BookRow, type Student } from '../gradebook/index.ts';
import { gradeWords } from './graded.ts';

const LONG = 'A long goal '.repeat(15).trim();
const LAB = `---\nformat: 2\ntitle: Shop\n---
~~~vary\napp: shop | blog\n~~~
## Start
~~~check
[Goal: {app} is up] container {app} is running on node1
[${LONG}] node2 is drained
service {app} 3
tasks {app} Failed 1
node1 has no stopped containers
~~~\n`;
const PO = writePo(
  [
    { source: 'Start', translation: 'Inicio' },
    { source: 'Goal: {app} is up', translation: 'Meta: {app} funciona' },
    { source: 'its image', translation: 'su imagen' },
    { source: LONG, translation: 'Una meta larga' },
  ],
  'es',
);

const EXAM: Assignment = {
  ...examOf(LAB, [0]),
  labs: [
    {
      files: [
        ['lab.md', LAB],
        ['es.po', PO],
      ],
      counted: [0],
      varies: { names: ['shop', 'blog'], ports: [], nodes: [] },
    },
  ],
};
const HOMEWORK: Assignment = { ...EXAM, exam: undefined };
const UNMET = { done: false, begun: false };

const unmet = (goal: string) => shortfallText('', goal);
const checksOf = (assignment: Assignment, name: string) =>
  partsOf(assignment, variantOf(assignment, name))[0]!.lab.steps[0]!.checks;

beforeAll(() => {
  const messages = extract(readSources(['src/labs'], /words\.ts$/));
  activate(translatorOf(compileCatalog('es', messages)));
});
afterAll(() => activate(undefined));

test.each([HOMEWORK, EXAM])(
  "each student's saved goals are translated, case %#",
  async (assignment) => {
    const columns = assignedColumns(assignment);
    const words = await gradeWords(columns, 'es');
    for (const name of ['Ana', 'Bo', 'Cy', 'Di']) {
      const checks = checksOf(assignment, name);
      const saved = checks.map((check) => failingText(check, UNMET));
      const shown = saved.map((text) => words.failing(columns[0]!, text, { name }));
      expect(shown).toEqual(
        [
          `Meta: ${saved[0]!.split(' ')[1]} funciona`,
          'Una meta larga',
          ...checks.slice(2).map((check) => goalOf(check)),
        ].map(unmet),
      );
      expect(shown.filter((text) => saved.map(unmet).includes(text))).toEqual([]);
      expect(words.failing(columns[0]!, 'An older goal', { name })).toBe(unmet('An older goal'));
    }
  },
);

test("a script's observation is translated up to its value", async () => {
  const columns = assignedColumns(HOMEWORK);
  const check = checksOf(HOMEWORK, 'Ana')[2]!;
  const reason = { kind: 'script-said', text: 'its image: nginx' } as const;
  const saved = failingText(check, { ...UNMET, reason });
  const words = await gradeWords(columns, 'es');
  expect(words.failing(columns[0]!, saved, { name: 'Ana' })).toBe(
    unmet(`${goalOf(check)}: su imagen: nginx`),
  );
});

test.each<Reason>([
  { kind: 'requests-failed', count: 1 },
  { kind: 'requests-failed', count: 3 },
  { kind: 'too-few', have: 1, want: 3 },
  { kind: 'networks', names: ['back', 'front'] },
])('feedback translates the step, the goal and the reason $kind', async (reason) => {
  const check = checksOf(HOMEWORK, 'Ana')[2]!;
  const result = { ...UNMET, reason };
  const row: Partial<BookRow> = {
    name: 'Núñez, Ana',
    signedAs: 'Ana',
    cells: [{ ...NO_CELL, failing: failingText(check, result) }],
    earned: [0],
    flags: [],
  };
  const rows = [row as BookRow];
  const student: Partial<Student> = { name: 'Ana', rows: [rows] };
  const page = { assignment: HOMEWORK, stepPoints: [1], possible: 1, rows };
  const words = await gradeWords(assignedColumns(HOMEWORK), 'es');
  const [html] = feedbackPages([page], [student as Student], words).values();
  expect(html).toContain('<td>1. Inicio</td>');
  expect(html).toContain(`${goalOf(check)}: ${reasonText(result)}`);
});
