import { expect, test } from 'vitest';
import { goalOf } from '../translation/check-words.ts';
import { fileOf } from '../lab/lab.ts';
import { isRightAnswer, areRightChoices } from '../lab/answers.ts';
import { parseLab, readLab } from './read-lab.ts';

const FENCE = '```';
const block = (kind: string, ...lines: string[]) => [FENCE + kind, ...lines, FENCE, ''].join('\n');
const problemsOf = (text: string, beside?: ReadonlyMap<string, string>) =>
  readLab('x', text, beside).problems.map(({ line, text: told }) => `${line}: ${told}`);

const LAB = [
  '---\ntitle: "One: a lab"\nmachines: 1\nview: layers\n---\n',
  'What it is about.\n',
  block('setup', 'docker pull alpine'),
  block('chaos', 'at 2m: registry down', 'slow-disk node1 50ms'),
  '## Look\n',
  'Some prose with code:\n',
  block('yaml', '## no heading', 'a: b'),
  block('predict', 'What comes?', '- [x] a list', '- [ ] nothing', '> You will see.'),
  block('run', 'docker ps'),
  block('type node1', 'docker info'),
  block('question', 'How many?', '= 3', '= Three', '= node1$ docker ps -q | wc -l'),
  block('check', 'node1 printed "CONTAINER"'),
  block('check node1 The page of `web` answers', 'curl -sf localhost'),
  block('hint', 'one'),
  block('hint', 'two'),
  block('solution', 'node1$ docker ps', 'node1> exit', 'node1^ ^C q', 'chaos heal', 'wait 3'),
  '## Do it yourself\n',
  block('file a.txt', 'A'),
  block('check', 'node1 runs no containers'),
].join('\n');

test('a lab in one file', () => {
  expect(problemsOf(LAB)).toEqual([]);
  const lab = parseLab('x', LAB);
  expect(lab).toMatchObject({ title: 'One: a lab', nodes: 1, seed: 1, view: 'layers' });
  expect(lab.intro).toBe('What it is about.');
  expect(lab.setup).toEqual([
    { kind: 'script', node: 'node1', text: 'docker pull alpine' },
    { kind: 'chaos', after: 120, line: 'registry down' },
    { kind: 'chaos', after: 0, line: 'slow-disk node1 50ms' },
  ]);
  const [look, own] = lab.steps;
  expect(look!.parts.map(({ kind }) => kind)).toEqual(
    'prose prediction command command question'.split(' '),
  );
  expect(look!.parts[0]).toMatchObject({ markdown: expect.stringContaining('## no heading') });
  expect(look!.checks.map(({ sentence }) => sentence)).toEqual([
    'node1 printed "CONTAINER"',
    'The page of web answers',
  ]);
  expect(look!.hints).toEqual(['one', 'two']);
  expect(look!.solution).toEqual([
    { kind: 'command', command: { node: 'node1', text: 'docker ps' } },
    { kind: 'command', command: { node: 'node1', text: 'exit' }, typed: 'program' },
    { kind: 'keys', node: 'node1', keys: ['\u0003', 'q'] },
    { kind: 'chaos', line: 'heal' },
    { kind: 'pause', seconds: 3 },
  ]);
  // A step without an explicit solution uses the actions shown in its text as the solution.
  expect(own!.solution).toEqual([{ kind: 'write', path: '/root/a.txt', step: 'Do it yourself' }]);
});

test('answer comparison tolerates how people type', () => {
  const parts = parseLab('x', LAB).steps[0]!.parts;
  const [prediction, question] = parts.flatMap((part) => ('question' in part ? part.question : []));
  expect([' THREE. ', '3', '4', ''].map((typed) => isRightAnswer(question!, typed))).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect(isRightAnswer(question!, '4', '4\n')).toBe(true);
  expect(areRightChoices(prediction!, new Set([0]))).toBe(true);
  expect(areRightChoices(prediction!, new Set([0, 1]))).toBe(false);
});

