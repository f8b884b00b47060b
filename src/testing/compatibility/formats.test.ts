/** The meaning of lab, demo and talk files in each format version. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { verifyLabs } from '../../bin/labs/main.ts';
import { readDemo } from '../../labs/demos/read-demo.ts';
import { readLab } from '../../labs/format/read-lab.ts';
import { namesOf, VOCABULARY } from '../../labs/format/vocabulary.ts';
import { readTalk } from '../../ui/embed/talk/read-talk.ts';
import { ownLabFolder, ownLabIds } from '../own-labs.ts';

const ROOT = join(import.meta.dirname, '../../..');
const read = (...path: string[]) => readFileSync(resolve(ROOT, ...path), 'utf8');
const GOLDEN = 'e2e/golden/format-2';
const [LAB, DEMO, TALK] = ['lab', 'demo', 'talk'].map((name) => read(GOLDEN, `${name}.md`)) as [
  string,
  string,
  string,
];
const inFormat = (text: string, line: string) => text.replace('format: 2', line);

const WRITTEN = structuredClone(VOCABULARY);
afterEach(() => {
  Object.assign(VOCABULARY, structuredClone(WRITTEN));
  vi.restoreAllMocks();
});

test('the vocabulary of format 1 is closed', () => {
  const kinds = Object.keys(VOCABULARY) as (keyof typeof VOCABULARY)[];
  const namesUpTo = (format: number) =>
    kinds.flatMap((kind) => namesOf(kind, format).join(' ') || []);
  const blocks = 'run type file check hint solution question predict setup chaos picture';
  const settings = 'title minutes machines nodes seed engine ending view path start';
  expect(namesUpTo(0)).toEqual([blocks, settings]);
  expect(namesUpTo(1)).toEqual([
    `${blocks} show task recap whatif evidence accept reject vary play`,
    `format ${settings} summary keywords requires views controls renumbered type managers workers`,
    'view split inside highlight',
    'cluster',
    'format title',
    'nodes seed speed zoom engine theme src node commands run caption height turns id class style title',
  ]);
});

test('built-in labs and demos have format 2 or later, so they are checked strictly', () => {
  const files = [
    ...ownLabIds().map((id) => join(ownLabFolder(id), 'lab.md')),
    ...readdirSync(join(ROOT, 'src/sim/loop/demos/content'))
      .filter((name) => name.endsWith('.md'))
      .map((name) => `src/sim/loop/demos/content/${name}`),
    'src/ui/guide/lab-editor/starter.md',
  ];
  expect(files.filter((file) => !/^format: [23]$/m.test(read(file)))).toEqual([]);
});

test('the golden lab', () => {
  expect(readLab('x', LAB, new Map(), 4)).toMatchObject({
    problems: [],
    lab: {
      keywords: ['container', 'exit code'],
      views: ['Overview'],
      controls: [],
      variation: { count: 4, cases: 2 },
      setup: [{ text: 'docker run -d --name blog -p 8090:80 nginx\n\ndocker pause blog' }],
      recap: '- `docker ps -a` shows the state of every container.',
      steps: [
        {
          show: { view: 'Overview', highlight: ['container:blog'] },
          parts: [{ kind: 'task', markdown: 'Make `blog` answer on port 8090 again.' }],
          checks: [{ sentence: 'container blog is running on node1' }],
          solution: [{ command: { text: 'docker unpause blog' } }],
          alternatives: [{ title: 'Only look', mustFail: true }],
        },
      ],
    },
  });
});

test('the golden demo', () => {
  const beats = [{ view: 'raft' }, { caption: '{leader} wins the election.' }];
  expect(readDemo('x', DEMO)).toMatchObject({ problems: [], demo: { managers: 3, beats } });
});

test('the golden lab and demo are verified', { timeout: 120_000 }, async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const files = ['lab.md', 'demo.md'].map((name) => join(ROOT, GOLDEN, name));
  await verifyLabs([...files, '--engine=28'], 'labs');
  expect(log.mock.calls.join('\n')).toMatch(/2 \w+, 0 failed/);
});

test('the golden talk', () => {
  const attributes = { view: 'overview terminal', nodes: '1' };
  expect(readTalk(TALK)).toMatchObject({
    problems: [],
    title: 'Golden talk of format 2',
    slides: [['# One node'], [{ attributes, moments: [{ caption: 'A service starts' }] }]],
  });
});

test.each(['format: 1', 'Format: "2" # strict', '# no format'])('%j reads the same', (line) => {
  const json = (text: string) =>
    JSON.stringify(readLab('x', text)).replace('"format":1', '"format":2');
  expect(json(`\ufeff${inFormat(LAB, line).replaceAll('\n', '\r\n')}`)).toBe(json(LAB));
  expect(readDemo('x', inFormat(DEMO, line))).toEqual(readDemo('x', DEMO));
  expect({ ...readTalk(inFormat(TALK, line)), format: 2 }).toEqual(readTalk(TALK));
});

test.each([
  ['4', 'format 4 needs a newer release of Drydock'],
  ...['0', '-1', '2.5', 'two', 'v2'].map((value) => [value, 'format must be a whole number']),
])('format %s is refused, with only that error', (value, text) => {
  const problems = [{ line: 2, isError: true, text: expect.stringContaining(text) }];
  const written = (source: string) => `${inFormat(source, `format: ${value}`)}\n~~~chekc\n~~~`;
  expect(readLab('x', written(LAB))).toMatchObject({ lab: undefined, problems });
  expect(readDemo('x', written(DEMO))).toMatchObject({ demo: undefined, problems });
  expect(readTalk(written(TALK))).toMatchObject({ slides: [], problems });
});

test.each(['format: revealjs', 'format:\n  revealjs:\n    theme: dark'])(
  "Quarto's %j is not a version",
  (line) => {
    const { slides, problems } = readTalk(inFormat(TALK, line));
    // Longer front matter moves every line.
    const withoutLines = (read: unknown) =>
      JSON.stringify(read, (key, value: unknown) => (key === 'line' ? undefined : value));
    expect(withoutLines(slides)).toBe(withoutLines(readTalk(TALK).slides));
    expect(problems).toMatchObject([{ text: 'this front matter has no effect here: format' }]);
  },
);

/** These tests pretend that some of today's names came with format 2. */
const NEEDS_2 = expect.objectContaining({ text: expect.stringContaining('put "format: 2"') });

