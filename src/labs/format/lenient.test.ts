/** Format 1 labs that are older than some of the rules, and the letter case of `vary` blocks and placeholders. */
import { expect, test } from 'vitest';
import { RandomStream } from '../../lib/base/index.ts';
import { readDemo } from '../demos/read-demo.ts';
import { fillParameter, readWhatIf } from './what-if.ts';
import { parseLab, readLab } from './read-lab.ts';

const block = (kind: string, ...lines: string[]) => ['```' + kind, ...lines, '```'].join('\n');
const labOf = (format: number, body: string, settings = 'nodes: 1') =>
  `---\nformat: ${format}\n${settings}\n---\n${body}\n`;
const errorsOf = (text: string) => readLab('x', text).problems.filter(({ isError }) => isError);

/** Reads the lab in format 1, where each error of format 2 must be a warning that gives the same reason. */
function leniently(body: string, settings?: string) {
  const { lab, problems } = readLab('x', labOf(1, body, settings));
  const errors = errorsOf(labOf(2, body, settings));
  expect(errors).not.toEqual([]);
  expect(problems).toMatchObject(
    errors.map(({ line, text }) => ({ line, text: expect.stringContaining(text), isError: false })),
  );
  return lab!;
}

test.each([
  ...['show', 'vary', 'Vary', 'accept', 'reject', 'evidence', 'whatif'].map((kind) =>
    block(kind, 'SHOW TABLES;'),
  ),
  block('task'),
  block('vary by host', 'a: b'),
  block('vary', 'Vary: Accept-Encoding'),
  `${block('vary', 'a: b | c')}\n\n{if d} {a}`,
  '> ```check\n> all is well\n> ```',
  '> ```rum\n> ls\n> ```',
  '> ```run\n> ls',
  '1.  List:\n\n    ```solution\n    ls\n    ```',
])('%j stays in the prose', (code) => {
  const markdown = `Before\n\n${code}\n\nAfter`;
  const [step] = leniently(`## A\n${markdown}`).steps;
  expect(step).toMatchObject({ parts: [{ kind: 'prose', markdown }], checks: [], solution: [] });
  expect([step!.show, step!.evidence, step!.alternatives].filter(Boolean)).toEqual([]);
});

test('a valid block keeps its meaning next to invalid ones', () => {
  const intro = block('recap', 'Too early');
  const second = block('show', 'view: Gossip');
  const lab = leniently(`${intro}\n## A\n${block('show', 'view: Raft')}\n${second}`);
  expect(lab).toMatchObject({
    intro,
    steps: [{ show: { view: 'Raft' }, parts: [{ markdown: second }] }],
  });
});

test.each([
  'controls: all',
  'views: Raft, all',
  'managers: three',
  'managers: 5',
  'renumbered: yes',
])('%j is ignored', (setting) =>
  expect(leniently('## A', setting)).toEqual(parseLab('x', labOf(1, '## A', ''))),
);

test('an expect line that is no check is part of the question', () => {
  const lab = leniently(`## A\n${block('predict', 'Well?', 'Expect: a surprise', '- [x] Yes')}`);
  expect(lab.steps[0]!.parts).toMatchObject([{ question: { ask: 'Well?\nExpect: a surprise' } }]);
});

test('a question that has only a see line opens', () => {
  expect(leniently(`## A\n${block('question', 'see: a # b', '= 3')}`).steps).toHaveLength(1);
});

