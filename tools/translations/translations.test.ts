import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import {
  activate,
  english,
  form,
  formatList,
  formatNumber,
  inContext,
  localized,
  partsOf,
  plural,
  PSEUDO,
  t,
  translated,
} from '../../src/i18n/index.ts';
import { translatorOf } from '../../src/i18n/catalog.ts';
import { mergePo, PoError, readPo } from '../../src/i18n/po.ts';
import { compileCatalog, sourceMessages } from './compile.ts';
import { extract } from './extract.ts';
import { keyOfPassage, messageProblem } from './icu.ts';
import { lint } from './lint.ts';
import { templateFiles, unitsOf } from './status.ts';

afterEach(() => activate(undefined));

/** Translates the messages of some code in order, and activates the result. */
function speak(language: string, code: string, ...translations: string[]) {
  const messages = extract([{ file: 'a.tsx', text: code }]);
  const po = mergePo('', messages, language).replace(
    /msgstr ""/g,
    () => `msgstr ${JSON.stringify(translations.shift() ?? '')}`,
  );
  activate(translatorOf(compileCatalog(language, messages, po)));
}

test('a translation reorders values, which stay as they are', () => {
  speak('zh-CN', 't`Run ${name} on ${node}`', '在 {node} 上运行 {name}');
  expect(t`Run ${'\\u0041{node}$&'} on ${8080}`).toBe('在 8080 上运行 \\u0041{node}$&');
  const element = {};
  expect(partsOf(['Run ', ' on ', ''], [element, 'a'])[3]).toBe(element);
  expect(t`Stop ${'web'}`).toBe('Stop web');
});

test('plurals follow the rules of the language', () => {
  const nodes = (n: number) => plural(n, form`one node`, form`${n} nodes`);
  expect([0, 1].map(nodes)).toEqual(['0 nodes', 'one node']);
  const polish = '{n, plural, one {jeden węzeł} few {# węzły} other {# węzłów}}';
  speak('pl', 'plural(n, form`one node`, form`${n} nodes`)', polish);
  expect([1, 22, 25].map(nodes)).toEqual(['jeden węzeł', '22 węzły', '25 węzłów']);
});

test('numbers and lists are local', () => {
  const texts = () => [formatNumber(12345.5, 2), formatList(['a', 'b', 'c']), t`after ${1.5} s`];
  expect(texts()).toEqual(['12,345.50', 'a, b and c', 'after 1.5 s']);
  speak('pt-BR', 't`after ${time} s`', 'após {time} s');
  expect(texts()).toEqual(['12.345,50', 'a, b e c', 'após 1,5 s']);
});

test('a table changes its language in place', () => {
  const [row] = localized(() => [{ verb: t`Run`, noun: inContext('noun')`Run` }]);
  speak('es', 't`Run`; inContext("noun")`Run`', 'Ejecutar', 'Sesión');
  expect(row).toEqual({ verb: 'Ejecutar', noun: 'Sesión' });
});

test('stored text is translated only for display, and names are not', () => {
  const code = 'english`${node} failed: ${why}`; english`no space`; english`off`';
  speak('es', code, '{node} falló: {why}', 'sin espacio', 'apagado');
  const text = english`${'off'} failed: ${english`no space`}`;
  expect(text).toBe('off failed: no space');
  expect(translated(text)).toBe('off falló: sin espacio');
  expect(translated('no space left')).toBe('no space left');
});

test('a short phrase does not translate half of an unrelated error', () => {
  speak(
    'es',
    'english`the image ${a}`; english`${a} does not exist`',
    'la imagen {a}',
    'falta {a}',
  );
  expect(translated('the image nginx:1')).toBe('la imagen nginx:1');
  expect(translated('/My App/Dockerfile does not exist')).toBe('falta /My App/Dockerfile');
  for (const text of ['the image could not be read', 'Error: /data does not exist'])
    expect(translated(text)).toBe(text);
});

test('the pseudo-language is 40% longer', () => {
  speak(PSEUDO, 't`Power off this node.`');
  expect(t`Power off this node.`).toMatch(/^[^a-zA-Z]{28}$/);
});

test('every message is found again from its PO entry', () => {
  const odd = extract([{ file: 'a.ts', text: "t`it's '${a}' {{.ID}} '{x}' #1\n`" }]);
  const messages = [...odd, ...sourceMessages()];
  const entries = readPo(mergePo('', messages, 'es'));
  expect(entries.map(keyOfPassage)).toEqual(messages.map(({ key }) => key));
});

