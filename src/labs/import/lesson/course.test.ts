import { expect, test } from 'vitest';
import { filesWanted, importLab } from '../index.ts';
import { parseLab } from '../../format/read-lab.ts';
import { headingsOf, pagesOfLesson } from '../../lab/document.ts';
import type { Lab } from '../../lab/lab.ts';

type Files = Record<string, string>;
const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\`\n`;
const LS = fence('sh', 'ls');
const labOf = (files: Files) => parseLab('x', importLab(new Map(Object.entries(files)))!.text);
const partsOf = ({ steps }: Lab) => steps.flatMap(({ parts }) => parts);
/** The commands and files. */
const actionsOf = (files: Files) =>
  partsOf(labOf(files)).flatMap((part) => {
    if (part.kind === 'file') return `${part.file.path}: ${part.file.text.trim()}`;
    return part.kind === 'command' ? part.command.text : [];
  });
const textOf = (lab: Lab) =>
  partsOf(lab)
    .map((part) => (part.kind === 'prose' ? part.markdown : `(${part.kind})`))
    .join('\n')
    .replace(/\n+/g, '\n');
const page = (title: string, head = '') => `${head && `---\n${head}\n---\n`}# ${title}\n\n${LS}`;
const contentsOf = (files: Files) =>
  pagesOfLesson(labOf(files)).map(({ chapters, title }) => [...chapters, title].join(' > '));

const ABC = { 'a.md': page('A'), 'b.md': page('B'), 'c.md': page('C') };
const inFolder = (folder: string, files: Files) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
const NAV = 'x: !!python/name:a.b\nnav:\n  - c.md\n  - Part:\n    - Bee: b.md\n    - gone.md\n';
const SUMMARY = '# Summary\n\n* [C](c.md)\n  * [A](./a.md#top)\n\n## More\n\n* [B](b.md)\n';

test.each<[string, Files, string[]]>([
  [
    'mkdocs.yml',
    { 'mkdocs.yml': NAV, 'README.md': page('R'), ...inFolder('docs', ABC) },
    ['C', 'Part > B', 'docs > A'],
  ],
  ['the mkdocs.yml above', { '../mkdocs.yml': NAV, ...ABC }, ['C', 'Part > B', 'A']],
  ['.pages', { '.pages': 'nav:\r\n  - c.md\r\n  - ...\r\n  - a.md', ...ABC }, ['C', 'B', 'A']],
  ['SUMMARY.md', { 'SUMMARY.md': SUMMARY, ...ABC }, ['C', 'C > A', 'More > B']],
  [
    "an index page's list",
    { 'index.md': `${page('I')}1. [C](c.md)\n2. [A](a)`, ...ABC },
    ['I', 'C', 'A', 'B'],
  ],
  ['no single link', { 'index.md': `${page('I')}- [C](c.md)`, ...ABC }, ['I', 'A', 'B', 'C']],
  [
    "the weights of Hugo's chapters",
    {
      'one/_index.md': page('One', 'weight: 2'),
      'two/_index.md': '---\ntitle: Two\nweight: 1\n---',
      'two/a.md': page('A'),
    },
    ['Two > A', 'One'],
  ],
  [
    'numbers',
    { '1.md': page('A'), '2-x/README.md': page('B'), '10.md': page('C') },
    ['A', 'B', 'C'],
  ],
])('pages are ordered by %s', (_, files, contents) => {
  expect(contentsOf(files)).toEqual(contents);
});

test.each([
  '--8<-- "docs/code/app.py"',
  '{{#include code/app.py}}',
  '{% include_relative code/app.py %}',
  '{{% include "code/app.py" %}}',
])('%s is the file if that is at hand, and otherwise gets no button', (include) => {
  const lesson = { 'a.md': fence('python title="app.py"', include) + LS };
  const app = { 'code/app.py': 'if a:\r\n  b("{{ site.c }}")\r\n' };
  expect(actionsOf({ ...lesson, ...app })).toEqual([
    '/root/app.py: if a:\n  b("{{ site.c }}")',
    'ls',
  ]);
  expect(actionsOf(lesson)).toEqual(['ls']);
  expect(labOf(lesson).intro).toMatch(/Not imported.*code\/app.py/);
});

