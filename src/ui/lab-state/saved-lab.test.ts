import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { EDITION, mistakesIn, NOT_YET, outlineOf } from '../../labs/index.ts';
import { linkedStep, REPLACED_STEPS, stepToResume } from '../../labs/progress/released-steps.ts';
import { parseLab } from '../../labs/texts.ts';
import { ownLab } from '../../testing/own-labs.ts';
import { fc } from '../../testing/properties.ts';
import { readRun } from '../state/run/read-run.ts';
import type { SharedRun } from '../state/run/run-link.ts';
import { filesIn, labToShare, readSavedLab } from './saved-lab.ts';

const block = (kind: string, text: string) => `\`\`\`${kind}\n${text}\n\`\`\`\n`;
const CHECK = block('check', 'node1 printed "x"');
const QUESTION = block('question', 'Which?\n- [x] a\n- [ ] b');
const SETUP = block('setup', 'true');
/** Three old steps became five: the first and the second were split. */
const TEXT = `---\nnodes: 1\nrenumbered: 1, 3, 5\n---\n${SETUP}${[1, 2, 3, 4, 5]
  .map((n) => `## Step ${n}\n${n === 3 ? SETUP : ''}${QUESTION}${CHECK}`)
  .join('')}`;
const LAB = parseLab('lab', TEXT);
const PASSED = { done: true, begun: true };

const progressAt = (step: number, finished = false) => ({
  step,
  results: [PASSED],
  printed: { node1: 'x' },
  answered: [0],
  given: { 0: [1] },
  finished,
  first: { 0: { answer: [0], isRight: false } },
  outcomes: { 0: 'known' },
  runs: {},
  cards: { open: 0 },
});
const start = { at: 5, input: 2, due: [] };
const WORK = {
  isStarted: true,
  isTouched: true,
  isHinted: true,
  isDetached: false,
  progress: progressAt(1),
  reached: 2,
  done: [0],
  visited: { 0: progressAt(0), 2: progressAt(2) },
  assisted: [1],
  prepared: [-1, 0, 1, 2],
  due: [{ at: 9, line: 'crash node1' }],
  starts: { 1: start },
};
const SAVED = { ...WORK, edition: EDITION, id: 'lab' };

test('current work is read as it was saved, and is not renumbered', () => {
  expect(readSavedLab(SAVED, LAB, false)).toEqual(WORK);
});

test('a link has everything but the terminal output, and nothing for free play', () => {
  const shared: unknown = JSON.parse(JSON.stringify(labToShare(SAVED)));
  expect(JSON.stringify(shared)).not.toContain('printed');
  expect(readSavedLab(shared, LAB, false).progress).toEqual({ ...WORK.progress, printed: {} });
  expect(labToShare({ ...SAVED, isStarted: false })).toBeNull();
  expect(labToShare({ ...SAVED, id: 'https://a.test/lab.md', files: [] })).toMatchObject({
    id: '',
  });
  expect(labToShare(undefined)).toBeUndefined();
});

test('an earlier step stays solved, or unsolved, when its goals have been edited', () => {
  const read = (step: number, results: unknown[]) => {
    const visited = { [step]: { ...progressAt(step), results } };
    return readSavedLab({ ...SAVED, visited }, LAB, false).visited[step]!.results;
  };
  expect(read(0, [PASSED, PASSED])).toEqual([PASSED]);
  expect(read(0, [PASSED, NOT_YET])).toEqual([NOT_YET]);
  expect(read(SAVED.reached, [PASSED, PASSED])).toEqual([NOT_YET]);
});

test('results and answers that do not fit their step are dropped', () => {
  const read = (change: object) =>
    readSavedLab({ ...SAVED, progress: { ...progressAt(1), ...change } }, LAB, false).progress;
  expect(read({ results: [PASSED, PASSED] })).toMatchObject({ results: [NOT_YET], answered: [0] });
  for (const given of [{ 0: [2] }, { 0: 'a' }]) expect(read({ given }).answered).toEqual([]);
  expect(read({ answered: [0, 7] }).answered).toEqual([0]);
});

describe('work in a lab that was edited since', () => {
  const read = (text: string, change = {}) =>
    readSavedLab({ ...SAVED, outline: outlineOf(LAB), ...change }, parseLab('lab', text), true);

  test('follows its steps and questions when others are inserted', () => {
    const text = TEXT.replace('## Step 2\n', `## New\n${SETUP}Text.\n## Step 2\nText.\n`);
    expect(read(text)).toMatchObject({
      progress: { step: 2, results: [PASSED], answered: [1], given: { 1: [1] } },
      visited: { 0: progressAt(0), 3: progressAt(3) },
      reached: 3,
      done: [0],
      assisted: [2],
      prepared: [-1, 0, 2, 3, 1],
      starts: { 2: start },
    });
    expect(read(text, { progress: progressAt(5, true) }).progress.finished).toBe(true);
  });

  test('stays in a step whose title was reworded', () => {
    expect(read(TEXT.replace('Step 2', 'Second'))).toEqual(WORK);
  });

  test('continues after a step that was removed', () => {
    expect(read(TEXT.replace(`## Step 2\n${QUESTION}${CHECK}`, ''))).toMatchObject({
      progress: { step: 1, results: [NOT_YET], answered: [] },
      assisted: [],
    });
  });

  test('starts over in the step that replaced its own, and runs no earlier setup', () => {
    REPLACED_STEPS.set('rewritten', { 'step-2': 'step-4' });
    onTestFinished(() => void REPLACED_STEPS.delete('rewritten'));
    const lab = parseLab('rewritten', TEXT.replace('Step 2', 'Another topic'));
    const saved = { ...SAVED, outline: outlineOf(LAB), reached: 1, prepared: [-1, 0, 1] };
    expect(readSavedLab(saved, lab, false)).toMatchObject({
      progress: { step: 3, results: [NOT_YET], answered: [] },
      prepared: [-1, 0, 1, 2],
    });
    expect(linkedStep(lab, 'Step 2')).toBe(3);
    expect(stepToResume(lab, { step: 1, stepId: 'step-2' })).toBe(3);
  });

  test('uses the released steps if it has no outline', () => {
    const lab = ownLab('01-swarm');
    const edited = { ...lab, steps: [LAB.steps[0]!, ...lab.steps] };
    const { step } = readSavedLab(SAVED, edited, false).progress;
    expect(edited.steps[step]!.id).toBe('add-two-workers');
  });
});

