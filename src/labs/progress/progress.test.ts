import { describe, expect, test } from 'vitest';
import type { NodeScreen } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { parseLab } from '../format/read-lab.ts';
import * as progress from './progress.ts';

const block = (fence: string, ...lines: string[]) =>
  ['', `~~~${fence}`, ...lines, '~~~', ''].join('\n');
const run = (command: string) => block('run node1', command);
const predict = (...lines: string[]) =>
  block('predict', 'What happens?', '- [ ] No', '- [x] Yes', ...lines);
const WRONG = 0;
const RIGHT = 1;
const PROMPT = '[node1] ~ # ';

/** A learner in a lab with one step. */
class Learner {
  readonly lab;
  readonly step;
  progress;
  private power: NodeScreen['power'] = 'on';

  constructor(text: string) {
    this.lab = parseLab('x', `## Step\n${text}`);
    this.step = this.lab.steps[0]!;
    this.progress = progress.startLab(this.lab);
    this.sees('');
  }

  answers(choice: number, part = 0): this {
    const attempt = { answer: [choice], isRight: choice === RIGHT };
    this.progress = progress.noteAnswer(this.step, this.progress, part, attempt);
    return this;
  }

  starts(lines: string, node = 'node1'): this {
    this.progress = progress.noteEntered(this.step, this.progress, { node, lines, at: 0 });
    return this.sees('\r\n');
  }

  runs(line: string, output: string): this {
    return this.starts(line).sees(`${output}\r\n\x1b[32m${PROMPT}\x1b[0m`);
  }

  sees(output: string, power = this.power): this {
    this.power = power;
    const printed = progress.notePrinted(this.progress, 'node1', output);
    this.progress = progress.evaluateStep(this.lab, printed, { node2: { power } as NodeScreen });
    return this;
  }

  state(part = 0, seconds = 0) {
    return progress.predictionState(this.step, this.progress, part, seconds * SECOND_US);
  }
}

describe('a prediction that expects output', () => {
  const text = `${predict('expect: node1 printed "Welcome"')}${run('curl "localhost"')}Then:${run('ls')}`;

  test('gets its verdict after the command, and keeps it when stored and reloaded', () => {
    const learner = new Learner(text);
    expect(learner.state()).toBe('open');
    expect(learner.answers(WRONG).state()).toBe('run');
    expect(learner.runs('echo Welcome', 'Welcome').state()).toBe('run');
    expect(learner.runs('curl  localhost', 'Welcome').state()).toBe('wrong');
    learner.progress = {
      ...(JSON.parse(JSON.stringify(learner.progress)) as progress.LabProgress),
      printed: {},
    };
    expect(learner.runs('curl localhost', 'Connection refused').state()).toBe('wrong');
    expect(learner.answers(RIGHT).state()).toBe('wrong');
  });

  test('gets no verdict from a command that went differently, until it is run again', () => {
    const learner = new Learner(text).answers(RIGHT);
    expect(learner.starts('curl localhost').state()).toBe('waiting');
    expect(learner.sees(`Connection refused\r\n${PROMPT}`).state()).toBe('off-track');
    expect(learner.sees('cur').state()).toBe('off-track');
    expect(learner.runs('curl localhost', 'Welcome').state()).toBe('right');
  });

  test('ignores the command on another node', () => {
    expect(new Learner(text).answers(RIGHT).starts('curl localhost', 'node2').state()).toBe('run');
  });

  test('waits for all the commands directly below it', () => {
    const learner = new Learner(
      predict('expect: node1 printed "Exited"') + run('stop') + run('ps'),
    );
    expect(learner.answers(RIGHT).runs('stop', 'web').state()).toBe('run');
    expect(learner.runs('ps', 'Exited').state()).toBe('right');
  });

  test('is not decided by the same command further up', () => {
    const learner = new Learner(run('ps') + predict('expect: node1 printed "web"') + run('ps'));
    expect(learner.runs('ps', 'web').answers(RIGHT, 1).state(1)).toBe('run');
    expect(learner.runs('ps', 'web').state(1)).toBe('right');
  });

  test.each([
    ['docker run \\\n  nginx', 'docker run \\'],
    ['docker run \\\n  nginx', 'docker run nginx'],
    ['join --token {worker-token} node1', 'join --token SWMTKN-1-abc-def node1'],
    ['cat /etc/motd', '/ # cat /etc/motd\ncat /etc/mt\x7fotd'],
  ])('recognizes %j entered as %j', (command, entered) => {
    const learner = new Learner(predict('expect: node1 printed "ok"') + run(command));
    expect(learner.answers(RIGHT).runs(entered, 'ok').state()).toBe('right');
  });
});