test('an included page keeps its own lines, and is no page of the course', () => {
  const lab = labOf({
    'a.md': `# A\n\n{% include_relative b.md %}\n\n${LS}`,
    'b.md': `---\ntitle: B\n---\n${fence('sh', 'pwd')}\n{% include_relative b.md %}`,
  });
  const sources = partsOf(lab).flatMap((part) => ('command' in part ? part.command.source : []));
  expect([sources[0], sources.at(-1)]).toEqual([
    { file: 'b.md', line: 5 },
    { file: 'a.md', line: 6 },
  ]);
  expect(pagesOfLesson(lab)).toHaveLength(1);
});

test('a part of a file is shown, but not written', () => {
  const files = {
    'a.md': fence('python title="b.py"', '{{#include b.py:main}}') + LS,
    'b.py': 'one()\n# ANCHOR: main\ntwo()\n# ANCHOR_END: main\n',
  };
  expect(textOf(labOf(files))).toBe('```python title="b.py"\ntwo()\n```\n(command)');
});

test.each(['../a.py', '/../a.py', 'b/../../a.py', '..\\a.py', '%2e%2e/a.py'])(
  "an include of %s can't leave the lesson's folder",
  (path) => {
    const lesson = { 'a.md': fence('python title="a.py"', `--8<-- "${path}"`) + LS };
    expect(actionsOf({ ...lesson, '../a.py': 'secret' })).toEqual(['ls']);
    expect([...filesWanted(new Map(Object.entries(lesson)))].join()).not.toContain('..');
  },
);

const FROM = 'FROM golang:{{% param "go" %}}';

test.each<[string, string[]]>([
  [fence('dockerfile title="Dockerfile"', FROM), []],
  [
    `---\nparams:\n  go: "1.23"\n---\n${fence('dockerfile title="Dockerfile"', FROM)}`,
    ['/root/Dockerfile: FROM golang:1.23'],
  ],
  [fence('sh', 'docker pull a:{{ site.version }}'), ['docker pull a:<version>']],
  [fence('sh', 'docker pull a:{{< version >}}'), []],
  [fence('sh', 'docker ps --format {{ "{{ .ID " }}}}'), ['docker ps --format {{ .ID }}']],
  [fence('sh', 'docker ps --format {{.ID}} # (1)!'), ['docker ps --format {{.ID}}']],
  [`{% raw %}\n${fence('sh', 'echo {{ site.a }}')}{% endraw %}`, ['echo {{ site.a }}']],
  [
    fence('html title="a.html"', '<p>\n{% include "b.html" %}'),
    ['/root/a.html: <p>\n{% include "b.html" %}'],
  ],
  [
    fence('js title="a.js"', '// highlight-next-line\na() // [!code --]\nb() // [!code ++]'),
    ['/root/a.js: b()'],
  ],
  ['```sh\npwd\n```{{exec}}\n\n## Next\n', ['pwd']],
  [`<TabItem value="Windows">\n\n${fence('sh', 'pwd')}\n</TabItem>`, []],
  [
    `Add these:\n\n{{< files name="app" >}}\n{{< file path=".env" status="new" >}}\n${fence('text', 'A=1')}{{< /file >}}\n{{< /files >}}`,
    ['/root/app/.env: A=1'],
  ],
])("a site's markup is never typed or written: %j", (text, actions) => {
  expect(actionsOf({ 'a.md': `${text}\n${LS}` })).toEqual([...actions, 'ls']);
});