test('the golden lab with cards opens at its saved card', () => {
  const golden = (name: string) => readFileSync(`e2e/golden/samples/${name}`, 'utf8');
  const lab = parseLab('', golden('cards-lab.md'));
  expect(readSavedLab(JSON.parse(golden('lab-state.json')), lab, true)).toMatchObject({
    progress: { step: 0, cards: { open: 1 } },
    done: [],
  });
  const [command, asked] = lab.steps[0]!.parts;
  expect(command).toMatchObject({ command: { fails: true } });
  expect(asked?.kind === 'question' && mistakesIn(asked.question, 'Status 0')).toMatchObject([
    { why: 'Status 0 means success.' },
  ]);
});

test('a run that was saved during a setup says so', () => {
  const { preparation } = readSavedLab({ ...SAVED, isSetupIncomplete: true }, LAB, false);
  expect(preparation?.message).toContain('didn’t finish');
});

test('any value opens at a step of the lab', async () => {
  const junk = fc.oneof(fc.integer({ min: -2, max: 9 }), fc.jsonValue({ maxDepth: 2 }));
  const like = (model: object, value: fc.Arbitrary<unknown>) =>
    fc.dictionary(fc.constantFrom(...Object.keys(model)), value);
  const progress = like(WORK.progress, junk);
  const saved = like(SAVED, fc.oneof(junk, progress, like({ 0: 0, 9: 0 }, progress)));
  await fc.assert(
    fc.property(fc.oneof(junk, saved), (value) => {
      const { progress: shown, visited, reached } = readSavedLab(value, LAB, false);
      expect(reached).toBeLessThanOrEqual(LAB.steps.length);
      for (const { step, results, finished } of [shown, ...Object.values(visited)]) {
        expect(step).toBeLessThanOrEqual(reached);
        expect(results).toHaveLength(LAB.steps[step]?.checks.length ?? 0);
        expect(finished).toBe(step === LAB.steps.length);
      }
    }),
  );
});