test('in a format 1 lab, a newer block is code and a newer setting is ignored', () => {
  Object.assign(VOCABULARY.block, { task: 2 });
  Object.assign(VOCABULARY.setting, { summary: 2 });
  Object.assign(VOCABULARY.showSetting, { highlight: 2 });
  const { lab, problems } = readLab('x', inFormat(LAB, ''));
  expect(problems).toEqual([NEEDS_2, NEEDS_2, NEEDS_2]);
  expect(problems.filter(({ isError }) => isError)).toEqual([]);
  expect(lab!.summary).toBeUndefined();
  expect(lab!.steps[0]!.parts).toEqual([
    { kind: 'prose', markdown: expect.stringMatching(/^```show[^]*```task/) },
  ]);
  expect(readLab('x', LAB)).toMatchObject({
    problems: [],
    lab: { summary: 'Bring a web server back.' },
  });
});

test('in a format 1 demo, a newer block is a note', () => {
  Object.assign(VOCABULARY.block, { show: 2 });
  const { demo, problems } = readDemo('x', inFormat(DEMO, ''))!;
  expect(problems).toEqual([NEEDS_2]);
  expect(demo!.beats[1]).toMatchObject({ highlight: '', notes: expect.stringMatching(/^```show/) });
  expect(readDemo('x', DEMO)!.problems).toEqual([]);
});

test.each([
  ['talkBlock', 'cluster'],
  ['talkSetting', 'title'],
  ['clusterAttribute', 'nodes'],
] as const)('in a format 1 talk, a newer %s has no effect', (kind, name) => {
  Object.assign(VOCABULARY[kind], { [name]: 2 });
  const { problems, ...talk } = readTalk(inFormat(TALK, ''));
  expect(problems).toContainEqual(NEEDS_2);
  expect(readTalk(TALK).problems).toEqual([]);
  expect(readTalk(TALK)).not.toEqual({ ...talk, format: 2, problems: [] });
});
