import { expect, test } from 'vitest';
import { RandomStream } from '../../lib/base/index.ts';
import { IS_GATE } from '../../testing/sample.ts';
import { readLab } from '../format/read-lab.ts';
import { needsScript } from '../authoring/needs.ts';
import { importLab } from './index.ts';

const F = '```';
const PIECES = [
  '\n',
  '\n',
  '\n\n',
  '\r\n',
  ' ',
  '`',
  F,
  `${F}\n`,
  `\n${F}bash\n`,
  `\n${F}.term2\n`,
  '\n~~~\n',
  '{{exec}}',
  '{{execute T2}}',
  '{{execute HOST2 interrupt}}',
  '{{copy}}',
  '{{open}}',
  '\\',
  '`ls`{{exec}}',
  '`cd a`{{exec}}',
  '`touch b`{{exec}}',
  '`cat <<E`{{exec}}',
  '`^C`{{execute ctrl-seq}}',
  '<details><summary>Solution</summary>',
  '</details>',
  '<pre>',
  '</pre>',
  '<!--',
  '-->',
  '<pre class="file" data-filename="a b" data-target="insert">',
  '<pre class="file" data-filename="b">',
  '\n## Two\n',
  '\n---\n',
  '\n.lab[\n',
  '\n]\n',
  '>>Which?<<\n',
  '(*) this\n',
  '{:.quiz}\n',
  'Create `a.js`:\n',
  'FROM alpine',
  'docker run -it ubuntu',
  'exit',
  `${F}key ^C${F}`,
  `\n${F}setup\n`,
  `\n${F}check\n`,
  '# note',
  '> ',
  '\n1.  ',
  '\n- ',
  '\n    ',
  `${F}setup node1\n`,
  '~~~chaos\n',
  '\n===\n',
  '\t',
  '\n>><<\n(*) a\n',
  '\n>>Why?<<\n= a\n',
  '\n{:.quiz}\n- (x) a\n',
  '\n{:.quiz}\nOr (x)?\n',
];
const INDEX = JSON.stringify({ details: { intro: { text: 'b.md' }, steps: [{ text: 'a.md' }] } });

test('any lesson becomes a lab without errors, and its prose never triggers setup', () => {
  for (let seed = 1; seed <= (IS_GATE ? 200 : 1000); seed++) {
    const random = new RandomStream(seed, 'lesson');
    const some = () =>
      Array.from({ length: random.below(25) }, () => PIECES[random.below(PIECES.length)]).join('');
    for (const files of [
      { 'index.json': INDEX, 'a.md': some(), 'b.md': some() },
      { 'post.md': `---\nterms: 2\n---\n${some()}` },
      { 'chapter.md': `# One\n.lab[\n${some()}\n]\n${some()}` },
    ]) {
      const { text } = importLab(new Map(Object.entries(files)))!;
      const { lab, problems } = readLab('x', text.replace('---\n', '---\nformat: 2\n'));
      const told = JSON.stringify(files);
      expect(
        problems.filter(({ isError }) => isError).map((problem) => `${problem.text} ${told}`),
      ).toEqual([]);
      expect(
        lab!.steps.flatMap(({ setup }) => setup),
        told,
      ).toEqual([]);
      needsScript(lab!);
    }
  }
});

const MARKUP = [
  '\n$ ',
  '\n$ docker stop <id>\n',
  `\n${F}sh\ncat <<E\n`,
  '\n\n    ls "\n',
  '\n:::tip ',
  '\n=== "Windows"\n',
  '\n{{< tab >}}\n',
  '\n{% highlight setup %}\n',
  '{% raw %}',
  '<br>',
  '<b>',
  '`<b>``setup\n',
  '\na|b\n-|-\n',
  '\n## A {#a}\n',
  '\u0003',
  '\u2028',
];

