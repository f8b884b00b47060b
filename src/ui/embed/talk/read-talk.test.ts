import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RandomStream } from '../../../lib/base/index.ts';
import { isCluster, readTalk } from './read-talk.ts';

const TALK = `# Why three

A line.

---

## They vote

\`\`\`cluster raft terminal nodes=5
docker swarm init
> The leader loses its power
node2$ chaos crash node1
> Somebody else leads
\`\`\`

After it.

\`\`\`yaml
---
a: 1
\`\`\`
`;

test('slides, clusters and their moments', () => {
  const { title, slides } = readTalk(TALK);
  expect(title).toBe('Why three');
  expect(slides).toHaveLength(2);
  const [prose, cluster, rest] = slides[1]!;
  expect(prose).toContain('## They vote');
  expect(cluster).toEqual({
    attributes: {
      view: 'raft terminal',
      nodes: '5',
      engine: '28',
      commands: 'docker swarm init\n',
    },
    moments: [
      { caption: 'The leader loses its power', commands: 'node2$ chaos crash node1\n', line: 11 },
      { caption: 'Somebody else leads', commands: '', line: 13 },
    ],
    line: 9,
  });
  // A --- line inside another block doesn't separate slides.
  expect(rest).toContain('---\na: 1');
});

test('an unclosed block, and an empty text', () => {
  expect(readTalk('').slides).toEqual([]);
  expect(readTalk('```cluster\ndocker ps').slides).toEqual([['```cluster\ndocker ps']]);
});

const F = '```';
const problemsOf = (text: string) =>
  readTalk(text).problems.map(({ line, text: message }) => `${line}: ${message}`);

test.each([
  ['chaos crsh node1', '3: "crsh" is not a chaos command; did you mean "crash"?'],
  ['node2$ chaos crsh node1', '3: "crsh" is not a chaos command; did you mean "crash"?'],
  ['wait service wbe 3/3', '3: no line creates a service named wbe'],
  ['wait node9 is down', '3: there is no node9: this cluster has nodes=3'],
  ['wiat 8s', '3: there is no command "wiat"; did you mean "wait"?'],
  ['wait the swram has 3 nodes', expect.stringMatching(/^3: .* is not a check sentence/) as string],
])('the mistake in %j is listed with its line', (line, problem) =>
  expect(problemsOf(`${F}cluster\n> One\n${line}\n${F}`)).toEqual([problem]),
);

const attributesOf = (info: string) => {
  const [[cluster] = []] = readTalk(`${F}cluster ${info}\n${F}`).slides;
  return cluster && isCluster(cluster) ? cluster.attributes : undefined;
};

test.each([
  ['CR line ends', TALK.replaceAll('\n', '\r')],
  ['a BOM and CRLF', `\ufeff${TALK.replaceAll('\n', '\r\n')}`],
  ['leading blank lines', `\n \n${TALK}`],
  ['a leading separator', `---\n${TALK}`],
  ['tilde fences', TALK.replace(`${F}cluster`, '~~~cluster').replace(`leads\n${F}`, 'leads\n~~~')],
  ['a longer closing fence', TALK.replace(`leads\n${F}`, `leads\n${F}\``)],
  ['other letter case', TALK.replace('cluster raft terminal nodes', 'Cluster Raft Terminal Nodes')],
  ['an indented block', TALK.replace(/```cluster[^]*?\n```/, (all) => all.replace(/^/gm, '  '))],
  ['a block in a quote', TALK.replace(/```cluster[^]*?\n```/, (all) => all.replace(/^/gm, '> '))],
  ['a slide in a comment', `<!--\n# Old\n\n---\n\n${F}cluster\n${F}\n-->\n${TALK}`],
])('a talk with %s reads like a clean one', (_, text) => {
  // Lines count from the start of each file.
  const withoutLines = (talk: string) =>
    JSON.stringify(readTalk(talk), (key, value: unknown) => (key === 'line' ? undefined : value));
  expect(withoutLines(text)).toBe(withoutLines(TALK));
});