test('accepts files saved by other systems and word processors', () => {
  const plain = parseLab('x', LAB);
  const windows = `\ufeff${LAB.replaceAll('\n', '\r\n')}`;
  expect(JSON.stringify(parseLab('x', windows))).toBe(JSON.stringify(plain));
  const letters =
    '---\nTitle: “A lab”\nMachines: 2\n---\n## One\n```Check\n- Node1 is The Leader.\n```';
  const { title, nodes, steps } = parseLab('x', letters);
  expect([title, nodes, steps[0]!.checks[0]!.sentence]).toEqual([
    'A lab',
    2,
    'node1 is the leader',
  ]);
  expect(problemsOf('## One\n```run node1\necho “hi” –n\n```')).toEqual([
    '3: the shell does not recognize curly quotes: use " or \'',
    '3: an en dash or em dash does not start an option: use - or --',
  ]);
  expect(problemsOf('#\0#\0 \0O\0')[0]).toContain('save it as UTF-8');
  expect(problemsOf('## One\ncaf\ufffd')).toEqual([
    '2: this line contains invalid UTF-8: save the file as UTF-8',
  ]);
});

test.each([
  ['## One\n```run node1\nls', '2: this block is not closed: add a ``` line below it'],
  ['## One\n```chekc\nls\n```', '2: unknown block type "chekc"; did you mean "check"?'],
  ['---\nmachnes: 2\n---\n## One', '2: unknown setting "machnes"; did you mean "machines"?'],
  ['---\nnodes: many\n---\n## One', '2: nodes must be a whole number from 1 to 5000'],
  [
    '---\nnodes: 300\n---\n## One\n```check\nvolume data exists on node1\n```',
    '4: a lab with more than 200 nodes',
  ],
  [
    '---\nnodes: 60\n---\n## One\n```check\n3 managers have committed the label a=b\n```',
    '6: this check is not available',
  ],
  ['---\nengine: new\n---\n## One', '2: engine must be a Docker version, such as 28 or 29'],
  ['---\nengine: 29, 28\n---\n## One', '2: a list of engines needs "format: 2"'],
  [
    '---\nformat: 2\nengine: 29,\n---\n## One',
    '3: engine must be a Docker version, such as 28 or 29',
  ],
  ['---\ntitle: x\n## One', '1: the front matter is not closed: add a --- line after the settings'],
  ['---\nstart: a.run\n---\n## One', "2: the saved run a.run is missing from the lab's folder"],
  ['## One\n```question\nWhy?\n- [ ] a\n```', '2: this question has no correct answer'],
  [
    '```run node1\nls\n```\n## One',
    '1: only setup, file and chaos blocks can come before the first step',
  ],
  ['## One\n```solution\nnode1$ ls\nls\n```', '4: not understood: ls'],
  ['## One\n```solution\nwrite b\n```', '3: this step has no file block for /root/b'],
  [
    '## One\n```check\nservice web runs 3 tasks\n```',
    '3: unknown check: service web runs 3 tasks. A similar valid check: service web has 5 running tasks',
  ],
  [
    '## One\n```check\nservice shop_web has 3 running replicas\n```',
    '3: unknown check: service shop_web has 3 running replicas. A similar valid check: service web has 5 running tasks',
  ],
])('%j is reported in plain language', (text, told) => {
  expect(problemsOf(text)[0]).toContain(told);
});

test('a solution in a separate file', () => {
  const text = '## One\n## Two\n';
  const solution = (source: string) => new Map([['solution.txt', source]]);
  expect(problemsOf(text, solution('# One\nnode1$ ls\n# Two\nnode2$ ls\n'))).toEqual([]);
  expect(problemsOf(text, solution('node1$ ls\n# Three\n'))).toEqual([
    '1: this line belongs to no step: add a "# Step title" line above it',
    '2: the lab has no step "Three"',
  ]);
});

