import { readFileSync } from 'node:fs';
import { strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { parseRun } from '../../host/index.ts';
import type { Reason } from '../../sim/conditions/index.ts';
import { doAssignment, handIn } from '../../testing/class/scripted-student.ts';
import { examOf, SMALL_EXAM } from '../../testing/class/small-exam.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { sample } from '../../testing/sample.ts';
import { LAB_CATALOG } from '../built-in/catalog.ts';
import { parseLab } from '../format/read-lab.ts';
import { goalObjects } from '../progress/unmet-goals.ts';
import type { Lab } from '../lab/lab.ts';
import { builtInFiles } from '../built-in/library.ts';
import { evaluateStep, goToStep, noteAnswer, startLab } from '../progress/progress.ts';
import { examFlaws, grade, Intake, partsOf, readAssignment, recordWork } from './index.ts';
import { faultStepsIn, reportedCells, stepAt, unaskedFaults, withFaults } from './index.ts';
import { studentCopy, variantOf, writeAssignment } from './index.ts';
import type { Assignment, Cell, SubmittedPart } from './index.ts';

const EXAM = examOf(SMALL_EXAM, [0, 1]);
const labFor = (exam: Assignment, name: string) => partsOf(exam, variantOf(exam, name))[0]!.lab;
const questionsOf = ({ steps }: Lab) =>
  steps.flatMap(({ parts }) => parts.flatMap((part) => ('question' in part ? part.question : [])));

/** Everything that the student's page and the grader must agree on. */
const outlineOf = (lab: Lab) => ({
  cluster: [lab.nodes, lab.seed, lab.engine, lab.setup],
  choices: questionsOf(lab).map(({ choices }) => choices.map(({ text }) => text)),
  steps: lab.steps.map(({ id, setup, parts, checks }) => ({
    id,
    setup,
    parts: parts.map(({ kind }) => kind),
    checks: checks.map(({ sentence, script }) => [sentence, script]),
  })),
});

describe('the students’ copy', () => {
  it.each([
    ['as written', SMALL_EXAM],
    ['with CRLF and a BOM', `\ufeff${SMALL_EXAM.replaceAll('\n', '\r\n')}`],
    ['in other spellings', SMALL_EXAM.replace('~hint', '~ HINT').replace('- [x]', '( X )')],
    ['with a hint in a quote', `${SMALL_EXAM}\n> ~~~hint\n> classified\n> ~~~`],
    [
      'with a typed answer',
      `${SMALL_EXAM}~~~question\nWho?\n= classified\n~~~`.replace(/A .* discussion/, ''),
    ],
    [
      'with tests',
      `${SMALL_EXAM}~~~accept\nnode1$ classified\n~~~\n~~~evidence node1\nclassified\n~~~`,
    ],
    ['with variations', `${SMALL_EXAM}~~~vary\ncause: classified | other\n~~~`],
  ])('has nothing classified, %s', (_, text) => {
    const exam = examOf(text, [0, 1]);
    exam.labs[0]!.files.push(
      ['Solution.txt', '# Files\nnode1$ classified'],
      ['key.md', 'classified'],
    );
    const file = writeAssignment(studentCopy(exam));
    expect(file).not.toMatch(/classified|[[(] ?x ?[\])]/i);
    const copy = readAssignment(file);
    expect(studentCopy(copy)).toBe(copy);
    expect(outlineOf(labFor(copy, 'Ann'))).toEqual(outlineOf(labFor(exam, 'Ann')));
  });

  it.each(LAB_CATALOG.map(({ id }) => id))(
    'of %s matches the teacher’s, without help',
    async (id) => {
      const files = await builtInFiles(id);
      const exam = { ...EXAM, labs: [{ files: [...files], counted: [] }] };
      const copy = studentCopy(exam);
      const lab = labFor(copy, 'Ann');
      expect(outlineOf(lab)).toEqual(outlineOf(labFor(exam, 'Ann')));
      const written = parseLab(id, files.get('lab.md')!, files);
      expect(labFor(copy, '').steps).toHaveLength(written.steps.length);
      expect(partsOf(copy, '')[0]!.lab.setup.slice(1)).toEqual(written.setup);
      expect(writeAssignment(copy)).not.toMatch(
        /[~`]{3}(hint|solution|accept|recap|predict)|- \[x\]/,
      );
      expect(questionsOf(lab).filter(({ sealed, after }) => !sealed || after)).toEqual([]);
      expect(goalObjects(lab, startLab(lab))).toEqual([]);
      expect(lab.steps.flatMap(({ assumes = [] }) => assumes)).toEqual([]);
    },
  );

  it('deals out the variations, and shuffles the choices', () => {
    const text = `${SMALL_EXAM.replaceAll('8080', '{port}')}~~~vary\nport: 81 | 82 | 83\n~~~`;
    const copy = studentCopy(examOf(text, [0]));
    const labs = Array.from({ length: 20 }, (_, i) => labFor(copy, `Student ${i}`));
    expect(new Set(labs.map(({ steps }) => steps[0]!.checks[1]!.sentence)).size).toBe(3);
    expect(new Set(labs.map((lab) => questionsOf(lab)[0]!.choices[0]!.text)).size).toBe(3);
  });
});

// Answers are recorded by position, so every later release must deal out the same paper.
it('gives a student of the golden exam the same variation and order', () => {
  for (const copy of ['teacher', 'student']) {
    const lab = labFor(
      readAssignment(readFileSync(`e2e/golden/samples/exam-${copy}.json`, 'utf8')),
      'Ann',
    );
    expect(outlineOf(lab)).toMatchObject({
      choices: [['Into the writable layer', 'Into the registry', 'Into the image']],
      steps: [
        { checks: [expect.anything(), ['node1 got an answer from port 81', undefined]] },
        { parts: ['prose', 'question'] },
      ],
    });
  }
});

async function cellsOf(exam: Assignment, parts: readonly SubmittedPart[]) {
  const bytes = strToU8(handIn(exam, 'Ann', parts));
  const intake = new Intake(exam);
  await intake.add({ name: 'ann.json', size: bytes.length, read: async () => bytes });
  let cells: readonly Cell[] | string = [];
  await grade(exam, intake.accepted, {
    workers: 1,
    host: 'inline',
    onResult: (result) => (cells = 'cause' in result ? result.cause : result.cells),
  });
  return cells;
}

describe('passing without work', () => {
  it('can’t count a step that shows its solution, or only reads the terminal', () => {
    expect(examFlaws([['lab.md', SMALL_LAB]])).toEqual([
      'shows-solution',
      'no-behavior',
      undefined,
    ]);
  });

  it('earns nothing with echo, even if the file claims the goal', { tags: ['slow'] }, async () => {
    const mistype = (line: string) => line.replace(/curl.*/, 'echo Welcome to nginx!');
    const parts = await doAssignment(EXAM, 'Ann', { mistype });
    expect(await cellsOf(EXAM, parts)).toMatchObject([{ state: 'failed' }, {}]);
    parts[0]!.steps[0]!.passedAt[1] = parseRun(parts[0]!.run)!.until;
    expect(await cellsOf(EXAM, parts)).toMatchObject([{ state: 'unconfirmed' }, {}]);
  });

  it('counts the first answer, and needs the teacher’s copy', { tags: ['slow'] }, async () => {
    const parts = await doAssignment(EXAM, 'Ann');
    expect(await cellsOf(EXAM, parts)).toMatchObject([{ state: 'passed' }, { state: 'passed' }]);
    const answer = parts[0]!.steps[1]!.answers[1]!;
    answer.first = [(Number(answer.first[0]) + 1) % 3];
    expect(await cellsOf(EXAM, parts)).toMatchObject([{}, { state: 'failed', misses: 1 }]);
    expect(await cellsOf(studentCopy(EXAM), parts)).toContain('teacher’s copy');
  });

  it('keeps answers and help after a reset', () => {
    const lab = labFor(studentCopy(EXAM), 'Ann');
    const fresh = { lab, progress: { ...startLab(lab), step: 1 }, visited: {}, assisted: [] };
    const answering = (choice: number) => ({
      ...fresh,
      progress: noteAnswer(lab.steps[1]!, fresh.progress, 1, { answer: [choice], isRight: true }),
    });
    const helped = recordWork({}, { ...answering(0), assisted: [1] }, 1);
    const again = recordWork(recordWork(helped, fresh, 2), answering(2), 3);
    expect(again[1]).toMatchObject({
      isAssisted: true,
      answers: { 1: { first: [0], given: [0] } },
    });
    const practice = recordWork(helped, { ...fresh, lab: {} }, 2);
    expect(practice[1]).toMatchObject({ isAssisted: false, hints: 1 });
  });

  const stopping = (solution: string) =>
    examOf(
      `---\nnodes: 2\n---\n~~~setup node1\ndocker run -d --name web nginx:1.28\n~~~\n## Stop web
~~~chaos\ncrash node2\n~~~\n~~~check\ncontainer web is exited on node1\n~~~\n~~~solution\nwait 2\n${solution}\n~~~`,
      [0],
    );
  it.each(
    sample(
      [
        ['node1$ docker stop web', 'node1$ docker stop web', 'passed'],
        ['node1$ docker stop web', 'chaos kill web on node1', 'failed'],
        ['node1$ docker stop web', 'node1$ chaos kill web on node1', 'failed'],
        ['node1$ chaos kill web on node1', 'chaos kill web on node1', 'passed'],
      ],
      4,
    ),
  )('if the task is “%s”, then “%s” has %s', async (intended, done, state) => {
    const parts = await doAssignment(stopping(done), 'Ann');
    const reason = state === 'failed' && { failing: expect.stringContaining('after a fault') };
    expect(await cellsOf(stopping(intended), parts)).toMatchObject([{ state, ...reason }]);
    // Hand in comes to the same result from the students' copy.
    const copy = studentCopy(stopping(intended));
    const [part] = partsOf(copy, variantOf(copy, 'Ann'));
    const { steps, run } = parts[0]!;
    const faults = done.includes('chaos') ? [parseRun(run)!.inputs.at(-1)!.at - 1] : [];
    const unasked = unaskedFaults(faults, steps, faultStepsIn(copy, part!.terms));
    expect(reportedCells(part!, withFaults(steps, unasked, 0))).toMatchObject([
      { state, ...reason },
    ]);
  });
});

it('a goal gives no diagnosis in an exam, but says what it waits for', () => {
  const lab = labFor(studentCopy(EXAM), 'Ann');
  const shown = (reason: Reason, isExam = true) => {
    const check = {
      ...lab.steps[0]!.checks[0]!,
      evaluate: () => ({ done: false, begun: true, reason }),
    };
    const steps = [{ ...lab.steps[0]!, checks: [check] }];
    return evaluateStep({ ...lab, steps, isExam }, startLab(lab), {}).results[0]!.reason;
  };
  const fatal = { kind: 'fatal', failure: 'Killed', cause: 'It has one replica' } as const;
  expect([shown(fatal), shown({ kind: 'availability', value: 'drain' })]).toEqual([
    undefined,
    undefined,
  ]);
  expect([shown(fatal, false), shown({ kind: 'playing' })]).toEqual([fatal, { kind: 'playing' }]);
});

it('knows the open step after going back, on a paused clock, and after a rewind', () => {
  const lab = labFor(studentCopy(EXAM), 'Ann');
  const record = (...moves: (readonly [step: number, at: number])[]) =>
    moves.reduce((work, [step, at], i) => {
      const earlier = moves.slice(0, i).map(([each]) => [each, goToStep(lab, each)] as const);
      const guide = {
        lab,
        progress: goToStep(lab, step),
        visited: Object.fromEntries(earlier),
        assisted: [],
      };
      return recordWork(work, guide, at);
    }, {});
  const back = record([0, 0], [1, 10], [0, 20], [0, 25], [1, 30]);
  expect([5, 15, 22, 35].map((at) => stepAt(back, at))).toEqual([0, 1, 0, 1]);
  expect(stepAt(record([0, 0], [1, 10], [0, 10]), 10)).toBe(0);
  expect(stepAt(record([0, 0], [1, 10], [0, 10], [1, 10]), 10)).toBe(1);
  expect(stepAt(record([0, 0], [1, 10], [0, 20], [1, 15]), 25)).toBe(1);
});

const surviving = (goal: string, replicas: number) =>
  examOf(
    `---\nformat: 2\nnodes: 1\n---\n## Survive\n~~~check\n${goal}\n~~~\n~~~solution
node1$ docker swarm init --advertise-addr eth0
node1$ echo 'services: {web: {image: nginx, ports: ["80:80"], deploy: {replicas: ${replicas}}}}' > shop.yml
node1$ docker stack deploy --detach=false -c shop.yml shop\n~~~`,
    [0],
  );
const STACKS = [
  { replicas: 2, state: 'passed' },
  { replicas: 1, state: 'unconfirmed' },
];

it.each(STACKS)(
  'tests the claim that $replicas replicas survive a failure',
  { tags: ['slow'] },
  async ({ replicas, state }) => {
    // The student's page accepts any stack, so the verdict is the grader's alone.
    const parts = await doAssignment(
      surviving('service shop_web has all its replicas running', replicas),
      'Ann',
    );
    const exam = surviving('stack shop survives a killed container', 2);
    expect(await cellsOf(exam, parts)).toMatchObject([{ state }]);
  },
);
