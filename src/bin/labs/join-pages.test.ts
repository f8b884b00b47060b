import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { textOf } from '../../labs/lab/lab.ts';
import { findLabs, hiddenReport } from './find.ts';
import { withPagesJoined } from './join-pages.ts';
import { playInline, VerdictReport } from './print-verdicts.ts';
import { writeLabs } from './write-labs.ts';

let root: string;
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'drydock-pages-'))));
afterEach(() => rmSync(root, { recursive: true }));

function joined(files: Record<string, string | Uint8Array>, folder = '') {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return withPagesJoined(join(root, folder), findLabs(join(root, folder)));
}

const sh = (text: string) => `~~~bash\n${text}\n~~~\n`;
const commandsOf = ({ text }: { text: string }) =>
  parseLab('x', text).steps.flatMap(({ solution }) => solution.map(textOf));

const ORDER = {
  'mkdocs.yml': 'site_name: Order\nnav:\n  - start.md\n  - inspect.md\n  - cleanup.md\n',
  'docs/cleanup.md': `# Clean up\n\n${sh('docker rm -f shop\ndocker rmi nginx')}`,
  'docs/inspect.md': `# Inspect\n\n${sh('docker logs shop')}`,
  'docs/start.md': `# Start\n\n${sh('docker run -d --name shop nginx')}`,
};
const CHAPTERS = {
  '_index.md': '---\ntitle: Chapters\n---\n\nWork through them in order.\n',
  'one/_index.md': `---\ntitle: One\nweight: 1\n---\n\n${sh('docker network create yard')}`,
  'two/_index.md': `---\ntitle: Two\nweight: 2\n---\n\n${sh('docker run -d --network yard --name gate nginx')}`,
};

test.each([
  ['docs', ORDER, 4],
  ['', CHAPTERS, 2],
])(
  "the course in '%s' runs in its site's order, on one cluster",
  { tags: ['slow'] },
  async (folder, files, count) => {
    const { labs, note } = joined(files, folder);
    expect([labs.length, note]).toEqual([1, undefined]);
    const start = (engineVersion: string) =>
      new InlineCluster({ nodes: 1, hub: 'real', engineVersion });
    const results = await playInline(parseLab('x', labs[0]!.text), '29', start);
    expect(results.map(({ verdict }) => verdict.kind)).toEqual(Array(count).fill('works'));
  },
);

test.each([
  [{}, ['ls a', 'ls b']],
  [{ 'SUMMARY.md': '* [B](b/README.md)\n* [A](a/README.md)' }, ['ls b', 'ls a']],
])('chapters can be READMEs', (more, commands) => {
  const readmes = { 'README.md': sh('pwd'), 'a/README.md': sh('ls a'), 'b/README.md': sh('ls b') };
  expect(joined({ ...readmes, ...more }).labs.map(commandsOf)).toEqual([commands]);
});

test('folders that are no course get a cluster each, with a note', () => {
  const { labs, note } = joined({ 'w1/a.md': sh('ls'), 'w2/a.md': sh('pwd') });
  expect(labs.map(commandsOf)).toEqual([['ls'], ['pwd']]);
  expect(note).toContain('2 lessons, and each gets a new cluster');
});

test(
  'a long course stays on one cluster, up to a limit that refuses it',
  { tags: ['slow'] },
  () => {
    const long = `${sh('ls')}${`${'word '.repeat(200)}\n`.repeat(190)}`;
    expect(joined({ '1.md': long, '2.md': long }).labs.map(commandsOf)).toEqual([['ls', 'ls']]);
    expect(joined({ '3.md': long, '4.md': long, '5.md': long, '6.md': long }).labs).toMatchObject([
      { fault: expect.stringMatching(/6\.md:1: .* more than 1,000,000 characters/) },
    ]);
  },
);

test("UTF-16 is read like UTF-8, and another encoding is refused with the page's line", () => {
  const utf16 = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
  const files = { '.pages': utf16('nav:\n- b.md\n'), 'a.md': utf16(sh('ls é')), 'b.md': sh('pwd') };
  expect(joined(files).labs.map(commandsOf)).toEqual([['pwd', 'ls é']]);
  const { labs } = joined({ 'b.md': Buffer.from('# B\n\nLe caf\xe9.', 'latin1') });
  expect(labs).toMatchObject([{ fault: expect.stringMatching(/^b\.md:3: /) }]);
});

test("pictures are kept, but a symbolic link doesn't lead out of the lesson's folder", () => {
  const page = `${sh('ls')}![A](a.png) ![B](../b.png)\n\n--8<-- "c.txt"`;
  const files = { 'in/a.md': page, 'in/a.png': 'one', 'b.png': 'two', 'c.txt': 'secret' };
  joined(files, 'in');
  symlinkSync(join(root, 'c.txt'), join(root, 'in/c.txt'));
  const { text } = joined({}, 'in').labs[0]!;
  expect(text.match(/base64,.*/g)).toEqual([`base64,${btoa('one')}`]);
  expect(text).not.toContain('secret');
});

test("a picture can come from anywhere in the lesson's snapshot, but an include can't", () => {
  const page = `${sh('ls')}![A](../../img/a.png) ![B](../../../b.png)\n\n--8<-- "../c.txt"`;
  const files = { 'repo/docs/1/a.md': page, 'repo/img/a.png': 'one', 'repo/docs/c.txt': 'secret' };
  const folder = join(root, 'repo/docs/1');
  expect(joined({ ...files, 'b.png': 'two' }, 'repo/docs/1').labs[0]!.text).not.toContain('base64');
  const checkout = { repository: 'github.com/a/repo', top: join(root, 'repo') };
  const { text } = withPagesJoined(folder, findLabs(folder), [checkout]).labs[0]!;
  expect(text.match(/base64,.*/g)).toEqual([`base64,${btoa('one')}`]);
  expect(text).not.toContain('secret');
});

test('the output lists the pages that the configuration above their folder hides', () => {
  const files = { ...ORDER, 'mkdocs.yml': 'draft_docs: cleanup.md', 'README.md': sh('id') };
  expect(joined(files, 'docs').labs.flatMap(commandsOf).join()).not.toContain('docker rm');
  const line = `Left out ${join(root, 'docs/cleanup.md')}: draft_docs names it.`;
  expect([hiddenReport(join(root, 'docs')), hiddenReport(root)]).toEqual([[line], [line]]);
});

test('an included file has its real path, in errors and verdicts, and after a conversion', async () => {
  const files = { 'in/lesson.md': '--8<-- "setup.md"', 'in/setup.md': sh('docker ps') };
  const { labs } = joined(files, 'in/lesson.md');
  const file = join(root, 'in/setup.md');
  writeLabs(join(root, 'out'), labs, labs);
  for (const found of [labs[0]!, ...findLabs(join(root, 'out'))]) {
    const report = new VerdictReport(found);
    const start = (engineVersion: string) => new InlineCluster({ nodes: 1, engineVersion });
    await report.play(parseLab('x', found.text), '29', start);
    expect(report.records).toMatchObject([{ file, line: 2 }]);
  }
  const [broken] = joined({ 'in/setup.md': '<!-- drydock: fly -->' }, 'in/lesson.md').labs;
  const report = new VerdictReport(broken!);
  report.refuse(broken!.fault!);
  expect(report.error).toMatchObject({ file, line: 1 });
});