test.each([
  ['<Tabs>\n<TabItem value="Windows">\n%\n</TabItem>\n</Tabs>'],
  ['<Tabs>\n  <TabItem value="win" default>\n%\n  </TabItem>\n</Tabs>'],
  ['<Tab title="Command Prompt">\n%\n</Tab>'],
  ['=== "Windows"\n\n    %'],
  ['/// tab | Windows\n%\n///'],
  ['{{< tabs >}}\n{{< tab name="Windows (Git Bash)" >}}\n%\n{{< /tab >}}\n{{< /tabs >}}'],
  ['{{% tab "PowerShell" %}}\n%\n{{% /tab %}}'],
  ['{% tabs %}\n{% tab title="Windows" %}\n%\n{% endtab %}\n{% endtabs %}'],
  ['{% tabs os %}\n{% tab os Windows %}\n%\n{% endtab %}\n{% endtabs %}'],
  ['{{#tabs }}\n{{#tab name="Windows" }}\n%\n{{#endtab }}\n{{#endtabs }}'],
  [':::: tabs\n::: tab Windows\n%\n:::\n::::'],
  ['::::{tab-set}\n:::{tab-item} Windows\n%\n:::\n::::'],
  ['<details>\n<summary>On Windows</summary>\n\n%\n</details>'],
  ['!!! note "For Windows users"\n\n    %'],
])('no block in %j gets a button, unless it is for Linux', (markup) => {
  const body = `${fence('sh', 'pwd')}\nThen:\n\n${fence('sh', 'id')}`;
  const text = markup.replace(/^( *)%$/m, (_, indent: string) => body.replace(/^/gm, indent));
  const lesson = (own: string) => ({ 'a.md': `${own}\n\n${LS}` });
  expect(actionsOf(lesson(text))).toEqual(['ls']);
  expect(textOf(labOf(lesson(text)))).toMatch(/^::: \w+ \w[^{}<]*\n:::\n\(command\)$/);
  const linux = text.replace(/win(dows)?|Command Prompt|PowerShell/i, 'Linux');
  expect(actionsOf(lesson(linux))).toEqual(['pwd', 'id', 'ls']);
});

test("a page's headings keep their ranks, until the lab's author rewords a step", () => {
  const text = `# T\n\n# A\n\n### B\n\n${LS}\n### C\n\n${LS}\n# D\n\n${LS}`;
  const lab = importLab(new Map([['a.md', text]]))!.text;
  const outline = (own: string) =>
    parseLab('x', own)
      .steps.flatMap(headingsOf)
      .map(({ level, text }) => `${level}${text}`);
  expect(outline(lab)).toEqual(['2A', '3B', '3C', '2D']);
  expect(outline(lab.replace('\n## C\n', '\n## New\n'))).toEqual(['2A', '3B', '3New', '2D']);
});

const BOXED = `Text.\n\n${LS}`;
const indented = BOXED.replace(/^(?=.)/gm, '    ');

test.each([
  [`!!! warning\n${indented}`, 'warning Warning'],
  [`??? tip "Why"\n\n${indented}`, 'details Why'],
  [`:::tip[Fast]\n${BOXED}:::`, 'tip Fast'],
  [`{{% notice info %}}\n${BOXED}{{% /notice %}}`, 'note'],
  [`{% hint style="danger" %}\n${BOXED}{% endhint %}`, 'warning'],
  [
    `<details>\n<summary>The <b>answer</b></summary>\n\n${BOXED}</details>`,
    'details The <b>answer</b>',
  ],
  [`<Tabs>\n<TabItem value="a" label="Linux">\n${BOXED}</TabItem>\n</Tabs>`, 'tab Linux'],
])('a box reaches around its commands: %j', (text, line) => {
  expect(textOf(labOf({ 'a.md': `${text}\nAfter.` }))).toBe(
    `::: ${line}\nText.\n(command)\n:::\nAfter.`,
  );
});