test('Marp and Slidev front matter is not a slide', () => {
  const top =
    '\n---\n# a comment\nmarp: true\ntitle: "My: talk"\nstyle: |\n  h1 { color: red }\n---\n';
  const text = `${top}# One\n\n---\nlayout: center\n---\n\nTwo\n\n---\nQuestion: why?\n\n---\nEnd`;
  expect(readTalk(text)).toMatchObject({
    title: 'My: talk',
    slides: [['# One'], ['Two'], ['Question: why?'], ['End']],
  });
  expect(problemsOf(text)).toEqual([
    '4: this front matter has no effect here: marp, style',
    '12: this front matter has no effect here: layout',
  ]);
});

test('a line --- directly below text ends the slide, and other rules do not', () => {
  expect(readTalk('One\n---\nTwo\n\n***\nThree').slides).toEqual([['One'], ['Two\n\n***\nThree']]);
});

test('attributes may have quotes', () => {
  expect(attributesOf(`raft nodes="5" caption="Five 'big' nodes" engine = '20.10'`)).toEqual({
    view: 'raft',
    nodes: '5',
    caption: "Five 'big' nodes",
    engine: '20.10',
  });
  expect(attributesOf('view="raft terminal" caption=“Run `ls`” run=a.txt?b=c')).toEqual({
    view: 'raft terminal',
    caption: 'Run `ls`',
    run: 'a.txt?b=c',
    engine: '28',
  });
});

test('no attribute runs code', () => {
  expect(attributesOf('onclick=alert(1) src=javascript:alert(1) a<b=1')).toEqual({ engine: '28' });
});

test.each([
  [`${F}cluster\nls\n\n---\n# Lost`, '1: this block is not closed: add a ``` line below it'],
  [
    `${F}cluster\n---\n${F}cluster\n${F}`,
    '1: this block is not closed: add a ``` line before line 3',
  ],
  [`a\n\n    ${F}cluster\n    ${F}`, '3: this cluster block is only shown as text'],
  [`${F}clutser\n${F}`, '1: unknown block type "clutser"; did you mean "cluster"?'],
  [`${F}cluster rfat\n${F}`, '1: there is no view "rfat"; did you mean "raft"?'],
  [`${F}cluster ndoes=5\n${F}`, '1: there is no attribute "ndoes"; did you mean "nodes"?'],
  [`${F}cluster nodes=five\n${F}`, '1: nodes must be a whole number from 1 to 5000, not "five"'],
  [`${F}cluster caption="Five\n${F}`, '1: the quote after caption= is never closed'],
  [`${F}cluster\n$ docker ps\n${F}`, '2: remove the prompt'],
  [`${F}cluster nodes=1\n> Go\nnode2$ ls\n${F}`, '3: there is no node2'],
  [`${F}cluster\n  > Go\n${F}`, '2: this line is typed as a command'],
  ['---\nmarp: true\n\n# One', '1: if this is front matter, its second line --- is missing'],
  ['# One\n<!-- note', '2: this <!-- does not start a comment'],
  ['# One\ncaf\ufffd', '2: this line contains invalid UTF-8'],
])('%j is reported with its line', (text, message) => {
  expect(problemsOf(text)).toEqual([expect.stringContaining(message)]);
});

const FORMAT_2 = '---\nformat: 2\n---\n';

test('a picture block is a diagram', () => {
  const text = readFileSync('e2e/golden/samples/picture-talk.md', 'utf8');
  const boxes = [
    { name: 'web', note: '', holds: [] },
    { arrow: 'sql', name: 'db', note: 'gone', holds: ['a', 'b'] },
  ];
  for (const saved of [text, `\ufeff${text.replaceAll('\n', '\r\n')}`])
    expect(readTalk(saved)).toMatchObject({
      slides: [[{ caption: 'A shop', rows: [boxes] }]],
      problems: [],
    });
  expect(problemsOf(text.slice(FORMAT_2.length))).toEqual([
    expect.stringContaining('1: "picture" has no effect in format 1'),
  ]);
});

