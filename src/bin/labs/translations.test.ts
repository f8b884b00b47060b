import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { siteLabFiles } from '../../../tools/build/site-lab-files.ts';
import { ownLabFolder } from '../../testing/own-labs.ts';
import { unpackTexts } from '../../ui/guide/lab-editor/unpack.ts';
import { readBuiltIn } from './built-in.ts';
import { verifyLabs } from './main.ts';

const GOLDEN = 'e2e/golden/samples/translated-lab';
const PO = readFileSync(`${GOLDEN}/es.po`, 'utf8');

let root: string;
const inLab = (name: string) => join(root, 'web', name);
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'drydock-translations-'));
  cpSync(GOLDEN, inLab(''), { recursive: true });
  return () => rmSync(root, { recursive: true });
});

async function labs(...args: string[]) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  await verifyLabs(args, 'labs');
  const output = `${log.mock.calls.join('\n')}\nexit ${process.exitCode}`;
  process.exitCode = undefined;
  log.mockRestore();
  return output;
}

test('--translate creates a file, and updates one that Notepad saved', async () => {
  expect(await labs(inLab('lab.md'), '--translate', 'pt_br')).toContain('pt-BR.po: 0 of 13');
  writeFileSync(inLab('es.po'), `\ufeff${PO.replaceAll('\n', '\r\n')}`, 'utf16le');
  expect(await labs(root, '--translate', 'es')).toMatch(
    /es.po:\d+: This sentence is new.\n.*es.po:\d+: .* stale.*\n.*12 of 13[^]*exit 0/,
  );
  expect(readFileSync(inLab('es.po'), 'utf8')).toContain('#~ msgstr "Esta frase es antigua."');
});

test('a changed command fails verification and the site, with its line', async () => {
  writeFileSync(inLab('es.po'), PO.replace('Usa `docker run`', 'Usa `docker ejecutar`'));
  expect(await labs(root, '--read')).toMatch(
    /es.po:40: The translation changes the code[^]*exit 1/,
  );
  expect(() => siteLabFiles(root)).toThrow('es.po:40:');
});

test.each([
  ['broken', Buffer.from(`${PO}msgid oops`)],
  ['Latin-1', Buffer.from(PO, 'latin1')],
])('a %s file is not overwritten', async (_, bytes) => {
  writeFileSync(inLab('es.po'), bytes);
  expect(await labs(root, '--translate', 'es')).toMatch(/WRONG .*es.po[^]*exit 1/);
  expect(readFileSync(inLab('es.po'))).toEqual(bytes);
});

test('a lab without a folder, and an unknown language, are reported', async () => {
  cpSync(inLab('lab.md'), join(root, 'single.md'));
  writeFileSync(inLab('spanish.po'), PO);
  expect(await labs(root, '--translate', 'es')).toMatch(
    /folder of its own[^]*spanish.po: the page shows only/,
  );
});

test("a site carries a lab's translations, but short links don't depend on them", async () => {
  const zip = siteLabFiles(root).get('web.zip') as Uint8Array;
  expect(unpackTexts('web.zip', zip).get('es.po')).toBe(PO);
  expect([...(await readBuiltIn('01-first-container')).keys()]).toEqual(['lab.md']);
});

test("the catalog translates a built-in lab's title and summary, until they are edited", async () => {
  const folder = join(root, 'content/1-containers/09-dockerignore');
  cpSync(ownLabFolder('03-dockerignore'), folder, { recursive: true });
  const complete = await labs(folder, '--translate', 'es');
  expect(complete).toMatch(/es.po: (\d+) of \1 passages/);
  expect(complete).not.toContain('to do');
  const main = join(folder, 'lab.md');
  writeFileSync(main, readFileSync(main, 'utf8').replace(/^title:.*/m, 'title: My own'));
  expect(await labs(folder, '--translate', 'es')).toMatch(/to do .*: My own/);
});