test('code groups are tabs, a box can be only a label, and a heading divides a box', () => {
  const group = `::: code-group\n${fence('sh [A]', 'ls')}${fence('sh [B]', 'pwd')}:::`;
  expect(textOf(labOf({ 'a.md': `${group}\n!!! note "Done"` }))).toBe(
    '::: tab A\n(command)\n:::\n::: tab B\n(command)\n:::\n::: note Done\n:::',
  );
  expect(textOf(labOf({ 'a.md': `${LS}::: tip\nOne.\n\n## B\n\nTwo.\n:::` }))).toBe(
    '(command)\n::: tip Tip\nOne.\n:::\n::: tip Tip\nTwo.\n:::',
  );
});

const PNG = 'data:image/png;base64,AAAA';

test.each([
  ['![A](../img/a%20b.png "Title")', '![A](picture-1)'],
  ['<div>\n    <img src="/img/a b.png" alt="A" onerror="x()">\n</div>', '![A](picture-1)'],
  ['{{< figure src="../img/a b.png" alt="A" >}}', '![A](picture-1)'],
  [`![A](${PNG})`, '![A](picture-1)'],
  ['![A](gone.png)', '![A](gone.png)'],
  ['[`B`](../b/#top), [C](c.md)', '[`B`](b.md#top), C'],
  ['[B]({{< ref "/b.md" >}}) <a href="../b.html">B</a>', '[B](b.md) [B](b.md)'],
  ['[A][1] b[^2]\n\n[1]: https://a.org/(b)', '[A](https://a.org/%28b%29) b<sup>2</sup>'],
  ['Image\n:   A template.', '<b>Image</b><br>A template.'],
  ['++ctrl+c++ in C++ or `++a++`', '<kbd>Ctrl</kbd>+<kbd>C</kbd> in C++ or `++a++`'],
])('prose keeps what a reader needs: %j', (text, kept) => {
  const lab = labOf({ '1/a.md': `${LS}\n${text}`, 'b.md': LS, 'img/a b.png': PNG });
  expect(textOf(lab).split('\n')[1]).toBe(kept);
  const images = lab.steps.flatMap((step) => step.images ?? []);
  expect(images).toEqual(kept.includes('picture-1') ? [['picture-1', PNG]] : []);
});

test.each([
  ['One.\r\n\r\nLe caf\ufffd.', /^b.md:3: this line contains invalid UTF-8/],
  ['#\0 \0B\0', /^b.md:1: this file is binary or UTF-16/],
  [`One.\r${'a'.repeat(4001)}\rTwo.`, /^b.md:2: a line of the text has more than 4,000/],
])("a page that can't be read is named with its line", (text, message) => {
  expect(() => labOf({ 'a.md': LS, 'b.md': text })).toThrow(message);
});

test('a broken navigation is refused', () => {
  expect(() => labOf({ ...ABC, '.pages': 'title: A\nnav: [a.md' })).toThrow(/^.pages:2: /);
});

const ANSWER = `# Answer\n\n${fence('sh', 'echo secret')}`;
const headed = (head: string) => `---\n${head}\n---\n${ANSWER}`;
const INDEX = { 'index.md': page('I') };
const HUGO = { 'hugo.toml': 'title = "T"', 'content/_index.md': page('I') };
const MKDOCS = (more: string) => ({ 'mkdocs.yml': more, 'docs/index.md': page('I') });
const BOOK = {
  'book.toml': '[book]',
  'src/SUMMARY.md': '- [I](i.md)\n<!-- - [A](a.md) -->',
  'src/i.md': page('I'),
};

