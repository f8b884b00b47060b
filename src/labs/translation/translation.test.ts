import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPo, writePo } from '../../i18n/po.ts';
import { examOf } from '../../testing/class/small-exam.ts';
import { partsOf, studentCopy, type Assignment } from '../class/index.ts';
import { markdownHtml } from '../format/markdown-html.ts';
import { parseLab } from '../format/read-lab.ts';
import { contentOf } from './load.ts';
import { demoOverlayOf, filledFor, overlayOf } from './overlay.ts';
import { passageProblem } from './passage-problem.ts';
import { labPassages } from './passages.ts';

const golden = (name: string) => readFileSync(`e2e/golden/samples/translated-lab/${name}`, 'utf8');
const TEXT = golden('lab.md');
const PO = golden('es.po');
const poOf = (source: string, translation: string) => writePo([{ source, translation }], 'es');

const EXAM: Assignment = {
  ...examOf(TEXT, [0]),
  labs: [
    {
      files: [
        ['lab.md', TEXT],
        ['es.po', PO],
      ],
      counted: [0],
      varies: { names: ['shop', 'blog'], ports: [8080, 8090], nodes: [] },
    },
  ],
};

test.each([1, 2])('in variation %d, only the changed passage stays English', (variation) => {
  const lab = parseLab('', TEXT, new Map(), variation);
  const overlay = overlayOf(`\ufeff${PO.replaceAll('\n', '\r\n')}`, [filledFor(lab)]);
  const sources = labPassages(lab).map(({ source }) => source);
  expect(sources.filter((source) => !overlay(source))).toEqual(['This sentence is new.']);
  expect(sources.map(overlay)).toContain(
    variation === 1 ? 'Inicia `shop` en el puerto 8080.' : 'Inicia `blog` en el puerto 8090.',
  );
});

test('a translation replaces a paragraph, and cannot start a block', () => {
  const overlay = overlayOf(poOf('One two.', '1. Uno'));
  const html = markdownHtml('One\ntwo. <!-- x -->\n\n- Three\n\n```\nOne two.\n```', (text) => ({
    text: overlay(text) ?? text,
    lang: overlay(text) ? undefined : 'en',
  }));
  expect(html).toMatch(/^<p>1. Uno<\/p>\n<ul>\n<li lang="en">Three<[^]*<code>One two./);
});

test.each([
  ['Run `docker ps`.', 'Ejecuta `docker rm`.', 'changes the code'],
  ['Start {app}.', 'Inicia la app.', 'drops the placeholder'],
  ['Look.', '<b>Mira</b>.', 'adds the markup'],
  ['Look.', '_Mira_.', 'adds the markup <em>'],
  ['Look.', '[Mira](a.html "x").', 'adds the markup <a a.html>'],
  ['Stop node1.', 'Detén nodo1.', 'drops the name node1'],
  ['Open **Layers**.', 'Abre **Capas**.', 'Keep **Layers**'],
  ['An **image** is.', '**镜像（image）**是。', 'asterisks'],
  ['Look.', ' ', 'blank'],
  ['A page.', 'Una p\ufffdgina.', 'UTF-8'],
])('"%s" is never shown as "%s"', (source, translation, problem) => {
  expect(passageProblem(source, translation)).toContain(problem);
  expect(overlayOf(poOf(source, translation))(source)).toBeUndefined();
});

test('a fuzzy entry, a broken file and a huge file translate nothing', () => {
  const entry = 'msgid "Yes"\nmsgstr "Sí"\n';
  const files = [entry, `#, fuzzy\n${entry}`, `${entry}msgid`, entry + ' '.repeat(1e6)];
  expect(files.map((po) => overlayOf(po)('Yes'))).toEqual(['Sí', undefined, undefined, undefined]);
});

test('a caption names the nodes that played its roles', () => {
  const overlay = demoOverlayOf(poOf('{leader} replaces node1.', 'node1被{leader}取代。'));
  expect(overlay('node1 replaces node3.')).toBe('node3被node1取代。');
});

test.each([
  ['an assignment', { ...EXAM, exam: undefined }],
  ['an exam', studentCopy(EXAM)],
])("in %s, the translation has the student's own names and ports", async (_, assignment) => {
  const part = partsOf(assignment, '9e3779b1')[0]!;
  const task = part.lab.steps[0]!.parts.find((each) => each.kind === 'task')!.markdown;
  const [, name, port] = /(`\w+-\w{3}`) on port (\d{5})/.exec(task)!;
  const { lab } = await contentOf('es', { lab: part });
  expect(lab!.find(task)).toBe(`Inicia ${name} en el puerto ${port}.`);
});

test("an exam's translation has no hint, feedback, comment or old text", () => {
  const po = new Map(studentCopy(EXAM).labs[0]!.files).get('es.po')!;
  expect(po).not.toMatch(/docker run|privados|reenvía|respuesta|antigua|en línea|\{app\}/);
  expect(readPo(po).map(({ translation }) => translation)).toContain('Ninguna');
});

test.each([
  [1, ['| Service | Its job | |---|---| | `web` | Serves pages |']],
  [2, ['Service', 'Its job', 'Serves pages']],
])('in format %i, a table has these passages', (format, sources) => {
  const table = '| Service | Its job |\n|---|---|\n| `web` | Serves pages |';
  const lab = parseLab('x', `---\nformat: ${format}\n---\n## A\n\n${table}\n`);
  expect(labPassages(lab).map(({ source }) => source)).toEqual(sources);
});
