import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { verifyAll } from '../../bin/labs/inline-machines.ts';
import { parseRun, serializeRun } from '../../host/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { installWorkers } from '../../host/node/worker-threads.ts';
import { assignmentOf, doAssignment, handIn } from '../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { sample } from '../../testing/sample.ts';
import { LAB_CATALOG } from '../built-in/catalog.ts';
import { fileUploads, Gradebook, pagesOf } from '../gradebook/index.ts';
import { openQuestionIn } from '../lab/lab.ts';
import { builtInFiles } from '../built-in/library.ts';
import { SERIES, seriesLab } from '../built-in/puzzle-labs.ts';
import * as grading from './index.ts';
import type { Assignment, GradeOptions, SubmittedPart } from './index.ts';
import { Replayer } from './replayer.ts';

const PLAIN = assignmentOf([[['lab.md', SMALL_LAB]]]);
const varies = { names: ['web'], ports: [8080], nodes: [] };
const VARIED: Assignment = { ...PLAIN, labs: [{ ...PLAIN.labs[0]!, varies }] };

type Files = Readonly<Record<string, string | Uint8Array>>;

async function gradeAll(assignment: Assignment, files: Files, options: Partial<GradeOptions> = {}) {
  const intake = new grading.Intake(assignment);
  for (const [name, content] of Object.entries(files)) {
    const bytes = typeof content === 'string' ? strToU8(content) : content;
    await intake.add({ name, size: bytes.length, read: async () => bytes });
  }
  const book = new Gradebook();
  const { accepted } = fileUploads(book, intake, [book.addAssignment(assignment)]);
  await grading.grade(assignment, accepted, {
    workers: 1,
    host: 'inline',
    ...options,
    onResult: (result) =>
      'cause' in result
        ? intake.refused.push(result)
        : book.addResult(assignment.id, book.rulesOf(assignment.id), result),
  });
  const { rows } = pagesOf(book, book.termOf(assignment.id))[0]!;
  const states = Object.fromEntries(
    rows.map(({ name, cells }) => [name, cells.map(({ state }) => state).join(' ')]),
  );
  const causes = Object.fromEntries(intake.refused.map(({ file, cause }) => [file, cause]));
  return { rows, states, causes };
}

const ALL_PASSED = 'passed passed passed';
let ann: SubmittedPart;
const withRun = (change: object) => [
  { ...ann, run: JSON.stringify({ ...JSON.parse(ann.run), ...change }) },
];

beforeAll(async () => {
  [ann] = (await doAssignment(PLAIN, 'Ann', { minutes: 1, keyUs: 100_000 })) as [SubmittedPart];
});

it('confirms each step of two tabs in its own run', { tags: ['slow'] }, async () => {
  const mistype = (line: string) => line.replace('exec web', 'exec wb');
  const first = (await doAssignment(PLAIN, 'Ann', { mistype }))[0]!;
  const second = { ...ann, steps: { ...ann.steps, 1: { ...ann.steps[1]!, passedAt: [null] } } };
  const both = handIn(PLAIN, 'Ann', [{ ...first, others: [second] }]);
  const claimed = handIn(PLAIN, 'Ben', [{ ...first, others: [{ ...first, steps: ann.steps }] }]);
  const { states, rows } = await gradeAll(PLAIN, { both, claimed });
  expect(JSON.parse(both)).toMatchObject({ version: 3 });
  expect(states).toEqual({ Ann: ALL_PASSED, Ben: 'passed passed unconfirmed' });
  expect(rows[0]!.cells.map(({ run = 0 }) => run)).toEqual([0, 0, 1]);
});

it('passes what the replay confirms, and finds the first error', { tags: ['slow'] }, async () => {
  const ben = await doAssignment(PLAIN, 'Ben', { mistype: (line) => line.replace(':8080', ':80') });
  const quiet = await doAssignment(PLAIN, 'Cy', {
    keyUs: 1000,
    mistype: (line) => line.replace('exec web', 'exec wb'),
  });
  const { states, rows } = await gradeAll(PLAIN, {
    a: handIn(PLAIN, 'Ann', [ann]),
    b: handIn(PLAIN, 'Ben', ben),
    c: handIn(PLAIN, 'Cy', quiet),
  });
  expect(states).toEqual({
    Ann: ALL_PASSED,
    Ben: 'passed failed none',
    Cy: 'passed passed failed',
  });
  expect(rows.flatMap(({ notes }) => notes)).toEqual([]);
  expect(rows[1]!.cells[1]!.failing).toMatch(/^nginx answered/);
  expect(rows[1]!.cells[1]!.cause!.text).toContain('8080');
  expect(JSON.stringify(rows[1]!.cells[1]!.cause!.values)).toContain('8080');
  expect(rows[2]!.cells[2]!.failing).toBe('The note exists: the check ran and failed');
  expect(rows[2]!.cells[2]!.error).toMatchObject({
    command: 'docker exec wb touch /note',
    message: expect.stringContaining('No such container: wb'),
  });
});