test.each<[string, Files]>([
  ['a draft in TOML', { ...INDEX, 'a.md': `+++\r\nDraft = true\r\n+++\r\n${ANSWER}` }],
  ['a draft in YAML', { ...INDEX, 'a.md': `\ufeff${headed('title: a: b\ndraft: "true" # yet')}` }],
  ['a draft in JSON', { ...INDEX, 'a.md': `{\n  "draft": true\n}\n${ANSWER}` }],
  [
    'a cascaded draft',
    {
      ...HUGO,
      'content/b/_index.md': '+++\n[cascade]\ndraft = true\n+++',
      'content/b/a.md': ANSWER,
    },
  ],
  ['a future page', { ...HUGO, 'content/a.md': headed('date: 2999-01-01') }],
  [
    "a draft's resource",
    { ...HUGO, 'content/a/index.md': headed('draft: true'), 'content/a/b.md': ANSWER },
  ],
  ['published: false', { ...INDEX, 'a.md': headed('published: false') }],
  ['_drafts', { ...INDEX, '_drafts/a.md': ANSWER }],
  ["Jekyll's exclude", { ...INDEX, '_config.yml': 'exclude: [answers]', 'answers/a.md': ANSWER }],
  [
    "Jekyll's defaults",
    {
      ...INDEX,
      '_config.yml': 'defaults:\n- scope: {path: b}\n  values: {published: false}',
      'b/a.md': ANSWER,
    },
  ],
  ['exclude_docs', { ...MKDOCS('exclude_docs: |\n  a*.md'), 'docs/b/a1.md': ANSWER }],
  [
    'draft_docs',
    { ...MKDOCS('draft_docs: |\n  b/\nnav: [index.md, b/a.md]'), 'docs/b/a.md': ANSWER },
  ],
  ['a page beside docs', { ...MKDOCS('site_name: S'), 'a.md': ANSWER }],
  [
    'srcExclude',
    {
      ...INDEX,
      '.vitepress/config.mts': "export default { srcExclude: ['**/a.md'] }",
      'b/a.md': ANSWER,
    },
  ],
  ["a page outside mdBook's summary", { ...BOOK, 'src/a.md': ANSWER }],
  ["Docusaurus's partial", { 'index.mdx': page('I'), '_a.mdx': ANSWER }],
  [
    "a draft's include",
    { ...INDEX, 'b.md': '---\ndraft: true\n---\n--8<-- "a.md"', 'a.md': ANSWER },
  ],
  ["Liquid's comment", { 'index.md': `${page('I')}{%- comment -%}\n${ANSWER}{% endcomment %}` }],
  [
    "Hugo's comment",
    { 'index.md': `${page('I')}{{< comment >}}\n${ANSWER}{{< /comment >}} {{/* secret */}}` },
  ],
  ["MDX's comment", { 'index.mdx': `${page('I')}{/*\n${ANSWER}*/}` }],
  ["Jinja's comment", { 'index.md': `${page('I')}{#\n${ANSWER}#}` }],
  ['a comment in plain text', { 'index.md': '# I\n\nText. {/* secret */}' }],
  [
    "a comment in Play with Docker's post",
    { 'a.md': `${fence('.term1', 'ls')}{% comment %}secret{% endcomment %}` },
  ],
])('%s stays hidden, and unnamed', (_, files) => {
  const { text } = importLab(new Map(Object.entries(files)))!;
  expect(text).not.toMatch(/secret|Answer|a1?\.md|Not imported/);
});

test.each<[string, Files]>([
  ['no menu lists', { ...MKDOCS('nav: [index.md]'), 'docs/a.md': ANSWER }],
  ['is unlisted', { ...INDEX, 'a.md': headed('unlisted: true\ndraft: false') }],
  [
    'Hugo is told to build',
    { ...HUGO, 'hugo.toml': 'buildDrafts = true', 'content/a.md': headed('draft: true') },
  ],
  ["has another generator's mark", { ...INDEX, '_config.yml': '', 'a.md': headed('draft: true') }],
  ['a pattern takes back', { ...MKDOCS('exclude_docs: |\n  *.md\n  !a.md'), 'docs/a.md': ANSWER }],
  [
    'a draft includes, and another page links to',
    {
      'index.md': `${page('I')}[A](a.md)`,
      'b.md': '---\ndraft: true\n---\n--8<-- "a.md"',
      'a.md': ANSWER,
    },
  ],
  ['is opened by itself', { 'a.md': headed('draft: true') }],
  ['only looks commented out', { 'a.md': `## A {#a}\n\n\`{#\` ${'${#a}'}\n\n${ANSWER}\n\`#}\`` }],
])('a page that %s stays', (_, files) => {
  expect(actionsOf(files)).toContain('echo secret');
});