test('a file may contain the opening of a block', () => {
  const lab = leniently(`## A\n${block('file a.md', '```run')}`);
  expect(lab.steps[0]!.parts).toMatchObject([{ file: { text: '```run\n' } }]);
});

test.each(['check node1\ntrue', 'check\n3 managers have committed the label a=b'])(
  'a large lab with %j opens',
  (check) => expect(leniently(`## A\n${block(check)}`, 'nodes: 300').steps).toHaveLength(1),
);

test.each(['\n---\nNote: a\n\n## A', '\n---\nminutes: ten\n---\n## A'])(
  'what only looks like front matter is a warning: %j',
  (text) => expect(readLab('x', text).problems).toMatchObject([{ isError: false }]),
);

test.each([block('run'), block('chekc'), block('check', 'all is well')])(
  '%j is an error in every format',
  (body) => expect(errorsOf(labOf(1, `## A\n${body}`))).toHaveLength(1),
);

test('a lab with "type: demo" is a lab, but a demo with a mistake is a demo', () => {
  const body = `## A\n${block('run node1', 'ls')}`;
  const settings = 'type: demo\nminutes: 5';
  expect(readDemo('x', labOf(1, body, settings))).toBeUndefined();
  expect(readLab('x', labOf(1, body, settings)).problems).toMatchObject([{ isError: false }]);
  for (const text of [labOf(2, body, settings), labOf(1, `## A\n${block('play')}`, settings)])
    expect(readDemo('x', text)).toMatchObject({ demo: undefined });
});

const VARIED = [
  block('vary', 'cause: stopped | paused', 'app, port: shop, 8080 | blog, 8090'),
  block('setup', 'echo {port} ${Port} {worker-token}', '{if stopped} docker stop {app}'),
  '## A\n{if paused}\nPaused.\n{end}',
].join('\n');

test.each([
  ['```vary', '```Vary'],
  ['```vary', '``` VARY '],
  ['{if stopped}', '{If Stopped}'],
  ['{end}', '{END}'],
  ['{port}', '{Port}'],
  ['{worker-token}', '{Worker-Token}'],
])('%s may be written as %s', (usual, other) => {
  for (const format of [1, 2])
    for (const variation of [1, 4]) {
      const read = (body: string) => readLab('x', labOf(format, body), new Map(), variation);
      expect(read(VARIED)).toMatchObject({ problems: [], lab: { variation: { count: 4 } } });
      expect(read(VARIED.replace(usual, other))).toEqual(read(VARIED));
    }
});

test('in a format 1 file block, a name with capitals stays code', () => {
  const body = `${VARIED}\n${block('file a.js', 'import {App} from "{app}"')}`;
  const withText = (text: string) => ({ steps: [{ parts: [{ file: { text } }] }] });
  expect(readLab('x', labOf(1, body))).toMatchObject({
    lab: withText('import {App} from "shop"\n'),
    problems: [{ text: expect.stringContaining('write {app}'), isError: false }],
  });
  expect(parseLab('x', labOf(2, body))).toMatchObject(withText('import shop from "shop"\n'));
});

test("a demo's placeholders have any letter case, and an unknown one gets a warning", () => {
  const demoOf = (caption: string) => readDemo('x', labOf(1, `## ${caption}`, 'type: demo'))!;
  expect(demoOf('{Leader} wins')).toEqual(demoOf('{leader} wins'));
  expect(demoOf('{leader} wins').problems).toEqual([]);
  expect(demoOf('{leadr} wins').problems).toMatchObject([
    { text: expect.stringMatching(/^{leadr}/) },
  ]);
  const whatIf = readWhatIf(['A | B', 'parameter count 2 from 1 to 3', 'wait 1s'])!;
  expect(fillParameter(whatIf, '{Count} {count}', 3)).toBe('3 3');
});

test.each([
  ['[volume, data]', ['volume', 'data']],
  [`[ "bind mount", 'C#', ] # two`, ['bind mount', 'C#']],
  ['[]', []],
  ['[a], [b]', ['[a]', '[b]']],
])('keywords: %s', (value, keywords) => {
  expect(parseLab('x', `---\nkeywords: ${value}\n---\n## A`).keywords).toEqual(keywords);
});

test('fuzz: format 1 accepts all of format 2, and hides none of its errors', () => {
  const kinds = 'show vary Vary task recap whatif evidence accept reject check run file a'.split(
    ' ',
  );
  const lines = ['', 'view: Raft', 'a: b | c', 'ls', '{if b} {A}', '{End}', 'node1$ ls', '```run'];
  const settings = ['nodes: 1', 'controls: all', 'views: [Raft]', 'managers: 9', 'type: demo'];
  for (let seed = 1; seed <= 1000; seed++) {
    const random = new RandomStream(seed, 'format');
    const some = (make: () => string) => Array.from({ length: random.below(4) }, make);
    const body = some(() => {
      const text = block(random.pick(kinds), ...some(() => random.pick(lines)));
      return text.replace(/^/gm, random.pick(['', '', '', '> ', '  ']));
    });
    body.splice(random.below(2), 0, '## A');
    const texts = [1, 2].map((format) =>
      labOf(format, body.join('\n\n'), settings[seed % settings.length]),
    );
    const [first, second] = texts.map((text) => readLab('x', text));
    for (const text of texts) readDemo('x', text);
    if (errorsOf(texts[1]!).length > 0) expect(first!.problems, texts[0]).not.toEqual([]);
    else if (!texts[0]!.includes('{A}'))
      expect(JSON.stringify(first).replace('"format":1', '"format":2'), texts[0]).toBe(
        JSON.stringify(second),
      );
  }
});
