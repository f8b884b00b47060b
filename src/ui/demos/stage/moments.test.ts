import { expect, test } from 'vitest';
import { solutionOf } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/built-in/every-lab.ts';
import { parseLab } from '../../../labs/texts.ts';
import { momentIn } from '../../state/run/moment.ts';
import { labMoments } from './lab-moments.ts';

test('the moments of a lab run its whole solution in order', () => {
  for (const lab of allLabs())
    expect(labMoments(lab, 0).flatMap(({ does }) => does)).toEqual(solutionOf(lab));
});

test('no lab runs the solution of a task before showing the task', () => {
  for (const lab of allLabs())
    for (const step of lab.steps.filter(({ parts }) => parts.some(({ kind }) => kind === 'task'))) {
      const moments = labMoments({ ...lab, steps: [step] }, 0);
      const at = moments.findIndex(({ lines }) => JSON.stringify(lines).includes('Your turn'));
      const where = `${lab.id}: ${step.title}`;
      expect(moments[at]?.lines, where).toHaveLength(1);
      expect(
        moments.slice(at + 1).flatMap(({ does }) => does),
        where,
      ).not.toEqual([]);
    }
});

const block = (kind: string, text: string) => `~~~${kind}\n${text}\n~~~\n`;
const CHOICES = 'Well?\n- [ ] yes\n- [x] no\n> Because.';
const momentsOf = (...parts: string[]) =>
  labMoments(parseLab('x', `---\nnodes: 1\nending: Done.\n---\n## One\n${parts.join('')}`), 0);
/** The caption of each moment, without its choices. */
const captionsOf = (...parts: string[]) =>
  momentsOf(...parts).map(({ lines }) =>
    lines.flatMap((line) => ('text' in line ? line.text.trim() : [])).join(' | '),
  );

test('a prediction is shown before the command that answers it', () => {
  const [asked, answered] = momentsOf(block('predict', CHOICES), block('run', 'curl localhost'));
  expect(asked).toMatchObject({
    does: [{ kind: 'step' }],
    lines: [{}, { choices: ['yes', 'no'], right: [] }],
  });
  expect(answered!.lines.slice(1)).toEqual([
    { kind: 'choices', choices: ['yes', 'no'], right: [1] },
    { kind: 'typed', node: 'node1', text: 'curl localhost' },
  ]);
});

test('a command is shown on one line with its paragraph, however the solution wraps it', () => {
  const parts = ['Start.\n', block('run', 'docker run \\\n  nginx'), 'It runs.\n'];
  const captions = ['Start. | docker run nginx', 'It runs.', 'Done.'];
  expect(captionsOf(...parts)).toEqual(captions);
  expect(captionsOf(...parts, block('solution', 'node1$ docker run nginx'))).toEqual(captions);
});

test('a task and its prediction come before the solution, and the answer after it', () => {
  const parts = [block('picture', 'a -> b'), block('task', 'Fix it.'), block('predict', CHOICES)];
  expect(captionsOf(...parts, 'Fixed.\n', block('solution', 'node1$ ls\nnode1$ pwd'))).toEqual([
    '**Your turn:** Fix it.',
    'Well?',
    'Solution | ls',
    'Solution | pwd',
    'Because.',
    'Fixed.',
    'Done.',
  ]);
});

test('a quiz shows each question, then its answer, and a recap follows in parts that fit', () => {
  const parts = [block('question', CHOICES), block('recap', '- a\n- b\n- c\n- d\n- e')];
  expect(captionsOf(...parts)).toEqual(['Well?', 'Because.', '- a\n- b\n- c\n- d', '- e', 'Done.']);
  expect(momentsOf(...parts).at(-2)!.heading).toBe('Recap');
});

test('a puzzle is shown before the text that follows its win', () => {
  const captions = (intro: string) => {
    const step = `## One\n${intro}${block('question', 'puzzle: double-vote')}Won.\n`;
    const moments = labMoments(parseLab('x', `---\nformat: 2\nnodes: 1\n---\n${step}`), 0);
    return moments
      .slice(0, 2)
      .map(({ lines }) => lines.map((line) => 'text' in line && line.text.trim()));
  };
  expect(captions('')).toEqual([[], ['Won.']]);
  expect(captions('Try.\n')).toEqual([['Try.'], ['Won.']]);
});

test('a link with an invalid moment opens just the run', () => {
  const moment = { from: 1, to: 2, view: 'raft', terminal: '', caption: 'Look' };
  expect(momentIn(moment)).toEqual(moment);
  for (const wrong of [{ from: -1 }, { to: 0 }, { to: 1e15 }, { caption: {} }, { from: '1' }])
    expect(momentIn({ ...moment, ...wrong })).toBeUndefined();
  expect(momentIn(null)).toBeUndefined();
});