test.each<[Files, string[]]>([
  [
    { 'a.md': fence('dockerfile title="Dockerfile"', 'FROM alpine # (1)') },
    ['/root/Dockerfile: FROM alpine'],
  ],
  [{ 'a.md': fence('sh', 'docker run \\ # (1)\n  # (2)\n  nginx') }, ['docker run \\\n  nginx']],
  [
    {
      'a.mdx': `import Setup from './_setup.mdx';\n\n<Setup />\n\n${LS}`,
      '_setup.mdx': fence('sh', 'pwd'),
    },
    ['pwd', 'ls'],
  ],
  [{ 'a.md': `<!--@include: ./b/c.md-->\n\n${LS}`, 'b/c.md': fence('sh', 'pwd') }, ['pwd', 'ls']],
  [
    {
      'a.md': `--8<--\nc.md\n; gone.md\n\nb.md\n--8<--\n\n${LS}`,
      'b.md': fence('sh', 'id'),
      'c.md': fence('sh', 'pwd'),
    },
    ['pwd', 'id', 'ls'],
  ],
])('documented markup is read: case %#', (files, actions) => {
  expect(actionsOf(files)).toEqual(actions);
  expect(pagesOfLesson(labOf(files))).toHaveLength(1);
  expect(labOf(files).intro).not.toContain('Not imported');
});

test("Jekyll's relative_url gives a picture's path", () => {
  const lab = labOf({
    'b/a.md': `${LS}\n![A]({{ '/img/a.png' | relative_url }})`,
    'img/a.png': PNG,
  });
  expect([textOf(lab), lab.intro]).toEqual(['(command)\n![A](picture-1)', '']);
});

test("Docusaurus's categories order and name their chapters", () => {
  const files = {
    'advanced/_category_.yml': 'position: 3',
    'advanced/a.md': page('A'),
    'basics/_category_.json': '{ "label": "First steps", "position": 2 }',
    'basics/b.md': page('B'),
    'intro.md': page('I', 'sidebar_position: 1'),
  };
  expect(contentsOf(files)).toEqual(['I', 'First steps > B', 'advanced > A']);
});

test.each([
  ['{{< youtube a >}}', '`{{< youtube >}}`'],
  ['{% youtube a %}', '`{% youtube %}`'],
  ['{{#playground a.rs}}', '`{{#playground}}`'],
  ['Use {{ config.version }}.', '`{{ config.version }}`'],
  ['<Quiz id="1" />', '`<Quiz>`'],
  ['See {% include a.html %} here.', 'the included file a.html'],
  ['--8<-- "b.txt"', 'the included file c.txt'],
  ['<!-- drydock skip -->', 'the comment at a.md:1'],
  ['<!-- drydok: skip -->', 'the comment at a.md:1'],
  ['<!— drydock: skip —>', 'the comment at a.md:1'],
])('%s is listed as not imported', (text, listed) => {
  const files = { 'a.md': `${text}\n\n${LS}`, 'b.txt': '--8<-- "c.txt"' };
  expect(importLab(new Map(Object.entries(files)))!.left).toEqual([
    expect.stringContaining(listed),
  ]);
});

test("markup that is understood, or is only quoted, isn't listed", () => {
  const text = `<!-- docker is fun -->\n<!-- drydock: skip -->\n${LS}\n{{< tabs >}}\n{{< tab "A" >}}\n\`{{ a }}\` \`<Quiz />\` {{.ID}}\n{{< /tab >}}\n{{< /tabs >}}\n${LS}`;
  expect(importLab(new Map([['a.md', text]]))!.left).toEqual([]);
});
