/** Tests of a step's cards, with real commands on a simulated cluster. */
import { expect, test } from 'vitest';
import type { TracedEvent } from '../../api/index.ts';
import { ShellMarks } from '../../backend/server/shell-marks.ts';
import { commandFacts } from '../../model/index.ts';
import { cardsReached, followCards, nextCard, openCard, revealedParts } from './cards.ts';
import { parseLab } from '../format/read-lab.ts';
import { guide, NEW_GUIDE } from '../guide/index.ts';
import type { Lab } from '../lab/lab.ts';
import { answerPart, noteEntered, startLab } from './progress.ts';
import { learnerAt, moves, rehearsalOf } from '../testdata/learner.ts';

/** Types lines in a lab's first step, with every question answered. Returns where its cards stopped, or ''. */
async function heldCard(lab: Lab, lines: readonly string[]): Promise<string> {
  const learner = await learnerAt(lab, 1);
  await learner.follow(moves(lines));
  await learner.look(true);
  return learner.hold?.replace(/ at .*/, '') ?? '';
}

const block = (fence: string, text: string) => `\n~~~${fence}\n${text}\n~~~\n`;
const labOf = (text: string, format = 2) =>
  parseLab('x', `---\nformat: ${format}\nnodes: 1\n---\n## Step\n${text}`);
const run = (command: string, fence = 'run') => `${block(fence, command)}Result.`;
const WEB =
  run('docker run -d --name web nginx') + block('check', 'container web is running on node1');
const PAIR =
  block('run', 'touch notes') + run('ls') + block('check', 'node1 ran "ls" and printed "notes"');
const TWICE = run('ls') + run('touch a') + run('ls');

test.each([
  [run('ls'), ['ls'], ''],
  [run('ls'), ['echo ls'], 'card 1 is untried'],
  [run('pstree'), ['pst ree'], 'card 1 is untried'],
  [run('cat a'), ['cat a'], 'card 1 is failed'],
  [run('cat a'), ['cat a', 'touch a && cat  "a"'], ''],
  [run('cat a', 'run fails'), ['cat a'], ''],
  [run('cat a', 'run fails'), ['touch a', 'cat a'], 'card 1 is succeeded'],
  [run('docker logs web | tail'), ['docker logs web | tail'], 'card 1 is failed'],
  [run('docker logs web|tail'), ['docker logs web|tail'], 'card 1 is failed'],
  [run('cd /\nls'), ['cd /'], 'card 1 is untried'],
  [run('cd /\nls'), ['cd /', 'ls'], ''],
  [TWICE, ['ls', 'ls', 'touch a'], 'card 3 is untried'],
  [TWICE, ['ls', 'touch a', 'ls'], ''],
  [WEB, ['docker container run --name web --detach nginx'], ''],
  [WEB, ['docker run -d --name=web nginx:latest'], ''],
  [WEB, ['docker run -d --name web nginx:alpine'], ''],
  [WEB, ['docker run -d --rm --name web nginx'], ''],
  [PAIR, ['ls', 'touch notes'], 'card 1 is untried'],
  [PAIR, ['ls', 'touch notes', 'ls'], ''],
  [block('predict', 'Well?\n= yes') + run('cat a'), ['touch a && cat a'], ''],
  [WEB, ['docker run -d --name other nginx'], 'card 1 is untried'],
  [run('ls') + block('check', 'node1 printed "notes"'), ['ls'], 'card 1 is pending'],
])('case %#: the text after a command waits for its result', async (text, typed, held) => {
  expect(await heldCard(labOf(text), typed)).toBe(held);
});

test.each([
  ['', 0],
  [block('predict', 'Well?\n= yes'), 1],
])(
  'met goals show the rest of the step, up to an untested prediction: %j',
  { tags: ['slow'] },
  async (asked, hidden) => {
    const lab = labOf(WEB + asked + run('docker ps'));
    const learner = await learnerAt(lab, 1);
    expect(learner.shownParts).toBe(1);
    await learner.follow(moves(['docker run -d --name web nginx']));
    expect(learner.shownParts).toBe(learner.step.parts.length - hidden);
  },
);

test('in format 1, a failure that reaches the goals is intended', async () => {
  const text = run('cat a') + block('check', 'node1 printed "No such file"');
  expect(await heldCard(labOf(text, 1), ['cat a'])).toBe('');
});

test('a question holds the next card back, and a learner can read past a command', () => {
  const lab = labOf(`${block('question', 'Well?\n= yes')}So.${run('ls')}`);
  const step = lab.steps[0]!;
  const asked = followCards(lab, startLab(lab), []);
  const answered = followCards(lab, answerPart(asked, 0), []);
  const shown = [asked, answered, nextCard(answered)].map((each) => revealedParts(step, each));
  expect(shown).toEqual([1, 3, 4]);
  expect(followCards(lab, answered, [])).toBe(answered);
  const runs = { 2: { node: 'node1', at: 0, output: '' } };
  expect([asked, answered].map((each) => cardsReached(step, { ...each, runs }).open)).toEqual([
    0, 1,
  ]);
});

test.each([
  [0, 1],
  [1, 0],
])('on a real node, exit status %i leads to card %i', (status, open) => {
  const lab = labOf(run('cat "my notes" > copy'));
  const step = lab.steps[0]!;
  const events: TracedEvent[] = [];
  const marks = new ShellMarks('key', (_, pid, event) =>
    events.push({ at: 1, node: 'node1', pid, event }),
  );
  const lines = 'cat "my notes" > copy';
  marks.take(`\x1b]7717;key;run;;${lines}\x07\x1b]7717;key;end;${status}\x07`);
  const entered = noteEntered(step, startLab(lab), { node: 'node1', lines, at: 0 });
  const facts = commandFacts({ id: 1, events, changeCount: 0 });
  expect(openCard(step, followCards(lab, entered, [facts]))).toBe(open);
});

test.each([
  ['docker ps -a', 'docker container list --all', 0, true],
  ['docker ps -a', 'docker images', 0, false],
  ['curl localhost:80', 'wget 127.0.0.1', 4, true],
  ['curl localhost:80', 'curl localhost:81', 7, false],
])('on a real node, %s is compared with %s', async (command, typed, status, counts) => {
  const lab = labOf(run(command));
  const events: TracedEvent[] = [];
  const marks = new ShellMarks('key', (_, pid, event) =>
    events.push({ at: 1, node: 'node1', pid, event }),
  );
  marks.take(`\x1b]7717;key;run;;${typed}\x07\x1b]7717;key;end;${status}\x07`);
  const view = { screens: {}, printed: {}, commands: [{ id: 1, events, changeCount: 0 }] };
  const seen = { lab, rehearsal: await rehearsalOf(lab), progress: startLab(lab), view };
  const unread = { ...seen, now: 1, editedAt: -1, isTouched: true };
  const survey = { stamp: guide(NEW_GUIDE, unread).stamp, objects: {} };
  const { runs } = guide(NEW_GUIDE, { ...unread, survey }).progress;
  expect(runs !== undefined).toBe(counts);
});