test('any Markdown becomes a lab that does nothing by itself, and cites the right lines', () => {
  const pieces = [
    ...PIECES.filter((piece) => !/setup|check|chaos|term|lab/.test(piece)),
    ...MARKUP,
  ];
  for (let seed = 1; seed <= (IS_GATE ? 150 : 500); seed++) {
    const random = new RandomStream(seed, 'markdown');
    const some = Array.from(
      { length: random.below(40) },
      () => pieces[random.below(pieces.length)],
    );
    const source = `${F}\nls\n${F}\n${some.join('')}`;
    const told = JSON.stringify(source);
    const { lab, problems } = readLab('x', importLab(new Map([['a.md', source]]))!.text);
    const acts = lab!.steps.flatMap(({ setup, checks }) => [...setup, ...checks]);
    expect([...problems.filter(({ isError }) => isError), ...lab!.setup, ...acts], told).toEqual(
      [],
    );
    for (const part of lab!.steps.flatMap(({ parts }) => parts)) {
      if (part.kind !== 'command') continue;
      const { text, source: at } = part.command;
      expect(text, told).not.toMatch(/[^\P{Cc}\n]/u);
      expect(source.split('\n')[at!.line - 1], told).toContain(/^\w{0,2}/.exec(text)![0]);
    }
  }
});

const SITE_MARKUP = [
  '\n!!! note\n    ',
  '\n??? tip "A"\n',
  '\n:::\n',
  '\n::: code-group\n',
  `\n${F}sh [A]\n`,
  `\n${F}yaml title="a.yml"\n`,
  '\n<details>\n',
  '\n<summary>A</summary>\n',
  '\n</details>\n',
  '\n{{< /tab >}}\n',
  '\n{{< file path="a" >}}\n',
  '\n--8<-- "b.md"\n',
  '\n--8<-- "c.txt:1:2"\n',
  '\n{{#include gone}}\n',
  '\n<<< c.txt\n',
  '\n<!--@include: b.md{2,}-->\n',
  '\n--8<--\nb.md\n--8<--\n',
  '{% comment %}',
  '{% endcomment %}',
  '{/* a */}',
  '\necho {{% param "a" %}}\n',
  '![a](d.png)',
  '[b](b.md)',
  '\n[^1]: ',
  '++a++',
];

test("any site's markup becomes a lab, whatever its line endings, and is never typed or written", () => {
  const pieces = [
    ...PIECES.filter((piece) => !/setup|check|chaos|term|lab|\r/.test(piece)),
    ...MARKUP.filter((piece) => !/raw|setup/.test(piece)),
    ...SITE_MARKUP,
    ...SITE_MARKUP,
  ];
  for (let seed = 1; seed <= (IS_GATE ? 50 : 300); seed++) {
    const random = new RandomStream(seed, 'site');
    const some = () =>
      Array.from({ length: random.below(30) }, () => pieces[random.below(pieces.length)]).join('');
    const texts = { 'a.md': `${F}\nls\n${F}\n${some()}`, 'b.md': some(), 'c.txt': 'pwd\nid\n' };
    const told = JSON.stringify(texts);
    const [text, ...others] = ['\n', '\r\n', '\r'].map((end) => {
      const files = Object.entries(texts).map(
        ([name, own]) =>
          [name, (end === '\n' ? '' : '\ufeff') + own.replaceAll('\n', end)] as const,
      );
      return importLab(new Map([...files, ['d.png', 'data:image/png;base64,AAAA']]))!.text;
    });
    expect(others, told).toEqual([text, text]);
    const { lab, problems } = readLab('x', text!);
    expect([...problems.filter(({ isError }) => isError), ...lab!.setup], told).toEqual([]);
    const actions = lab!.steps.flatMap(({ parts }) => parts).filter(({ kind }) => kind !== 'prose');
    expect(JSON.stringify(actions), told).not.toMatch(/8<--|\{\{[#%<]/);
  }
});

test('handles a maximum-size lesson full of unclosed delimiters', { tags: ['slow'] }, () => {
  const openings = [`${F}bash`, `${F}key`, `${F}.term1`, '`cat <<E`{{exec}}', '{% raw %}', ' '];
  for (const line of openings.map((opening) => `${opening}\n`)) {
    const all = line.repeat(190_000 / line.length);
    for (const files of [
      { 'index.json': INDEX, 'a.md': all, 'b.md': '' },
      { 'post.md': `---\nterms: 2\n---\n${all}` },
      { 'chapter.md': `# One\n.lab[\n${all}]\n` },
    ]) {
      const { lab } = readLab('x', importLab(new Map(Object.entries(files)))!.text);
      expect(needsScript(lab!)).not.toContain('bash');
    }
  }
});