test.each([
  ['Run `cd app`', 'Usa `cd aplicación`', 'changes the code'],
  ['Run docker node ls', 'Usa docker nodo ls', 'changes the command'],
  ['Add --force', 'Añade --forzar', 'changes the flag'],
  ['Stop {name}', 'Detener', 'drops the placeholder {name}'],
  ['Stop {name}', 'Detener {nombre}', 'adds the placeholder {nombre}'],
  ['Stop {name}', 'Detener {name', "isn't valid ICU"],
  ['Stop', '<b>Detener</b>', 'adds the markup <b>'],
  ['Stop', '[Detener](x)', 'adds the link'],
  ['{n, plural, one {{a} is} other {{a} are}}', '{n, plural, one {es} other {{a} son}}', 'drops'],
])('%s is not translated as %s', (source, translation, problem) => {
  expect(messageProblem(source, translation)).toContain(problem);
});

test.each([
  ['() => <p>Hello</p>', ['unmarked']],
  ['() => <p title={a ? "on" : b} />', ['unmarked']],
  ['() => `${n} nodes`', ['unmarked']],
  ['() => show("Nothing to save")', ['unmarked']],
  ['const A = { label: t`Save` }', ['frozen']],
  ['n.toLocaleString("en-US")', ['number']],
  ['() => <p className="big red">{t`Hello`} <code>ls</code></p>', []],
  ['// untranslated: a key\npress("Enter"); show("Done")', ['unmarked']],
])('the lint reads %s', (text, kinds) => {
  expect(lint({ file: 'a.tsx', text }).map(({ kind }) => kind)).toEqual(kinds);
});

test('in the simulator, the lint reads only the text of notices', () => {
  const text =
    'print("No such file"); sys.notice("a flag", "It is ignored."); sys.notice(a, english`No effect.`)';
  const findings = lint({ file: 'src/docker/a.ts', text });
  expect(findings.map(({ node }) => text.slice(node.start, node.end))).toEqual([
    '"It is ignored."',
  ]);
});

test("an update keeps a translator's work", () => {
  const old = '\uFEFF# Mine\r\nmsgid "a"\r\nmsgstr ""\r\n"x"\r\n\r\n\r\nmsgid "b"\r\nmsgstr "y"';
  expect(readPo(mergePo(old, [{ source: 'a' }, { source: 'c' }], 'es'))).toMatchObject([
    { source: 'a', translation: 'x', isStale: false, comments: ['# Mine'] },
    { source: 'c', translation: '' },
    { source: 'b', translation: 'y', isStale: true },
  ]);
});

test('an update keeps the comment of an untranslated entry, and the wrapping of other tools', () => {
  const wrapped = 'msgid ""\n"a "\n"b"\nmsgstr ""\n"x "\n"y"\n';
  const passages = [{ source: 'a b', flag: 'icu-message-format' }, { source: 'c' }];
  const po = mergePo(`#, fuzzy\n${wrapped}\n# Ask Ana\nmsgid "c"\nmsgstr ""\n`, passages, 'es');
  expect(po).toContain(`#, fuzzy, icu-message-format\n${wrapped}\n# Ask Ana\nmsgid "c"`);
  expect(mergePo(po, passages, 'es')).toBe(po);
});

test('there is a template for each file, and its plurals are flagged', () => {
  const templates = new Map(templateFiles());
  expect([...templates.keys()]).toEqual(
    expect.arrayContaining(['demos.pot', '01-first-container.pot']),
  );
  expect(templates.size).toBe(unitsOf('es').length);
  expect(templates.get('interface.pot')).toMatch(/#, icu-message-format\nmsgid "\{\w+, plural/);
});

test('a damaged PO file is read, or refused with a line', async () => {
  const line = fc.constantFrom('msgid "a"', 'msgstr "b"', 'msgctxt "c"', '"d"', '#~ msgid "e"');
  const property = fc.property(fc.array(fc.oneof(line, line, fc.string())), (lines) => {
    try {
      for (const entry of readPo(lines.join('\n')))
        expect(lines[entry.line - 1]).toMatch(/^msgstr/);
    } catch (error) {
      if (!(error instanceof PoError)) throw error;
      expect(lines[error.line - 1]).toBeTruthy();
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