test('the text of an external lab is validated', () => {
  expect(filesIn({ files: [['lab.md', 'text']] })?.get('lab.md')).toBe('text');
  expect(filesIn({})).toBeUndefined();
  expect(() => filesIn({ files: [['lab.md', 5]] })).toThrow('damaged');
});

describe('links as Share writes them', () => {
  const labIn = (name: string) => {
    const link = readFileSync(new URL(`../state/run/testdata/${name}`, import.meta.url), 'utf8');
    return (readRun(link) as SharedRun).lab;
  };

  test('in a built-in lab', () => {
    const lab = ownLab('01-first-container');
    const work = readSavedLab(labIn('built-in-lab.txt'), lab, false);
    const step = lab.steps.findIndex(({ id }) => id === 'list-your-containers');
    expect(work).toMatchObject({ progress: { step }, done: [], assisted: [0] });
    expect(work.starts[step]).toEqual({ at: 6668392, input: 3, due: [] });
  });

  test('in an external lab', () => {
    const saved = labIn('external-lab.txt');
    const lab = parseLab('', filesIn(saved)!.get('lab.md')!);
    expect(lab.title).toBe('Notes');
    expect(readSavedLab(saved, lab, true)).toMatchObject({
      progress: { step: 1, results: [PASSED], answered: [0], given: { 0: [1] } },
      visited: { 0: { results: [PASSED] } },
      assisted: [0],
      prepared: [-1, 0, 1],
    });
  });
});

describe('work from the first edition', () => {
  const read = (old: object, isExternal = false) =>
    readSavedLab({ id: 'lab', ...old }, LAB, isExternal);

  test('opens at the new step, without the old results and answers', () => {
    expect(read({ progress: progressAt(1), done: [0], prepared: [] })).toMatchObject({
      progress: { step: 2, results: [NOT_YET], answered: [] },
      reached: 2,
      done: [0, 1],
    });
    expect(read({ progress: progressAt(2), done: [1] }).done).toEqual([2, 3]);
  });

  test('runs only the setups that are new', () => {
    expect(read({ progress: progressAt(1), prepared: [-1, 1] }).prepared).toEqual([-1, 0, 1, 2]);
    expect(read({ progress: progressAt(1), prepared: [] }).prepared).toEqual([-1, 0, 1]);
  });

  test('stays finished', () => {
    const { progress, done } = read({ progress: progressAt(3, true) });
    expect(progress).toMatchObject({ step: 5, finished: true });
    expect(done).toHaveLength(5);
  });

  test('moves to the sequel before it is renumbered', () => {
    const old = { id: '02-images', progress: progressAt(5), done: [0, 1, 2, 3, 4] };
    expect(read(old)).toMatchObject({ progress: { step: 2 }, done: [0, 1] });
  });

  test('is not renumbered in an external lab, or after an export', () => {
    expect(read({ progress: progressAt(1) }, true).progress).toEqual(progressAt(1));
    const exported = labToShare({ id: 'lab', progress: progressAt(1) });
    const imported = readSavedLab(exported, LAB, false);
    expect(imported.progress.step).toBe(2);
    expect(readSavedLab({ ...imported, edition: EDITION }, LAB, false).progress.step).toBe(2);
  });
});
