import { expect, test } from 'vitest';
import { RandomStream } from '../../lib/base/index.ts';
import { readCollection } from './collection.ts';
import { markdownHtml } from './markdown-html.ts';
import { parseLab, readLab } from './read-lab.ts';

const F = '```';
const ONE = '---\nmachines: 1\n---\n';
const STRICT = '---\nformat: 2\nmachines: 1\n---\n';
const problemsOf = (text: string) =>
  readLab('x', text).problems.map(
    ({ line, text: message, isError }) => `${isError ? 'error' : 'advice'} ${line}: ${message}`,
  );
/** The text of the prose, commands and files in the lab's only step. */
function partsOf(body: string): string[] {
  const { steps } = parseLab('x', `${ONE}## A\n${body}`);
  expect(steps).toHaveLength(1);
  return steps[0]!.parts.map((part) => {
    if (part.kind === 'command') return `$ ${part.command.text}`;
    return part.kind === 'prose'
      ? part.markdown
      : part.kind === 'file'
        ? part.file.text
        : part.kind;
  });
}

test.each([
  [
    'in a list',
    `1.  Start:\n\n    ${F}run\n    ls\n    ${F}\n\n    Then:\n\n    - a\n    - b\n2.  Next`,
    ['1.  Start:', '$ ls', 'Then:\n\n- a\n- b\n2.  Next'],
  ],
  [
    'in a tight list',
    `1. A\n   ${F}run\n   ls\n   ${F}\n   More\n2. B`,
    ['1. A', '$ ls', 'More\n\n2. B'],
  ],
  [
    'in a nested list',
    `- a\n  - b\n    ${F}file x\n    k:\n      v\n    ${F}\n  - c\n- d`,
    ['- a\n  - b', 'k:\n  v\n', '- c\n- d'],
  ],
  ['indented by a tab', `- a\n\n\t${F}run\n\tls\n\t${F}\n\n\tb`, ['- a', '$ ls', 'b']],
  ['after a list marker', `- ${F}run\n  ls\n  ${F}`, ['$ ls']],
  ['in a quote', `> a\n>\n> ${F}run\n> ls\n> ${F}\n>\n> b`, ['> a', '$ ls', '> b']],
  [
    'in a list in a quote',
    `> 1.  a\n>     ${F}run\n>     ls\n>     ${F}\n>     b`,
    ['> 1.  a', '$ ls', '> b'],
  ],
  ['with tildes and capitals', '~~~ RUN Node1\nls\n~~~~~', ['$ ls']],
  ['next to HTML', `<details>\n${F}run\nls\n${F}\n</details>`, ['<details>', '$ ls', '</details>']],
  ['in a comment', `a\n<!--\n## Old\n\n${F}run\nls\n${F}\n--> b`, ['a\nb']],
  ['with a comment in it', `${F}file x\n<!--\n${F}\n${F}file y\n-->\n${F}`, ['<!--\n', '-->\n']],
  [
    'with an indented block in it',
    `${F}file x\n    ${F}\n    a\n    ${F}\n${F}`,
    [`    ${F}\n    a\n    ${F}\n`],
  ],
  ['before indented code', `${F}run\nls\n${F}\n\n    a\n    b`, ['$ ls', '    a\n    b']],
])('a block %s', (_, body, parts) => {
  expect(partsOf(body)).toEqual(parts);
  expect(problemsOf(`${ONE}## A\n${body}`)).toEqual([]);
});

test.each([
  [`1. a\n   ${F}file x\nk:\n  v\n   ${F}`, ['1. a', 'k:\n  v\n'], 7],
  [`1. a\n   ${F}run\n   ls\n${F}`, ['1. a', '$ ls'], 8],
  [`${F}run\nls\n    ${F}\n${F}run\npwd\n${F}`, ['$ ls', '$ pwd'], 7],
])('uneven indentation is parsed as intended, with a warning: %j', (body, parts, line) => {
  expect(partsOf(body)).toEqual(parts);
  expect(problemsOf(`${ONE}## A\n${body}`)).toEqual([
    expect.stringContaining(`advice ${line}: indent this line like`),
  ]);
});