it('says what the script of an unmet goal observed', { tags: ['slow'] }, async () => {
  const task = assignmentOf([[...(await builtInFiles('publish-a-port'))]]);
  const ben = await doAssignment(task, 'Ben', {
    mistype: (line) => line.replace(':80 ', ':8080 '),
  });
  const { rows } = await gradeAll(task, { b: handIn(task, 'Ben', ben) });
  expect(rows[0]!.cells).toMatchObject([
    { state: 'failed', failing: 'shop answers on port 8080: the request to port 8080 was reset' },
  ]);
});

it('an error has the time at which its command ended', { tags: ['slow'] }, async () => {
  const ben = await doAssignment(PLAIN, 'Ben', { mistype: (line) => line.replace(':8080', ':80') });
  const { rows } = await gradeAll(PLAIN, { b: handIn(PLAIN, 'Ben', ben) });
  const { at } = rows[0]!.cells[1]!.error!;
  const { inputs } = JSON.parse(ben[0]!.run) as { inputs: { at: number }[] };
  const enter = inputs.findLast((input) => input.at < at)!;
  expect(at - enter.at).toBeLessThan(100_000);
});

it(
  'accepts work from before and after a correction of a check and an answer',
  { tags: ['slow'] },
  async () => {
    const text = SMALL_LAB.replaceAll('/note', '/memo').replace('[x]', '[ ]').replace('[ ]', '[x]');
    const fixed = grading.corrected(PLAIN, 0, text);
    const files = {
      a: handIn(PLAIN, 'Ann', [ann]),
      b: handIn(fixed, 'Ben', await doAssignment(fixed, 'Ben')),
    };
    expect((await gradeAll(fixed, files)).states).toEqual({ Ann: ALL_PASSED, Ben: ALL_PASSED });
    expect((await gradeAll(PLAIN, files)).states['Ben']).toBe('passed passed unconfirmed');
  },
);

it('gives nothing for last term’s run in a new file, and no grade for a damaged run', async () => {
  const fall = grading.forNewTerm(PLAIN, 'Fall');
  const { rows } = await gradeAll(fall, {
    a: handIn(fall, 'Ann', [ann]),
    b: handIn(fall, 'Ben', [{ ...ann, run: '{' }]),
  });
  expect(rows.map(({ points }) => points)).toEqual([0, undefined]);
});

it('trusts nothing that a submission only claims', async () => {
  const { inputs } = JSON.parse(ann.run) as { inputs: { action: { input: { kind: string } } }[] };
  const idle = inputs.filter(({ action }) => action.input.kind !== 'terminal-data');
  const last = ann.steps[2]!;
  const [[question, answer]] = Object.entries(last.answers) as [
    [string, (typeof last.answers)[string]],
  ];
  const wrong = { ...last, answers: { [question]: { ...answer, given: [0] } } };
  const { states, rows } = await gradeAll(PLAIN, {
    a: handIn(PLAIN, 'Idle', withRun({ inputs: idle })),
    b: handIn(PLAIN, 'Wrong', [{ ...ann, steps: { ...ann.steps, 2: wrong } }]),
  });
  expect(states).toEqual({
    Idle: 'unconfirmed unconfirmed unconfirmed',
    Wrong: 'passed passed unconfirmed',
  });
  expect(rows[1]!.cells[2]!.failing).toBe('The answer to a question is wrong');
});

it('doesn’t pass a check that was true all along', { tags: ['slow'] }, async () => {
  const removal =
    '## Remove it\n~~~run\ndocker rm -f web\n~~~\n~~~check\ncontainer web is gone from node1\n~~~\n';
  const assignment = assignmentOf([[['lab.md', SMALL_LAB + removal]]]);
  const [honest] = (await doAssignment(assignment, 'Ann')) as [SubmittedPart];
  const early = { ...honest.steps[3]!, startedAt: 0, passedAt: [1] };
  const idle = (await doAssignment(assignment, 'Ben', { keyUs: 10, mistype: () => 'true\r' }))[0]!;
  const { states } = await gradeAll(assignment, {
    a: handIn(assignment, 'Ann', [honest]),
    b: handIn(assignment, 'Ben', [{ ...idle, steps: { 3: early } }]),
  });
  expect(states).toEqual({ Ann: `${ALL_PASSED} passed`, Ben: 'none none none unconfirmed' });
});

