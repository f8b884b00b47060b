import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { verifyLabs } from './main.ts';

async function run(files: Record<string, string | Uint8Array>, ...flags: string[]) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-labs-'));
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const error = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder.path, name)), { recursive: true });
      writeFileSync(join(folder.path, name), text);
    }
    await verifyLabs(
      [folder.path, ...flags.map((flag) => flag.replace('FOLDER', folder.path))],
      'labs',
    );
    return { output: log.mock.calls.join('\n'), code: process.exitCode };
  } finally {
    process.exitCode = undefined;
    log.mockRestore();
    error.mockRestore();
  }
}

test.each([['--engine=28'], ['--type']])(
  "%s prints none of a lab's control characters",
  async (flag) => {
    const odd = '\u001b]0;x\u0007\u009b\u202e';
    const { output } = await run(
      {
        'a.md': `---\ntitle: T${odd}\nnodes: 1\nengine: 28\n---\n## S${odd}\n~~~run\n: '\u009b'\n~~~\n`,
        'b.md': `## A\n~~~check\n${odd}\n~~~\n`,
        'c/index.json': JSON.stringify({ details: { steps: [{ text: odd }] } }) + odd,
      },
      flag,
    );
    expect(output).toContain('T\\x1b]0;x\\x07\\x9b\\u202e');
    expect(output.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u202e]/u);
  },
);

test("each error names its file, and a broken scenario doesn't stop the others", async () => {
  const { output, code } = await run(
    {
      'a/index.json': '{\n"details" {}}',
      'b.md': 'No step',
      'c.md': Buffer.from('\ufeff# Grüße\n## A', 'utf16le'),
    },
    '--read',
  );
  expect(output).toContain('WRONG  index.json, line 2: not valid JSON');
  expect(output).toContain('WRONG  b.md, line 1: this lab has no steps');
  expect(output).toMatch(/c\.md: Grüße\s+advice .*\s+1 read, 2 failed$/);
  expect(code).toBe(1);
});

test.each(
  sample(
    [
      ['2', 0, 'with 2 of 3 nodes'],
      ['9', 1, 'still fails'],
      ['1', 1, 'needs 2 managers'],
      ['many', 2, ''],
    ],
    2,
  ),
)('--nodes %s limits a lab of three nodes', async (nodes, exitCode, text) => {
  const lab = [
    '---\nformat: 2\nnodes: 3\nmanagers: 2\nengine: 29\n---\n## Count',
    '~~~run node1\nsleep 20; docker run -d --name n$(docker node ls -q | wc -l) nginx\n~~~',
    '~~~check\ncontainer n2 is running on node1\n~~~',
  ].join('\n');
  const { output, code } = await run({ 'a.md': lab }, '--nodes', nodes);
  expect(output).toContain(text);
  expect(code).toBe(exitCode);
});

test('--nodes is refused when nothing is played', async () => {
  expect((await run({ 'a.md': '## A' }, '--nodes=2', '--read')).code).toBe(2);
});

test('a talk is verified as a talk, with the lines that its slides can’t render', async () => {
  const slide = '# A\n\n~~~picture\na -> b\n~~~\n\n| a | b |\n| 1 | 2 |\n';
  const { output, code } = await run(
    { 'slides.md': slide, 'talk.md': '# B\n\n~~~cluster rfat\n~~~\n' },
    '--read',
  );
  expect(output).toContain('advice slides.md, line 3: "picture" has no effect in format 1');
  expect(output).toContain('advice slides.md, line 7: this table is shown as text');
  expect(output).toContain('WRONG  talk.md, line 3: there is no view "rfat"');
  expect(output).toContain('1 read, 1 failed');
  expect(code).toBe(1);
});

test('--type fails if it finds no command', async () => {
  const { output, code } = await run({ 'a.md': '# A\n\n## B\n\nOnly text.\n' }, '--type');
  expect(output).toContain('no command found\n    0 succeeded, 0 still running, 0 failed');
  expect(code).toBe(1);
});

test(
  "--json has each verdict with its file and line, and a folder's pages build on one another",
  { tags: ['slow'] },
  async () => {
    const { output, code } = await run(
      {
        '0.md': '# Welcome\n',
        '1.md': '# A\n\n~~~console\n$ docker volume create data\n~~~\n',
        '2.md':
          '# B\n\n~~~console\n$ docker volume rm data\ndata\n$ docker pull teacher/app\n~~~\n',
      },
      '--type',
      '--json',
    );
    const commands = [
      { file: expect.stringMatching(/1\.md$/), line: 4, verdict: 'works', engine: '29' },
      { file: expect.stringMatching(/2\.md$/), line: 4, verdict: 'works', result: 'succeeded' },
      { line: 6, ok: false, verdict: 'beyond', result: 'failed', realMode: 'with-image' },
    ];
    expect(JSON.parse(output)).toMatchObject({ ok: false, lessons: [{ ok: false, commands }] });
    expect(code).toBe(1);
  },
);

test('a command that is marked `fails`, and fails, is ok', async () => {
  const lesson = { 'a.md': '<!-- drydock: fails -->\n~~~sh\ndocker rm web\n~~~\n' };
  const { output, code } = await run(lesson, '--type');
  expect(output).toMatch(/^ +ok +node1\$ docker rm web$[^]*0 failed, 1 failed as intended$/m);
  expect(code).toBeFalsy();
  const commands = [{ ok: true, result: 'failed', verdict: 'works' }];
  const json = JSON.parse((await run(lesson, '--type', '--json')).output) as object;
  expect(json).toMatchObject({ ok: true, lessons: [{ ok: true, commands }] });
});

const WORKING = '# One\n\n    docker ps\n';