describe('a prediction that expects a state', () => {
  test('gives the cluster time to get there', () => {
    const learner = new Learner(predict('expect: node2 is switched off') + run('crash'));
    learner.answers(RIGHT).runs('crash', '');
    expect([learner.state(0, 30), learner.state(0, 90)]).toEqual(['waiting', 'off-track']);
    expect(learner.sees('', 'off').state(0, 90)).toBe('right');
  });

  test('is decided while its command is still running, unless the state was there before', () => {
    const started = (state: string) =>
      new Learner(predict(`expect: node2 is switched ${state}`) + run('watch'))
        .answers(RIGHT)
        .starts('watch');
    expect(started('off').sees('', 'off').state()).toBe('right');
    expect(started('on').state()).toBe('waiting');
    expect(started('on').sees(PROMPT).state()).toBe('right');
  });

  test('is decided by a fault that was injected with the mouse', () => {
    const text = predict('expect: node2 is switched off') + run('chaos crash node2');
    const learner = new Learner(text).answers(RIGHT).sees('');
    expect(learner.state()).toBe('run');
    expect(learner.sees('', 'off').state()).toBe('right');
  });

  test('needs no command if a task comes first', () => {
    const text = predict('expect: node2 is switched off') + block('task', 'Fix it.') + run('ls');
    const learner = new Learner(text).answers(WRONG);
    expect(learner.state()).toBe('later');
    expect(learner.sees('', 'off').state()).toBe('wrong');
  });
});

test.each([
  ['', 'a listing', 'right'],
  ['', 'Error: No such container: web', 'off-track'],
  ['', 'bash: dokcer: command not found', 'off-track'],
  [block('check', 'node1 printed "No such container"'), 'Error: No such container: web', 'right'],
])('without an expectation, the checks %j and the output %j give: %s', (checks, output, state) => {
  const learner = new Learner(predict() + run('look') + checks);
  expect(learner.answers(RIGHT).runs('look', output).state()).toBe(state);
});

test('an error that the question is about is no slip', () => {
  const learner = new Learner(predict('> A worker is not a swarm manager.') + run('look'));
  expect(learner.answers(RIGHT).runs('look', 'This node is not a swarm manager.').state()).toBe(
    'right',
  );
});

test('a prediction holds back everything after its commands until it has been tried', () => {
  const learner = new Learner(
    `${predict()}Try it.${run('a')}${run('b')}So.${predict()}${block('task', 'Do.')}`,
  );
  const shown = () => progress.shownParts(learner.step, learner.progress);
  expect(shown()).toBe(4);
  learner.answers(WRONG);
  expect(shown()).toBe(4);
  learner.starts('a');
  expect(shown()).toBe(6);
  learner.answers(WRONG, 5);
  expect(shown()).toBe(7);
});

test('a question stays open until it is answered correctly, and its first answer is kept', () => {
  const learner = new Learner(block('question', 'Well?', '- [ ] No', '- [x] Yes'));
  expect(progress.stepDone(learner.step, learner.answers(WRONG).progress)).toBe(false);
  expect(progress.stepDone(learner.step, learner.answers(RIGHT).progress)).toBe(true);
  expect(learner.progress).toMatchObject({
    given: { 0: [RIGHT] },
    first: { 0: { answer: [WRONG], isRight: false } },
  });
});

test('a command has finished when a prompt follows its long progress display', () => {
  const display = 'verify: Waiting 1 seconds\r'.repeat(50);
  expect(progress.hasFinished({ node: 'node1', at: 0, output: display })).toBe(false);
  expect(progress.hasFinished({ node: 'node1', at: 0, output: `${display}[node1] ~ # ` })).toBe(
    true,
  );
});