test.each([
  [`${F}picture\na\n(b)\n${F}`, '6: this block is shown as code: a box must have'],
  [`${F}picture\n${F}`, '4: this block is shown as code: this picture block is empty'],
  [`${F}picture title=A\na\n${F}`, '4: this block is shown as code: there is no attribute'],
  [`${F}picture caption="A\na\n${F}`, '4: this block is shown as code: the quote'],
  [`${F}picture lab=04-networks\n${F}`, '4: this block is shown as code: only the slides of'],
  [`${F}pictrue\na\n${F}`, '4: unknown block type "pictrue"; did you mean "picture"?'],
  [`${F}mermaid\ngraph TD\n${F}`, '4: this mermaid block is shown as code'],
  [`${F}question\nWhy?\n${F}`, '4: this question block is shown as code'],
  ['Text\n| a | b |\n| 1 | 2 |', '5: this table is shown as text'],
  ['a | b\n--|--|--\n1 | 2', '4: this table is shown as text'],
  ['| a | b |\n|---|---|\n\n| 1 | 2 |', '7: this table is shown as text'],
  ['| a | b |\n|---|---|\n| `ps | wc` | 2 |', '6: this row has more cells than the header'],
  ['- One\n  <img src="a.png">', '5: HTML is shown as text'],
  ['# One<br>two', '4: HTML is shown as text'],
  ['![A](data:image/png;base64,AA)', '4: an image in a data: URL'],
  ['It takes $\\log n$ rounds', '4: a formula'],
  ['Raft[^1]', '4: a footnote'],
  ['Not ~~this~~', '4: strikethrough'],
  ['::: notes', '4: columns and ::: blocks'],
])('%j can’t be rendered, and is reported with its line', (text, message) => {
  expect(problemsOf(FORMAT_2 + text)).toEqual([expect.stringContaining(message)]);
  expect(readTalk(FORMAT_2 + text)).toMatchObject({
    slides: [[text]],
    problems: [{ isError: false }],
  });
});

test.each([
  '| a | b |\n|:--|--:|\n| `ps \\| wc` | 2 |\n| 3 |',
  'Text\na | b\n--- | ---\n1 | 2',
  'Type `<br>` or `echo $$`, on <node>, for $5 or $6. Pipe a | b.',
  `${F}html\n<br>\n| a | b |\n${F}`,
])('%j gets no warning', (text) => {
  expect(problemsOf(text)).toEqual([]);
});

test('fuzz: any text is read, and each problem names one of its lines', () => {
  const parts = [
    '\n',
    '\n',
    '\n\n',
    '---\n',
    '\n---\n',
    '  ',
    '\t',
    '> ',
    '- ',
    '1. ',
    '# ',
    'a',
    'a: b\n',
    F,
    `\n${F}\n`,
    `${F}cluster `,
    '~~~',
    '<!--',
    '-->',
    'nodes=',
    '"',
    '=',
    'raft ',
    '===',
    `${F}picture `,
    'lab=',
    '|',
    '|-|\n',
    ' -> ',
    '\nbutton: ',
    '\nslider: a {a} 1 from 1 to ',
    '\nchoice: a {a} ',
    '\nclick: power ',
    '\ntry: ',
    '\nexpect for 1',
    '{a}',
  ];
  for (let seed = 1; seed <= 1000; seed++) {
    const random = new RandomStream(seed, 'talk');
    const body = Array.from({ length: random.below(30) }, () => random.pick(parts)).join('');
    const text = seed % 2 === 0 ? FORMAT_2 + body : body;
    const { slides, problems } = readTalk(text);
    const last = text.split('\n').length;
    expect(
      problems.filter(({ line }) => !(line >= 1 && line <= last)),
      text,
    ).toEqual([]);
    expect(slides.flat(), text).not.toContain('');
  }
});
