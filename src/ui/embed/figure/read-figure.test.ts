import { expect, test } from 'vitest';
import { articleHtml } from '../article/article-html.ts';
import { figuresOf, readTalk } from '../talk/read-talk.ts';
import { commandsOf, filled, positionsAtStart } from './figure.ts';

const HEAD = '---\nformat: 2\ntype: article\n---\n';
const block = (lines: string, attributes = '') => `~~~cluster ${attributes}\n${lines}\n~~~\n`;
const figureIn = (text: string) => figuresOf(readTalk(text))[0]!;
const LINES = `docker run {flags} nginx
Choice: Network {flags} Its own = | The host's = --network=host
slider: CPUs {cpus} 1 from 0.5 to 1.5 by 0.25
docker update --cpus {cpus} --label a={{cpus}} \${cpus}
wait 1s
click: power node2
expect: node1 is switched on
try: cpus 0.75
then: node2
then: wait 1.5s
expect for 3s: node2 is switched off`;

test('controls, their commands and the claims', () => {
  const { figure, trials } = figureIn(HEAD + block(LINES));
  expect(figure.controls[1]).toMatchObject({ initial: 2, options: { length: 5 } });
  expect(figure.switchable).toEqual(['node2']);
  expect(commandsOf(figure, 0, [0, 2])).toEqual(['docker run nginx']);
  expect(filled(figure.setup, figure, [1, 2])).toBe('docker run --network=host nginx');
  expect(commandsOf(figure, 1, [0, 1])).toEqual([
    'docker update --cpus 0.75 --label a={{cpus}} ${cpus}',
  ]);
  expect(positionsAtStart(figure, [1, 4])).toEqual([1, 2]);
  expect(trials).toMatchObject([
    [{ kind: 'claim', timing: 'within', seconds: 120, line: 12 }],
    [{ index: 1, position: 1 }, { node: 'node2' }, { seconds: 1.5 }, { timing: 'for', seconds: 3 }],
  ]);
});

test('a BOM and CRLF change nothing', () => {
  const text = HEAD + block(LINES);
  expect(readTalk(`\ufeff${text.replaceAll('\n', '\r\n')}`)).toEqual(readTalk(text));
});

test.each(['\t', '\u00a0', '  '])('%j counts as a space outside commands', (space) => {
  const lines = `${LINES.replace(/Choice.*/, 'button: Go\nls')}\ntry: Go`;
  const odd = lines.replace(/^(?:button|slider|click|try|then):.*|^expect.*: /gm, (line) =>
    line.replaceAll(' ', space),
  );
  expect(readTalk(HEAD + block(odd))).toEqual(readTalk(HEAD + block(lines)));
});

test.each([
  ['', 'button: Go', 'needs a label, and commands'],
  ['', 'slider: N {n} 1 from 1 to 3', 'use {n}'],
  ['', 'slider: N {n} 5 from 1 to 3\necho {n}', 'write "slider:'],
  ['', 'slider: N {n} 1 from 1 to 999\necho {n}', 'at most 101'],
  ['', 'slider: N {n} 1 from 1 to 3 by 0\necho {n}', 'write "slider:'],
  ['', 'choice: N {n} one\necho {n}', 'two to four'],
  ['', 'button: A\nls\nbutton: B\nls\nbutton: C\nls', '2 controls'],
  ['', 'click: power node9', 'no node9'],
  ['', 'click: power\nls', 'put commands at the top'],
  ['', 'button: Crash\nls\ntry: Crush', 'did you mean "crash"'],
  ['', 'expect for ever: x', 'in seconds'],
  ['', 'expect for 1000000s: x', 'less than 1000 seconds'],
  ['', 'try: wait 1000s', 'less than 1000 seconds'],
  ['', '> A moment', 'not moments'],
  ['nodes=101', '', '100 nodes'],
  ['nodes=8', 'click: power', 'at most 7'],
  ['raft terminal', '', 'a figure shows'],
  ['raft show=load', '', 'use logs'],
  ['zoom=2', '', 'no effect in a figure'],
  ['height=60vh', '', 'pixels'],
])('an error: %s %j', (attributes, lines, text) => {
  expect(readTalk(HEAD + block(lines, attributes)).problems).toMatchObject([
    { isError: true, text: expect.stringContaining(text) },
  ]);
});

test('a talk has figures only in format 2', () => {
  const text = block('button: Go\nls');
  expect(figureIn(`---\nformat: 2\n---\n${text}`).figure.controls).toHaveLength(1);
  expect(readTalk(text)).toMatchObject({
    slides: [[{ attributes: { commands: 'button: Go\nls\n' } }]],
    problems: [{ isError: false, text: expect.stringContaining('"format: 2"') }],
  });
  expect(readTalk(`---\ntype: article\n---\n${text}`).article).toBeUndefined();
});

test('an author’s text stays text', () => {
  const evil = `<img src=x onerror="1">$&`;
  const lines = `choice: ${evil} {a} ${evil.replaceAll('=', '')} | b\necho {a} '${evil}'`;
  const text = `---\nformat: 2\ntype: article\ntitle: a ${evil}\nsummary: a ${evil}\n---\n## ${evil}\n## B\n${block(lines, `caption='${evil}' id='${evil}'`)}[a](javascript:1)`;
  const talk = readTalk(text);
  expect(figuresOf(talk)[0]!.figure.controls).toHaveLength(1);
  expect(articleHtml(talk, { root: './' })).not.toMatch(/<img src=x|onerror="|href="javascript/);
});

test('a translation keeps the anchors, and links lead to the site', () => {
  const talk = readTalk(`${HEAD}## One\n\n## Two\n\n[Lab](?lab=x)`);
  const html = articleHtml(talk, { root: '../', translate: (text) => text.replace('One', 'Uno') });
  expect(html).toContain('<li><a href="#one">Uno</a></li>');
  expect(html).toContain('<h2 id="one">Uno</h2>');
  expect(html).toContain('<p class="onward"><a href="../?lab=x">');
  expect(articleHtml(talk, { root: './', language: 'es' })).toContain('./?lang=es&amp;lab=x');
});