it('requires the saved run that a lab starts from', { tags: ['slow'] }, async () => {
  const starting = (run: string) => ({
    ...PLAIN,
    labs: [{ ...PLAIN.labs[0]!, beginning: grading.beginningOf(parseRun(run)!, 1) }],
  });
  const files = { a: handIn(PLAIN, 'Ann', [ann]) };
  expect((await gradeAll(starting(ann.run), files)).states).toEqual({ Ann: ALL_PASSED });
  const other = starting(ann.run.replace('"cols":200', '"cols":99'));
  expect((await gradeAll(other, files)).rows[0]!.notes[0]).toMatch(
    'doesn’t use this lab’s cluster',
  );
});

it('fails a copied run of a varied lab, even with a forged mark', { tags: ['slow'] }, async () => {
  const own = await doAssignment(VARIED, 'Ann');
  const [from, to] = ['Ann', 'Eve'].map((name) =>
    btoa(`homework1 0 ${grading.variantOf(VARIED, name)}\n`),
  );
  expect(own[0]!.run).toContain(from);
  const forged = [{ ...own[0]!, run: own[0]!.run.replace(from!, to!) }];
  const { states, rows } = await gradeAll(VARIED, {
    a: handIn(VARIED, ' ann ', own),
    b: handIn(VARIED, 'Dan', own),
    c: handIn(VARIED, 'Eve', forged),
  });
  expect(states).toEqual({
    ' ann ': ALL_PASSED,
    Dan: 'unconfirmed unconfirmed unconfirmed',
    Eve: 'unconfirmed passed unconfirmed',
  });
  expect(rows[1]!.notes).toEqual([
    'A web server: the run was made for another student or assignment.',
    'Same run as  ann , Eve.',
  ]);
});

it('names the cause for each bad file, and grades the others', { tags: ['slow'] }, async () => {
  const text = handIn(PLAIN, 'Ann', [ann]);
  const utf16 = Buffer.from(
    `\ufeff${handIn(PLAIN, 'Zoë', [ann]).replaceAll('\n', '\r\n')}\r\n`,
    'utf16le',
  );
  const inner = zipSync({ 'zoe.json': utf16 });
  const { states, causes } = await gradeAll(PLAIN, {
    'lms.ZIP': zipSync({
      'Ann_12_assignsubmission_file/a.json': strToU8(text),
      '__MACOSX/._a.json': new Uint8Array(4),
      'project.zip': zipSync(Object.fromEntries(Array.from({ length: 51 }, (_, i) => [i, inner]))),
      'zoe.zip': inner,
      'bomb.json': new Uint8Array(grading.SUBMISSION_MAX_BYTES + 1),
    }),
    again: text,
    cut: text.slice(0, -200),
    renamed: text.replace('"Ann"', '"Eve"'),
    foreign: handIn({ ...PLAIN, id: 'homework2', title: 'Other' }, 'Ann', [ann]),
    newer: text.replace('"version": 1', '"version": 99'),
    essay: 'Docker is a tool.',
    empty: '',
    'cut.zip': inner.slice(0, 40),
  });
  expect(states).toEqual({ Ann: ALL_PASSED, Zoë: ALL_PASSED });
  expect(Object.entries(causes).map(([file, cause]) => `${file} ${cause.split(':')[0]}`)).toEqual([
    'lms.ZIP/project.zip over the limit',
    'lms.ZIP/bomb.json too large',
    'cut truncated',
    'renamed edited',
    'foreign for another assignment',
    'newer too new',
    'essay not a Drydock submission',
    'empty empty',
    'cut.zip unreadable',
  ]);
});

it('stops a run that never ends, and goes on with the next', { tags: ['slow'] }, async () => {
  const { inputs } = JSON.parse(ann.run) as { inputs: { at: number }[] };
  const traffic = {
    id: 9000,
    at: inputs.at(-1)!.at,
    action: { kind: 'chaos', line: 'traffic 8080 100' },
  };
  const late = { id: 9001, at: 1e14, action: { kind: 'chaos', line: 'mend' } };
  const endless = withRun({ inputs: [...inputs, traffic, late], until: 1e14 });
  const { rows } = await gradeAll(
    PLAIN,
    { a: handIn(PLAIN, 'Al', [{ ...endless[0]!, steps: {} }]), b: handIn(PLAIN, 'Bo', []) },
    { limitSeconds: 1 },
  );
  expect(rows.map(({ notes }) => notes)).toEqual([
    ['A web server: the replay was stopped, because it took longer than the limit of 1 s.'],
    [],
  ]);
  // A finished lab needs none of that.
  const finished = await gradeAll(PLAIN, { a: handIn(PLAIN, 'Al', endless) });
  expect(finished.rows).toMatchObject([{ points: 3, notes: [] }]);
});