test('headings', () => {
  const text = `${F}setup node1\n# no title\n${F}\n# C#\nIntro\n ##\tOne ##\n## Two <!-- x -->\n> ## No`;
  const { title, intro, steps } = parseLab('x', text);
  expect([title, intro, ...steps.map((step) => step.title)]).toEqual(['C#', 'Intro', 'One', 'Two']);
  expect(parseLab('x', 'T\n===\n\nOne\n---\na')).toMatchObject({
    title: 'T',
    intro: '',
    steps: [{ title: 'One' }],
  });
});

test.each(['\n', ' \n\t\n', '\ufeff\r\n', '<!--\nLicense\n-->\n'])('settings after %j', (start) => {
  const { lab, problems } = readLab('x', `${start}---\nmachines: 1\nengine: 20.10\n---\n## A`);
  expect([lab?.nodes, lab?.engine, lab?.intro, problems]).toEqual([1, '20.10', '', []]);
});

test('a horizontal rule after a blank line does not start front matter', () => {
  expect(parseLab('x', '\n---\n## A\nNote: a\n\n---\n## B').steps).toHaveLength(2);
});

test.each([
  ['a: b', 'a: b', 0],
  ['C# basics', 'C# basics', 0],
  ['Issue #3', 'Issue #3', 0],
  ['Issue # 3', 'Issue # 3', 0],
  ['#1 lab', '#1 lab', 0],
  ['The prompt ends in #', 'The prompt ends in #', 0],
  ['Type `a # b` now', 'Type `a # b` now', 0],
  ['"Hello" world', '"Hello" world', 0],
  ['"a" and "b"', '"a" and "b"', 0],
  ["'Tis done", "'Tis done", 0],
  ['"a # b" # draft', 'a # b', 0],
  ['"Say \\"hi\\""', 'Say "hi"', 0],
  ['"C:\\new\\\\x"', 'C:\\new\\\\x', 0],
  ["'It''s' #draft", "It's", 0],
  ['“Curly” # draft', 'Curly', 0],
  ['T # draft', 'T', 1],
  ['T #draft', 'T #draft', 1],
  ['"Open', '"Open', 1],
])('title: %s', (written, title, advice) => {
  const { lab, problems } = readLab('x', `---\ntitle: ${written}\n---\n## A`);
  expect(lab?.title).toBe(title);
  expect(problems).toMatchObject(Array(advice).fill({ line: 2, isError: false }));
});

test('other settings accept quotes and comments without a warning', () => {
  const text =
    '---\nmachines: 1 # 1 is enough\n  # note\nengine: "20.10" # old\nseed: 4 #4\n---\n## A';
  expect(readLab('x', text)).toMatchObject({
    lab: { nodes: 1, engine: '20.10', seed: 4 },
    problems: [],
  });
});

test.each(
  [
    [
      `${F}run\nls\n## B\n${F}run\n${F}`,
      'error 6: this block is not closed: add a ``` line before line 9',
    ],
    [`${F}\`run\nls\n${F}`, 'error 6: this block is not closed: add a ```` line below it'],
    [`> ${F}run\n> ls\n\na`, 'error 6: this block is not closed'],
    [`> ${F}sh\n> ls\n\na`, 'advice 6: this block is not closed'],
    [
      `\n    ${F}run\n    ls\n    ${F}`,
      'advice 7: this run block is only shown as text, because it is indented',
    ],
    [`a\n    ${F}check\n    ${F}`, 'advice 7: this check block is only shown as text'],
    ['<!--\n## B', 'advice 6: this <!-- does not start a comment'],
    ['a\nb <!--\n\n## B\n-->', 'advice 7: this <!-- does not start a comment'],
    ['B\n---', 'advice 7: this line makes the text above it a heading'],
    ['- a\n  ## B', 'advice 7: this heading is inside a list'],
    ['##\u00a0B', 'advice 6: the heading of a step needs a plain space'],
    [`${F}run\n$ docker ps\n${F}`, 'advice 7: remove the prompt "$"'],
    [`${F}run node4\nls\n${F}`, 'advice 6: there is no node4: this lab has only node1'],
    [`${F}check\nnode2 is down\nnode1 printed "node3"\n${F}`, 'advice 7: there is no node2'],
    [`${F}solution\nnode1$ ping node3\nnode2$ ls\n${F}`, 'advice 8: there is no node2'],
    [`${F}file app.py\n${F}`, 'advice 6: app.py will be empty'],
    [`${'> '.repeat(10_000)}a`, 'error 6: lists and quotes are nested too deeply'],
    [`${'- '.repeat(10_000)}a`, 'error 6: lists and quotes are nested too deeply'],
  ].map(([body, message]) => [message!, body!]),
)('%s', (message, body) => {
  expect(problemsOf(`${STRICT}## A\n${body}`)).toEqual([expect.stringContaining(message)]);
});