test.skipIf(spawnSync('jq', ['--version']).status !== 0).each([
  ['a working lesson', WORKING, undefined],
  ['an unreadable one', Buffer.from(`${WORKING}\nLe caf\xe9.\n`, 'latin1'), /UTF-8/],
  ['one with a wrong comment', `${WORKING}\n<!-- drydock: skipp -->\n`, /unknown comment/],
])("the manual's CI recipe judges %s", async (_, lesson, reason) => {
  const filter = /run: jq -e '(.*)' verdicts/.exec(
    readFileSync('docs/reference/lab-tools.md', 'utf8'),
  )![1]!;
  const { output } = await run({ 'w1/a.md': WORKING, 'w2/b.md': lesson }, '--type', '--json');
  expect(spawnSync('jq', ['-e', filter], { input: output }).status).toBe(reason ? 1 : 0);
  const { lessons } = JSON.parse(output) as { lessons: { error?: object }[] };
  expect(lessons[1]!.error).toEqual(
    reason && {
      text: expect.stringMatching(reason),
      file: expect.stringMatching(/b\.md$/),
      line: 5,
    },
  );
});

test('a lesson that assumes its repository gets the clone', { tags: ['slow'] }, async () => {
  const lesson = 'Navigate to the `lessons/page/` directory.\n\n    grep hello hello.txt\n';
  const files = { 'lessons/serve.md': lesson, 'lessons/page/hello.txt': 'hello\n' };
  const { output, code } = await run(files, '--type', '--repo=ann/shop=FOLDER');
  expect(output).toMatch(/ok +node1\$ git clone [^]*ok +node1\$ grep hello/);
  expect(code).toBe(0);
});

const STORE_LAB = `---
title: A store
format: 2
nodes: 3
managers: 1
engine: 29
---
## Deploy it
~~~run node1
docker service create --name store --mode global -p mode=host,published=8000,target=8000 -e PEERS=nobody student/store
~~~
~~~check
the replicas of the store on port 8000 agree within 1 second after healing
~~~
~~~trial One write
0s write apple to node2
~~~
`;

test('a failed store check prints its sentence and trial', { tags: ['slow'] }, async () => {
  const { output } = await run({ 'lab.md': STORE_LAB }, '--image', 'student/store=docs/store');
  expect(output).toMatch(/node2 returned “apple”\.\n +\| 0s write apple to node2/);
  expect(output).not.toContain('not available');
});

const labOf = (settings: string, body: string) => `---\n${settings}\n---\n## A\n\n${body}\n`;
const QUESTION = '~~~question\nWho?\n= me\n~~~';
const SHOWN = '~~~run\ndocker volume create data\n~~~\n~~~check\nvolume data exists on node1\n~~~';

test.each([
  ['managers: 1', QUESTION, /lab: “a” starts as a ready-made swarm.*setup blocks$/m],
  ['nodes: 1', 'Only text.', /lab: “a” has no check or question to grade\. Add/],
  ['nodes: 1', SHOWN, /lab as an exam: “a” has no step that can count/],
  ['nodes: 1', `${QUESTION}\n## B\n`.repeat(201), /lab: an assignment must count 1 to 200 steps/],
  ['nodes: 1', QUESTION, /^\S+: a\s+1 read/m],
])('what Assign would refuse is advice, with the remedy: %#', async (settings, body, advice) => {
  const { output, code } = await run({ 'a.md': labOf(settings, body) }, '--read');
  expect(output).toMatch(advice);
  expect(code).toBe(0);
});

test('what `drydock site` would refuse in a course or an article is advice', async () => {
  const week = (settings: string) => `---\n${settings}\n---\n# Week\n\n- Pass.\n`;
  const { output, code } = await run(
    {
      'workshop/course.md': '# Mine\n',
      'workshop/1/week.md': week('labs: exam.md\nexam: exam.md'),
      'workshop/1/exam.md': labOf('nodes: 1', QUESTION),
      'workshop/2/week.md': week('exam: exam.md'),
      'workshop/2/exam.md': labOf('nodes: 2', QUESTION),
      'workshop/2/exam.teacher-only.json': 'My notes',
      'workshop/3/week.md': week('assignment: homework.md'),
      'workshop/3/homework.md': labOf('nodes: 1', SHOWN),
      'text.md': '---\nformat: 2\ntype: article\n---\n# Text\n\n![Map](map.png)\n',
    },
    '--read',
  );
  expect(output.match(/advice .*/g)).toEqual([
    expect.stringContaining('another course named "workshop". Rename the folder'),
    expect.stringContaining("would publish this exam's answers. Remove it"),
    expect.stringContaining("in the way of the teacher's copy of the exam. Rename it"),
    expect.stringContaining("the picture map.png isn't in the article's folder"),
  ]);
  expect(code).toBe(0);
});

test.each([
  [1, ['6: this table is shown as text in format 1', '9: this link is shown as text in format 1']],
  [2, ['14: this table is shown as text: it needs a header']],
])('Markdown that format %i shows as text gets advice', async (format, expected) => {
  const text = [
    '| a | b |\n|---|---|',
    '[Manual](https://docs.docker.com/) <http://localhost:8080>',
    '[Handout](handout.pdf) ![Map](map.png)',
    '~~~hint\n| a | b |\n~~~',
    QUESTION,
  ].join('\n\n');
  const { output } = await run({ 'a.md': labOf(`format: ${format}`, text) }, '--read');
  const always = ['11: this link is shown as text: link to', '11: this image'];
  const starts = format === 1 ? [...expected, ...always] : [...always, ...expected];
  expect(output.match(/(?<=advice a.md, line ).*/g)).toEqual(
    starts.map((start) => expect.stringContaining(start)),
  );
});