/** Keeps replays from finishing. A real one can finish before any timer fires. */
function stallReplays(): void {
  const stalled = vi
    .spyOn(Replayer.prototype, 'load')
    .mockReturnValue(new Promise(() => undefined));
  onTestFinished(() => stalled.mockRestore());
}

it('leaves steps ungraded, and gives no score, if the computer is too slow', async () => {
  stallReplays();
  const { rows, states } = await gradeAll(
    PLAIN,
    { a: handIn(PLAIN, 'Ann', [ann]) },
    { limitSeconds: 0 },
  );
  expect(states['Ann']).toBe('ungraded ungraded ungraded');
  expect(rows[0]!.result!.isOutOfTime).toBe(true);
  const csv = grading.csvOf(grading.columnsOf(grading.partsOf(PLAIN, '')), rows);
  expect(csv).toMatch(/"Ann","",3,.*"not graded"/);
});

it('stops a replay without a time limit when grading is canceled', async () => {
  stallReplays();
  const stop = new AbortController();
  const options = { limitSeconds: Infinity, signal: stop.signal };
  setTimeout(() => stop.abort());
  const { rows } = await gradeAll(PLAIN, { a: handIn(PLAIN, 'Ann', [ann]) }, options);
  expect(rows[0]!.notes).toEqual([expect.stringMatching('grading was canceled')]);
  expect(grading.scoreOf(rows[0]!.cells)).toBeUndefined();
});

it(
  'names a missing simulator build, and uses today’s only when asked',
  { tags: ['slow'] },
  async () => {
    const files = { a: handIn(PLAIN, 'Ann', withRun({ machines: 'abc123' })) };
    const refused = await gradeAll(PLAIN, files);
    expect(refused.rows[0]).toMatchObject({
      result: { missingBuilds: ['abc123'] },
      points: undefined,
      notes: ['A web server: not replayed, because simulator build abc123 is missing.'],
    });
    expect(refused.states['Ann']).toBe('ungraded ungraded ungraded');
    const today = await gradeAll(PLAIN, files, { usesToday: true });
    expect(today.states).toEqual({ Ann: ALL_PASSED });
    expect(today.rows[0]!.notes[0]).toMatch(/replayed on today’s simulator, because build abc123/);
  },
);

it('replays a run on the earlier build that it names', { tags: ['slow'] }, async () => {
  installWorkers();
  const { states, rows } = await gradeAll(PLAIN, {
    a: handIn(PLAIN, 'Ann', withRun({ machines: '9da35908783a' })),
  });
  expect([states, rows[0]!.notes]).toEqual([{ Ann: ALL_PASSED }, []]);
});

it("leaves a run ungraded if its earlier build doesn't load", { tags: ['slow'] }, async () => {
  installWorkers();
  const { Worker: Working } = globalThis;
  onTestFinished(() => void Object.assign(globalThis, { Worker: Working }));
  globalThis.Worker = class extends Working {
    constructor(entry: URL | string) {
      super(String(entry).startsWith('machines/') ? 'machines/damaged.js' : entry);
    }
  };
  const { states, rows } = await gradeAll(PLAIN, {
    a: handIn(PLAIN, 'Ann', withRun({ machines: '9da35908783a' })),
  });
  expect(states['Ann']).toBe('ungraded ungraded ungraded');
  expect(rows[0]!.notes[0]).toContain('damaged.js');
});

it('grades the golden files of format 1', async () => {
  const read = (name: string) =>
    readFileSync(new URL(`../../../e2e/golden/class-1/${name}`, import.meta.url), 'utf8');
  const assignment = grading.readAssignment(read('assignment.json'));
  expect(grading.readAssignment(read('link.txt'))).toEqual(assignment);
  expect(grading.readAssignment(read('assignment-without-why.json'))).toEqual({
    ...assignment,
    allowsWhy: false,
  });
  const { states } = await gradeAll(
    assignment,
    { a: read('ann.json'), b: read('cy.json') },
    { usesToday: true },
  );
  expect(states).toEqual({ Ann: ALL_PASSED, Cy: 'passed failed none' });
});

