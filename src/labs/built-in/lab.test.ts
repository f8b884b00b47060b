import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { goalOf, reasonText } from '../translation/check-words.ts';
import { ALL_CONDITIONS } from '../../sim/conditions/index.ts';
import { brokenRules, isQuiz } from '../../testing/lab-rules.ts';
import { LAB_CATALOG } from './catalog.ts';
import { LAB_INDEX } from './catalog-index.ts';
import { allLabs } from './every-lab.ts';
import { evaluateStep, isThrough, startLab } from '../progress/progress.ts';
import { inSequel, SEQUELS } from '../progress/sequels.ts';
import { LabError, parseCheck, parseLab } from '../texts.ts';
import { RELEASED_STEPS } from '../progress/released-steps.ts';

test('every built-in lab follows the rules', () => {
  const labs = allLabs();
  const broken = labs.flatMap((lab) => brokenRules(lab, labs).map((rule) => `${lab.id}: ${rule}`));
  expect(broken).toEqual([]);
});

test('the beginner path lists each lab after those that it requires, and internals last', () => {
  const path = LAB_INDEX.filter((lab) => lab.path === 'containers');
  const ids = path.map(({ id }) => id);
  for (const [i, { id, requires }] of path.entries())
    expect(ids.slice(0, i), id).toEqual(expect.arrayContaining([...requires]));
  expect(ids.slice(-5, -2)).toEqual(['01-process', '03-copy-on-write', '07-by-hand']);
});

test.each(['containers', 'swarm', 'inside'])(
  'the %s path ends with a project and a quiz',
  (path) => {
    const [project, quiz] = allLabs()
      .filter((lab) => lab.path === path)
      .slice(-2);
    const kinds = project!.steps.flatMap(({ parts }) => parts.map(({ kind }) => kind));
    expect(kinds).toContain('task');
    expect(kinds).not.toContain('command');
    expect(isQuiz(quiz!)).toBe(true);
  },
);

test("a sequel has the same nodes as its lab, and the steps saved under that lab's name", () => {
  const labs = new Map(allLabs().map((lab) => [lab.id, lab]));
  for (const [id, sequel] of SEQUELS) {
    const { nodes, seed, engine, steps, renumbered = steps } = labs.get(id)!;
    if (sequel.after) expect(renumbered).toHaveLength(sequel.after);
    expect({ engine: undefined, ...labs.get(sequel.id) }).toMatchObject({ nodes, seed, engine });
  }
  expect(inSequel('01-swarm', 4, false)).toBeUndefined();
  expect(inSequel('01-swarm', 5, true)).toBeUndefined();
  expect(inSequel('01-swarm', 5, false)).toEqual({ id: '01-swarm-at-work', step: 0 });
  expect(inSequel('01-swarm', 11, true)).toEqual({ id: '01-swarm-at-work', step: 6 });
});

test("the page knows a lab's settings before loading its text", () => {
  const known = allLabs().map(
    ({ id, nodes, managers, seed, engine, path, variation, renumbered }) => ({
      id,
      nodes,
      managers,
      seed,
      engine,
      path,
      renumbered,
      variations: variation?.count,
      stepCount: renumbered && RELEASED_STEPS.get(id)!.length,
    }),
  );
  expect(LAB_CATALOG.map((entry) => ({ engine: undefined, path: undefined, ...entry }))).toEqual(
    known,
  );
});

test('an invalid lab reports where the error is', () => {
  const head = '---\ntitle: x\nminutes: 1\nnodes: 2\nseed: 1\n---\n';
  expect(() => parseLab('x', 'no fields')).toThrow(LabError);
  expect(() => parseLab('x', `${head}## One\n\`\`\`check\nthe moon is full\n\`\`\`\n`)).toThrow(
    'x:9: unknown check: the moon is full',
  );
  expect(() => parseLab('x', `${head}## One\n\`\`\`run\nls\n\`\`\`\n`)).toThrow(
    'needs a node name',
  );
});

test('checks inspect the cluster and the terminal output', () => {
  const check = parseCheck('node1 printed the names of 2 nodes')!;
  const screen = { cluster: undefined } as never;
  const view = {
    screens: { node1: screen, node2: screen },
    printed: { node1: 'node1\r\nx node2' },
  };
  expect(check.evaluate(view)).toEqual({
    done: false,
    reason: { kind: 'too-few', have: 1, want: 2 },
    begun: true,
  });
  const both = { ...view, printed: { node1: 'node1\r\nnode2\r\n' } };
  expect(check.evaluate(both).done).toBe(true);
});

