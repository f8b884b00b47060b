/** Tests of a step's cards, with real commands on a simulated cluster. */
import { expect, test } from 'vitest';
import type { TracedEvent } from '../api';
import { versionNamed } from '../api/versions';
import { ShellMarks } from '../backend/server/shell-marks';
import { inlineMachines } from '../bin/labs/inline-machines';
import { InlineCluster } from '../host/inline';
import { commandFacts } from '../model';
import { MAX_NODES_PLAYED } from '../testing/own-labs';
import { sample } from '../testing/sample';
import { cardsOf, cardsReached, followCards, nextCard, openCard, revealedParts } from './cards';
import { allLabs } from './every-lab';
import { parseLab } from './format/read-lab';
import type { Lab } from './lab';
import { answerPart, evaluateStep, goToStep, noteEntered, notePrinted, startLab } from './progress';
import { verifyLab, type LabCluster, type LabTerminal } from './verify';

/** Plays a lab's solution with every question answered. Returns where each step's cards stopped, if they did. */
async function heldCards(lab: Lab): Promise<string[]> {
  const { seed, managers, engine } = lab;
  const cluster = new InlineCluster({
    seed,
    nodes: Math.min(lab.nodes, MAX_NODES_PLAYED),
    hub: 'real',
    ...(managers && { managers }),
    ...(engine && { engineVersion: versionNamed(engine)! }),
  });
  let [progress, start] = [{ ...startLab(lab), step: -1 }, 0];
  const inline = inlineMachines(cluster);
  const terminals = new Map<LabTerminal, { node: string; read: number }>();
  const machines = Object.assign(inlineMachines(cluster), {
    openTerminal(node, cols, rows) {
      const terminal = inline.openTerminal(node, cols, rows);
      terminals.set(terminal, { node, read: 0 });
      return terminal;
    },
    type(terminal, keys) {
      const entered = { ...terminals.get(terminal)!, lines: keys, at: cluster.now };
      progress = noteEntered(lab.steps[progress.step]!, progress, entered);
      inline.type(terminal, keys);
    },
  } satisfies Partial<LabCluster>);
  const steps = verifyLab(lab, machines, ({ step, results }) => {
    for (const [{ text }, seen] of terminals) {
      progress = notePrinted(progress, seen.node, text.slice(seen.read));
      seen.read = text.length;
    }
    if (step !== progress.step) {
      progress = { ...goToStep(lab, step), answered: [...lab.steps[step]!.parts.keys()] };
      start = cluster.now;
    }
    const screens = Object.fromEntries(cluster.nodes.map((node) => [node, cluster.screen(node)]));
    const traces = cluster.commands().filter((trace) => commandFacts(trace).at >= start);
    progress = evaluateStep(lab, { ...progress, results }, screens, {}, cluster.requests(), traces);
    progress = followCards(lab, progress, traces.map(commandFacts));
  });
  const held = [];
  for await (const { title, failures } of steps) {
    const step = lab.steps[progress.step]!;
    // Verification stops at a failure, which would leave the later steps untested.
    if (step !== lab.steps.at(-1)) expect(failures, title).toEqual([]);
    const open = openCard(step, progress);
    if (open < cardsOf(step).length - 1)
      held.push(`${title}: card ${open + 1} is ${progress.cards?.hold}`);
  }
  return held;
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
  [run('pstree'), ['ps tree'], 'card 1 is untried'],
  [run('cat a'), ['cat a'], 'card 1 is failed'],
  [run('cat a'), ['cat a', 'touch a && cat  "a"'], ''],
  [run('cat a', 'run fails'), ['cat a'], ''],
  [run('cat a', 'run fails'), ['touch a', 'cat a'], 'card 1 is succeeded'],
  [run('docker logs web | tail'), ['docker logs web | tail'], 'card 1 is failed'],
  [run('cd /\nls'), ['cd /'], 'card 1 is untried'],
  [run('cd /\nls'), ['cd /', 'ls'], ''],
  [TWICE, ['ls', 'ls', 'touch a'], 'card 3 is untried'],
  [TWICE, ['ls', 'touch a', 'ls'], ''],
  [WEB, ['docker container run --name web --detach nginx'], ''],
  [WEB, ['docker run -d --name=web nginx:latest'], ''],
  [WEB, ['docker run -d --name web nginx:alpine'], 'card 1 is untried'],
  [WEB, ['docker run -d --rm --name web nginx'], 'card 1 is untried'],
  [PAIR, ['ls', 'touch notes'], 'card 1 is untried'],
  [PAIR, ['ls', 'touch notes', 'ls'], ''],
  [block('predict', 'Well?\n= yes') + run('cat a'), ['touch a && cat a'], ''],
  [WEB, ['docker run -d --name other nginx'], 'card 1 is untried'],
  [WEB, ['docker run --name web nginx >/dev/null 2>&1 &'], 'card 1 is untried'],
  [run('ls') + block('check', 'node1 printed "notes"'), ['ls'], 'card 1 is pending'],
])('case %#: the text after a command waits for its result', async (text, typed, held) => {
  const solution = block('solution', typed.map((line) => `node1$ ${line}`).join('\n'));
  expect((await heldCards(labOf(text + solution))).join()).toBe(held && `Step: ${held}`);
});

test('in format 1, a failure that reaches the goals is intended', async () => {
  const text = run('cat a') + block('check', 'node1 printed "No such file"');
  expect(await heldCards(labOf(text, 1))).toEqual([]);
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

const WITH_COMMANDS = allLabs().filter(({ steps }) =>
  steps.some(({ parts }) => parts.slice(0, -1).some(({ kind }) => kind === 'command')),
);

// If a command is meant to fail, write `run fails`.
test.each(sample(WITH_COMMANDS, 25))('the solution of $id opens every card', async (lab) =>
  expect(await heldCards(lab)).toEqual([]),
);
