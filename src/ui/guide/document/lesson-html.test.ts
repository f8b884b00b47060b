import { expect, test } from 'vitest';
import { KEPT_TAGS } from '../../../labs/index.ts';
import { importLab } from '../../../labs/import/index.ts';
import { readLab } from '../../../labs/texts.ts';
import { RandomStream } from '../../../lib/base/index.ts';
import { IS_GATE } from '../../../testing/sample.ts';
import { highlight } from './highlight.ts';
import { prosePieces } from './lesson-html.ts';
import { pictureFinder, stepFinder } from './surroundings.ts';

const HOME = new URL('https://course.example/docs/a.md');
const LS = '```bash\nls\n```\n\n';

/** Boxes are written as brackets. */
function htmlOf(text: string, allows = true): string {
  const files = new Map([
    ['a.md', LS + text],
    ['next.md', `${LS}## Más allá\n\nText.`],
    ['own.svg', 'data:image/svg+xml;base64,AAAA'],
  ]);
  const lab = readLab('x', importLab(files)!.text).lab!;
  const picture = pictureFinder(lab, HOME, 'https://drydock.example', () => allows);
  return lab.steps
    .slice(0, -2)
    .flatMap(({ parts }) => parts)
    .flatMap((part) =>
      part.kind === 'prose'
        ? prosePieces(part.markdown, { picture, step: stepFinder(lab), highlight })
        : [],
    )
    .map((piece) => {
      if (piece.kind === 'html') return piece.html;
      return piece.kind === 'open' ? `[${piece.box} ${piece.label}: ` : ']';
    })
    .join('')
    .replaceAll('\n', '');
}

test('a table, a warning, keys and an emoji read as on their site', () => {
  const table = '| Flag | Meaning |\n|---|---|\n| `-d` | In the background |\n';
  const warning = '!!! warning\n    Stop it with ++ctrl+c++.\n';
  const html = htmlOf(`${table}\n${warning}\n> :bulb: See [the next page](next.md).`);
  expect(html).toMatch(/<th>Flag<\/th>.*<td><code [^>]*>-d<\/code><\/td><td>In the background/);
  expect(html).toContain('[warning Warning: <p>Stop it with <kbd>Ctrl</kbd>+<kbd>C</kbd>.</p>]');
  expect(html).toContain('<p>\u{1f4a1} See <a href="?step=2" data-step="1">the next page</a>.</p>');
});

test.each([
  ['[a](next.md#mas-alla)', 'data-step="2"'],
  ['[a](https://b.org@c.org/d)', /target="_blank" rel="noopener noreferrer">a<small.*\(c.org\)/],
  ['https://b.org/c and app.py', '>https://b.org/c</a> and app.py'],
  ['[a](http://localhost:81)', /^<p>a \(<code[^>]*><button [^>]*"http:\/\/localhost:81"/],
  ['[a](http://192.168.0.1)', /^<p>a \(<code[^>]*>http:\/\/192.168.0.1<\/code>\)/],
  ['[a](javascript:alert(1)) <!-- b --> <id>', '<p>a  &lt;id&gt;</p>'],
  ['![a](own.svg)', 'alt="a" src="data:image/svg+xml;base64,AAAA"'],
  ['<img src="own.svg" width=90>', 'width="90"'],
  ['![a](img/b.png)', 'src="https://course.example/docs/img/b.png"'],
  ['![a](https://other.example/b.png) ![c](//other.example/d.png)', /^[^<]*(<(?!img)[^<]*)*$/],
  ['```yaml hl_lines="2"\na: 1\nb: "<"\n```', /<mark><span class="tok-\w+">b<.*&lt;/],
])('%j is shown as %s', (text, html) => {
  expect(htmlOf(text)).toMatch(html);
});

test("a picture that the site's policy blocks shows its alt text", () => {
  expect(htmlOf('![a](own.svg)![b](c.png)', false).replace(/<[^>]*>/g, '')).toBe('[a][b]');
});

const PIECES = [
  [
    '\n',
    '\n\n',
    '\r\n',
    ' ',
    '    ',
    '`',
    '"',
    "'",
    '<',
    '>',
    '&',
    '\\',
    '|',
    '\n-|-\n',
    '> ',
    '- ',
  ],
  [
    '[',
    ']',
    '![',
    '](',
    ')',
    '[a]',
    '\n[a]: ',
    '[^1]',
    '++a++',
    ':bulb:',
    '\ue0000;',
    '<!--',
    '-->',
  ],
  ['javascript:a', 'https://other.example/a.png', '//other.example', 'http://localhost', 'own.svg'],
  ['<script>', '<svg onload=a>', '<img src="', '<a href="', '<b onclick=a>', '<td style="a">'],
  ['\n!!! note ', '\n::: tip ', '\n:::\n', '\n=== "', '\n<details><summary>', '</summary>\n'],
  ['\n</details>\n', '\n```yaml title="', '\n```\n', '<iframe src=a>', 'data:text/html,a'],
].flat();
const TAGS = [...KEPT_TAGS, ...'p pre blockquote h\\d hr s small span a img button'.split(' ')];
const ATTRIBUTES = [
  '(?:class|translate|tabindex|start|alt|width|type|target|rel|loading|crossorigin|referrerpolicy|data-\\w+)="[^"<>]*"',
  'href="(?:https?://|\\?step=)[^"<>]*"',
  'src="(?:data:image/|https://course\\.example/)[^"<>]*"',
];
const HARMLESS = new RegExp(`</?(?:${TAGS.join('|')})(?: (?:${ATTRIBUTES.join('|')}))*>`, 'g');

test('no lesson gets a script, a style or a load from another origin into the page', () => {
  for (let seed = 1; seed <= (IS_GATE ? 100 : 1000); seed++) {
    const random = new RandomStream(seed, 'html');
    const text = Array.from({ length: 30 }, () => PIECES[random.below(PIECES.length)]).join('');
    expect(htmlOf(text).replace(HARMLESS, ''), JSON.stringify(text)).not.toContain('<');
  }
});