test('a setting that is set twice', () => {
  expect(problemsOf('---\nmachines: 1\nnodes: 2\n---\n## A')).toEqual([
    'advice 3: nodes is already set on line 2; line 2 is used',
  ]);
});

test('texts that exceed a limit are rejected', () => {
  expect(problemsOf('a'.repeat(5_000_001))).toEqual([expect.stringContaining('5 million')]);
  // Without our limit, markdown-it would take quadratic time on this input.
  expect(problemsOf('> # a\nb\n'.repeat(20_000))).toEqual([expect.stringContaining('too many')]);
});

test('files next to the lab are found however their paths are spelled', () => {
  const text = `---\nnodes: 1\nstart: ./Run.txt\n---\n## A\n${F}file ./a/b.py\n${F}`;
  const files = new Map(Object.entries({ 'run.txt': 'R', 'a/b.py': 'B' }));
  expect(parseLab('x', text, files)).toMatchObject({
    run: 'R',
    steps: [{ parts: [{ file: { text: 'B' } }] }],
  });
});

test('a catalog is Markdown too', () => {
  const text = '# All\r<!--\r- [Old](old.md)\r-->\r## Week\r1. [A](<a b.md>): one\r   more';
  expect(readCollection(text)).toEqual({
    title: 'All',
    groups: [{ title: 'Week', labs: [{ title: 'A', address: 'a b.md', about: 'one more' }] }],
  });
  expect(readCollection(`## A\n- [Docs](a.md)\n\n    ${F}run\n    ls\n    ${F}`)).toBeUndefined();
});

test('HTML stays text, comments are hidden, and no link runs code', () => {
  expect(markdownHtml('<script>a</script> <!-- b -->`<!-- c -->`\n<!--\n\nd\n--> <i>')).toBe(
    '<p>&lt;script&gt;a&lt;/script&gt; <code translate="no">&lt;!-- c --&gt;</code></p>\n<p>&lt;i&gt;</p>',
  );
  for (const address of [
    'javascript:a',
    'JaVa&#115;cript:a',
    'data:text/html,a',
    'java&#9;script:a',
  ])
    expect(markdownHtml(`[a](${address}) <${address}>`)).not.toContain('href');
  expect(markdownHtml('[a](b/c:d) [e](https://f)').match(/href/g)).toHaveLength(2);
});

test('fuzz: no command is lost without a message, and line endings do not matter', () => {
  const parts = [
    '\n',
    '\n',
    '\n\n',
    ' ',
    '    ',
    '\t',
    '> ',
    '- ',
    '1.  ',
    '## ',
    '# ',
    'a',
    '---\n',
    '=',
    F,
    `\n${F}\n`,
    `${F}run\n`,
    `${F}check node1 \`a\``,
    '~~~',
    '<!--',
    '<div>',
    '[a]: ',
    '"',
  ];
  for (let seed = 1; seed <= 1000; seed++) {
    const random = new RandomStream(seed, 'lab');
    const some = Array.from({ length: random.below(20) }, () => random.pick(parts)).join('');
    const text = `${ONE}## A\n${some}\n\n${F}run\nlast\n${F}\n`;
    const { lab, problems } = readLab('x', text);
    const last = lab?.steps.at(-1)?.parts.at(-1);
    const isKept = last?.kind === 'command' && last.command.text === 'last';
    expect(isKept || problems.length > 0, text).toBe(true);
    expect(JSON.stringify(readLab('x', text.replaceAll('\n', '\r'))), text).toBe(
      JSON.stringify({ lab, problems }),
    );
  }
});
