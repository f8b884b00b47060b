import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { assignmentOf, handIn } from '../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { parseLab } from '../format/read-lab.ts';
import * as grading from './index.ts';

const ASSIGNMENT = assignmentOf([[['lab.md', SMALL_LAB]]]);
const TEXT = grading.writeAssignment(ASSIGNMENT);
const LINK = `https://example.org/${grading.assignmentHash(ASSIGNMENT)}`;

it('reads an assignment from its file and from its link', () => {
  expect(grading.readAssignment(`\r\n${TEXT}\r\n`)).toEqual(ASSIGNMENT);
  expect(grading.readAssignment(`${LINK}\r\n`)).toEqual(ASSIGNMENT);
});

it.each([
  [LINK.slice(0, -40), 'cut off'],
  [TEXT.slice(0, -40), 'incomplete'],
  ['{}', 'isn’t an assignment'],
  [TEXT.replace('"version":1', '"version":3'), 'newer release'],
  [TEXT.replace('[0,1,2]', '[0,7]'), 'can’t be graded'],
  [TEXT.replace('[0,1,2]', '[]'), 'must count 1 to 200 steps'],
  [TEXT.replace('"homework1"', '"../x"'), 'invalid "id"'],
  [TEXT + ' '.repeat(grading.ASSIGNMENT_MAX_BYTES), 'up to 4 MB'],
])('refuses a bad assignment, case %#', (text, cause) => {
  expect(() => grading.readAssignment(text)).toThrow(cause);
});

it('answers any damage to a file with a message', { tags: ['slow'] }, async () => {
  const readers = [
    [TEXT, grading.readAssignment],
    [LINK, grading.readAssignment],
    [
      handIn(ASSIGNMENT, 'Ann', []),
      (text: string) => grading.partsIn(grading.readSubmission(text, ASSIGNMENT)),
    ],
  ] as const;
  const damage = fc.tuple(
    fc.constantFrom(...readers),
    fc.nat(),
    fc.nat(20),
    fc.string({ maxLength: 3 }),
  );
  const holds = fc.property(damage, ([[text, read], place, length, junk]) => {
    const at = place % text.length;
    try {
      read(text.slice(0, at) + junk + text.slice(at + length));
    } catch (error) {
      expect(error).not.toBeInstanceOf(TypeError);
      expect(error).not.toBeInstanceOf(SyntaxError);
    }
  });
  await fc.assert(holds, { seed: 1, numRuns: 300 });
});

it('removes the help that an assignment rules out', () => {
  const help = (change: object) => {
    const { hints, solution } = grading.partsOf({ ...ASSIGNMENT, ...change }, '')[0]!.lab.steps[1]!;
    return [hints.length, solution.length];
  };
  expect([{}, { allowsHints: false }, { allowsSolutions: false }].map(help)).toEqual([
    [1, 1],
    [0, 1],
    [1, 0],
  ]);
});

it('varies names only in code, and ports and nodes everywhere', async () => {
  const text = `${SMALL_LAB.replace('nodes: 1', 'nodes: 3').replaceAll('~~~run', '~~~run node1')}
## Break it
node2 (192.168.0.12) fails.
~~~chaos
crash node2
~~~`;
  const variation = await grading.candidatesIn(parseLab('', text));
  expect(variation).toEqual({ names: ['web'], ports: [8080], nodes: [2, 3] });
  const [[, varied]] = grading.varyFiles([['lab.md', text]], variation, '00000201') as [
    [string, string],
  ];
  for (const line of [
    'Call the web server `web-074`.',
    'docker run -d --name web-074 -p 10180:80 nginx:1.28',
    'Request the page on port 10180.',
    'node3 (192.168.0.13) fails.',
    'crash node3',
  ])
    expect(varied).toContain(line);
});

it('varies only what keeps the lab solvable', async () => {
  const keepsName = async ({ steps }: ReturnType<typeof parseLab>) =>
    steps[0]!.checks[0]!.sentence.includes('web is');
  const variation = await grading.chooseVariation([['lab.md', SMALL_LAB]], keepsName);
  expect(variation).toEqual({ names: [], ports: [8080], nodes: [] });
});

it('keeps names as text in the CSV', () => {
  const columns = grading.columnsOf(grading.partsOf(ASSIGNMENT, '')).slice(0, 1);
  const cells = [{ state: 'passed', seconds: 130, hints: 1, misses: 0 }] as const;
  const names = ['=1+1', ' @x', 'a;-2', 'O"Neil, Jo'];
  const csv = grading.csvOf(
    columns,
    names.map((name) => ({ id: name, name, cells, notes: [] })),
  );
  expect(csv.split('\r\n').slice(1, -1)).toEqual(
    [`"'=1+1"`, `"' @x"`, `"a;'-2"`, '"O""Neil, Jo"'].map(
      (name) => `${name},1,1,2,1,0,"","passed"`,
    ),
  );
  expect(
    ['a\x1b[2J', 'a\nb', '\u202eab', ' ', 'x'.repeat(61)].filter(
      (name) => grading.NAME.safeParse(name).success,
    ),
  ).toEqual([]);
});

it('finds errors, except those that the step asks for, and groups them across variants', () => {
  const output = (name: string) => ({ text: '', status: 1, error: `No such container: ${name}` });
  const expecting = parseLab('', '## Fail\n~~~check\nnode1 printed "No such container"\n~~~')
    .steps[0];
  expect(grading.errorMessage(output('web'), expecting)).toBeUndefined();
  expect(
    grading.errorMessage({ text: 'grep x y', status: 1, error: '' }, undefined),
  ).toBeUndefined();
  const rows = ['web-a1b', 'db', 'web-77z'].map((name) => {
    const error = { command: '', message: grading.errorMessage(output(name), undefined)!, at: 0 };
    return { id: name, name, notes: [], cells: [{ ...grading.NO_CELL, error }] };
  });
  expect(grading.commonErrors(rows).map(({ names }) => names)).toEqual([
    ['web-a1b', 'web-77z'],
    ['db'],
  ]);
});

it("a check's goal is prose, so only the code in it varies", () => {
  const lab = (name: string) =>
    `~~~check\n[The shop runs as \`${name}\`] service ${name} exists\n~~~`;
  const variation = { names: ['shop'], ports: [], nodes: [] };
  expect(grading.varyFiles([['lab.md', lab('shop')]], variation, '00000201')).toEqual([
    ['lab.md', lab('shop-074')],
  ]);
});

it("the live grid's CSV says in every row that it is unverified", () => {
  const rows = grading.unverified([
    { name: 'Ana', cells: [], notes: ['Offline.'] } as unknown as grading.Row,
  ]);
  expect(grading.csvOf([], rows)).toMatch(/"Ana".*"Unverified: .* Offline\."/);
});