describe('a student’s variant of a built-in lab', () => {
  // A lab that starts as a swarm can't be assigned.
  const ids = LAB_CATALOG.filter(({ managers }) => !managers).map(({ id }) => id);
  // The gate has the lab whose steps reset the request counts that the goal before them needs.
  it.each(sample([...new Set(['07-no-gap', ...ids])], ids.length))(
    '%s',
    { tags: ['slow'] },
    async (id) => {
      const files = [...(await builtInFiles(id))];
      const variation = await grading.chooseVariation(files, async (lab) => {
        const results = await verifyAll(lab, new InlineCluster(grading.scenarioOf(lab)));
        return results.every(({ failures }) => failures.length === 0);
      });
      const plain = assignmentOf([files]);
      const assignment = { ...plain, labs: [{ ...plain.labs[0]!, varies: variation }] };
      const work = await doAssignment(assignment, 'Ann');
      const { rows } = await gradeAll(assignment, { a: handIn(assignment, 'Ann', work) });
      const [{ lab, counted }] = grading.partsOf(assignment, '') as [grading.Part];
      expect(rows[0]!.cells).toMatchObject(
        counted.map((step) => ({ state: openQuestionIn(lab.steps[step]) ? 'written' : 'passed' })),
      );
      expect(rows[0]!.notes).toEqual([]);
    },
  );
});

describe('without packs', () => {
  const IMPORT = 'docker run --rm python:3.12-alpine python -c "import shlex"';

  it.each([
    ['the run', 'docker exec web touch'],
    ['a check', 'docker exec web test'],
  ])('gives no grade if %s needs one', { tags: ['slow'] }, async (_what, command) => {
    const assignment = assignmentOf([
      [['lab.md', SMALL_LAB.replace(command, `${IMPORT} || true; $&`)]],
    ]);
    const [part] = (await doAssignment(assignment, 'Ann')) as [SubmittedPart];
    // The student had the pack, even if this checkout doesn't.
    const run = parseRun(part.run)!;
    const inputs = run.inputs.filter(({ action }) => action.kind !== 'answer');
    const a = handIn(assignment, 'Ann', [{ ...part, run: serializeRun({ ...run, inputs }) }]);
    const offline = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('offline'));
    onTestFinished(() => offline.mockRestore());
    const { rows, states } = await gradeAll(assignment, { a });
    expect(states['Ann']).toBe('ungraded ungraded ungraded');
    expect(rows[0]!.notes).toEqual([expect.stringContaining('because the pack cpython couldn’t')]);
  });
});

it.each(
  sample(
    [
      ['homework', {}, 'unconfirmed'],
      ['an exam', grading.EXAM_SETTINGS, 'failed'],
    ],
    2,
  ),
)('replays the moves of puzzles in %s', async (_, settings, refused) => {
  const assignment = {
    ...assignmentOf(SERIES.map((series) => [['lab.md', seriesLab(series)]])),
    ...settings,
  };
  const parts = await doAssignment(grading.studentCopy(assignment), 'Ann');
  const wrong = ['t1', '<b>', `${SERIES[0]!.puzzles[2]!.solution}-t1`];
  for (const [step, moves] of wrong.entries())
    Object.assign(parts[0]!.steps[step]!.answers[0]!, { first: moves, given: moves });
  const { rows } = await gradeAll(assignment, { a: handIn(assignment, 'Ann', parts) });
  expect(rows[0]!.cells.map(({ state }) => state)).toEqual(
    assignment.labs
      .flatMap(({ counted }) => counted)
      .map((__, i) => (wrong[i] ? refused : 'passed')),
  );
});

it('grades a timer that was fired by hand', { tags: ['slow'] }, async () => {
  const lab = [
    '---\nformat: 2\nnodes: 2\n---\n# Elections',
    '~~~setup node1\ndocker swarm init --advertise-addr eth0\n~~~',
    '~~~setup node2\ndocker swarm join --token {manager-token} 192.168.0.11:2377\n~~~',
    '## Time out',
    '~~~check\nnode2 is a candidate\n~~~',
    '~~~solution\nchaos campaign node2\n~~~\n',
  ].join('\n\n');
  const assignment = assignmentOf([[['lab.md', lab]]]);
  const [part] = (await doAssignment(assignment, 'Ann')) as [SubmittedPart];
  const other = { ...part, run: part.run.replace('campaign node2', 'heartbeat node1') };
  const { states } = await gradeAll(assignment, {
    a: handIn(assignment, 'Ann', [part]),
    b: handIn(assignment, 'Ben', [other]),
  });
  expect(states['Ann']).toBe('passed');
  expect(states['Ben']).not.toBe('passed');
});