test('extra shells are named after a colon, and a file with several versions is written once per version', () => {
  const file = '```file a';
  const fence = '```';
  const text = `## A\n${file}\n1\n${fence}\n\`\`\`run node1:2\nls\n${fence}\n${file}\n2\n${fence}\n`;
  const [step] = parseLab('x', `---\nmachines: 1\n---\n${text}`).steps;
  expect(
    step!.solution.map((line) => (line.kind === 'write' ? fileOf(step, line)?.text : line)),
  ).toEqual(['1\n', { kind: 'command', command: { node: 'node1', slot: 1, text: 'ls' } }, '2\n']);
});

test('a step directs the screen, sets a task and sums up the lab', () => {
  const text = [
    '---\nnodes: 2\nkeywords: bind mount, C#\nviews: overview, Swarm, Kubernetes and Mesos\ncontrols: none\n---',
    '## One',
    block(
      'show',
      'View: raft',
      'split: terminal',
      'inside: node2',
      'highlight: node:node1, image:nginx',
    ),
    block('task', 'Start `web`.'),
    block('check', '[nginx answered] node1 printed "[notice]"', 'node1 printed "up"'),
    block(
      'predict',
      'Well?',
      '- [ ] yes',
      '  - It is closed.',
      '- [x] no',
      'expect: no manager leads',
    ),
    block('question', 'Why?', '- [x] Because', 'see: 04-volumes # Mount a volume'),
    block('recap', '- `docker ps`'),
  ].join('\n');
  expect(problemsOf(text)).toEqual([]);
  const { steps, ...lab } = parseLab('x', text);
  expect(lab).toMatchObject({
    keywords: ['bind mount', 'C#'],
    views: ['Overview', 'Swarm, Kubernetes and Mesos'],
    controls: [],
    recap: '- `docker ps`',
  });
  const { show, parts, checks } = steps[0]!;
  const highlight = ['node:node1', 'image:nginx:latest'];
  expect(show).toEqual({ line: 8, view: 'Raft', split: 'terminal', inside: 'node2', highlight });
  expect(checks.map(goalOf)).toEqual(['nginx answered', 'The terminal on node1 shows "up"']);
  expect(parts).toMatchObject([
    { kind: 'task', markdown: 'Start `web`.' },
    {
      question: {
        choices: [{ why: 'It is closed.' }, {}],
        expect: { sentence: 'no manager leads' },
      },
    },
    { question: { ask: 'Why?', see: { lab: '04-volumes', step: 'Mount a volume' } } },
  ]);
});

test('a show block can open a file, and name the command that deploys it', () => {
  const text = (...lines: string[]) => `---\nformat: 2\n---\n## One\n${block('show', ...lines)}`;
  const good = text('edit: app/store.py at def write(', 'deploy: ./deploy', 'speed: 5');
  expect(parseLab('lab', good).steps[0]?.show).toMatchObject({
    edit: { node: 'node1', path: '/root/app/store.py', at: 'def write(' },
    deploy: './deploy',
    speed: 5,
  });
  expect(problemsOf(text('deploy: make', 'speed: 0', 'chart: a b'))).toEqual([
    '5: deploy needs the file that it deploys, for example: edit: store.py',
    '7: speed needs a whole number from 2 to 10, for example: speed: 5',
    '8: chart needs the name of a service, for example: chart: web',
  ]);
});

test('mistakes in a show block are reported by line', () => {
  const show = block('show', 'view: Rafts', 'highlight: web, contaner:web', 'splt: even');
  expect(
    problemsOf(`---\nformat: 2\n---\n## One\n${show}${block('shwo')}${block('bash', 'ls')}`),
  ).toEqual([
    '6: unknown view "Rafts"; did you mean "Raft"?',
    '7: write "web" as KIND:NAME, for example: container:web',
    '7: unknown kind of object "contaner"; did you mean "container"?',
    '8: unknown setting "splt"; did you mean "split"?',
    '10: a "shwo" block is only displayed; did you mean "show"?',
  ]);
});