test('a check explains why it does not pass', () => {
  const containers = [
    { Names: ['/calm'], State: 'exited', Status: 'Exited (0)' },
    { Names: ['/Web'], State: 'running', Status: 'Up' },
  ];
  const view = {
    screens: { node1: { containers }, node2: { containers: [] } } as never,
    printed: {},
  };
  const told = (sentence: string) => reasonText(parseCheck(sentence)!.evaluate(view));
  expect(told('node1 has no containers')).toBe('still calm, Web');
  expect(told('container calm is running on node1')).toBe('it has exited');
  expect(told('container calm is exited on node1')).toBe('');
  expect(told('container web is running on node1')).toBe('no container is named web');
  expect(told('container Web is running on node2')).toBe('Web is on node1');
  expect(told('container Web publishes port 80 on node2')).toBe('Web is on node1');
  expect(told('node2 container Web running')).toBe('Web is on node1');
  expect(told('container Web is healthy on node1')).toBe('it has no health check');
  expect(told('node2 is a manager')).toBe("node2 isn't in the swarm");
});

test.each([
  ['service web 2/3', 'Service web has 2/3 replicas running'],
  ['tasks web Failed 1', 'A task of web has the state Failed'],
  ['update api paused', 'The update of api has the state paused'],
  ['node node3 Down', 'node3 has the status Down'],
  ['manager node2 Leader', 'node2 has the manager status Leader'],
  ['lost', 'The swarm has no leader'],
  ['node2 container db healthy', 'Container db on node2 is healthy'],
  ['containers 1', 'node1 runs 1 container'],
  ['volume v is gone from node2', 'Volume v is gone from node2'],
])('the goal of "%s" is a sentence', (check, goal) => {
  expect(goalOf(parseCheck(check)!)).toBe(goal);
});

test('a step keeps the ID in its heading, from format 2 on', () => {
  const steps = "## A container's ports\nText.\n## New title {#old-title}\nText.\n";
  const read = (text: string) => parseLab('x', text).steps.map(({ id, title }) => [id, title]);
  expect(read(`---\nformat: 2\n---\n${steps}`)).toEqual([
    ['a-containers-ports', "A container's ports"],
    ['old-title', 'New title'],
  ]);
  expect(read(steps)[1]![1]).toBe('New title {#old-title}');
  expect(() => read(`---\nformat: 2\n---\n${steps}## Old title\nText.`)).toThrow(
    'the ID old-title',
  );
});

const CHECKED_STEP = '## Step\n```check\ncontainer web is running on node1\n```\n';

test('a container that ran only briefly does not pass a check, but one seen twice stays passed', () => {
  const lab = parseLab('x', CHECKED_STEP);
  const isDoneAfter = (...states: string[]) =>
    states.reduce((progress, State) => {
      const containers = [{ Names: ['/web'], State, Status: '' }];
      return evaluateStep(lab, progress, { node1: { containers } as never });
    }, startLab(lab)).results[0]!.done;
  expect(isDoneAfter('running')).toBe(true);
  expect(isDoneAfter('running', 'exited')).toBe(false);
  expect(isDoneAfter('running', 'running', 'exited')).toBe(true);
});

test('an unrecognized check suggests one about the same kind of object', () => {
  expect(() =>
    parseLab('x', '---\nmachines: 1\n---\n## One\n```check\ncontainer db runs\n```\n'),
  ).toThrow('A similar valid check: container web is running on node1');
});

test('the manual documents every kind of sentence', () => {
  const manual = readFileSync('docs/reference/check-sentences.md', 'utf8');
  const examples = ALL_CONDITIONS.map(([example]) => example);
  expect(examples.filter((example) => !manual.includes(`\`${example}\``))).toEqual([]);
  for (const [example, pattern] of ALL_CONDITIONS) expect(example).toMatch(pattern);
});

test('a lab is completed by its last checks or by half of its steps, not by skipping', () => {
  const lab = parseLab('x', CHECKED_STEP.repeat(5));
  const ways = [[], [0, 1], [0, 1, 2], [4]];
  expect(ways.map((done) => isThrough(lab, done))).toEqual([false, false, true, true]);
});
