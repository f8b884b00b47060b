import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { searchIn, type SearchEntry } from '../../src/ui/kit/reader/search.ts';
import { manualDocument, manualFiles } from './render.ts';

const README = '# Drydock\n\n## License\n';
const CONTENTS = `# All pages

## Learn

- [Guide](guide.md), and [the license](../LICENSE)
`;

function project(guide: string, more: Record<string, string> = {}): string {
  const root = mkdtempSync(join(tmpdir(), 'drydock-manual-'));
  onTestFinished(() => {
    rmSync(root, { recursive: true });
    vi.unstubAllEnvs();
  });
  const files = {
    'README.md': README,
    LICENSE: 'Terms',
    'docs/contents.md': CONTENTS,
    'docs/guide.md': guide,
    ...more,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

const rendered = (guide: string) => String(manualFiles(project(guide)).get('guide.html'));

test('headings get the anchors that GitHub gives them, even with a BOM and CRLF', () => {
  const html = rendered('\uFEFF# Guide\r\n## `docker run --rm`: why?\r\n## Labs\r\n## Labs\r\n');
  const ids = [...html.matchAll(/<h\d id="(.*?)"/g)].map(([, id]) => id);
  expect(ids).toEqual(['guide', 'docker-run---rm-why', 'labs', 'labs-1']);
});

test('the navigation has the first link of each item, and marks the current page', () => {
  expect(rendered('# Guide')).toContain(
    '<h2>Learn</h2><ul><li><a href="guide.html" aria-current="page">Guide</a></li></ul></nav>',
  );
});

test('links to pages work in the folder and in the single document', () => {
  const root = project('# Guide\n[up](../README.md#license) [talk](examples/talk.md)', {
    'docs/examples/talk.md': '```sh\n<b>\n```\n',
  });
  const files = manualFiles(root);
  expect(files.get('guide.html')).toContain(
    '<a href="index.html#license">up</a> <a href="example-talk-md.html">talk</a>',
  );
  expect(files.get('example-talk-md.html')).toContain('>```sh\n&lt;b&gt;\n```\n</code>');
  const single = manualDocument(root, '', '');
  expect(single).toContain('<a href="#index/license">up</a>');
  expect(single).toContain('<h2 id="index/license">');
});

test('a link to a source file needs the address of the repository', () => {
  const guide = '# Guide\n[`a.ts`](../src/a.ts) and [the loop](../src/b.ts#L2)';
  vi.stubEnv('DRYDOCK_REPOSITORY', '');
  expect(rendered(guide)).toContain(
    '<p><code translate="no">a.ts</code> and the loop (<code translate="no">src/b.ts</code>)</p>',
  );
  vi.stubEnv('DRYDOCK_REPOSITORY', 'https://git.example/me/drydock.git');
  expect(rendered(guide)).toContain(
    '<a href="https://git.example/me/drydock/blob/HEAD/src/b.ts#L2">the loop</a>',
  );
});

test('a page has no inline style or script, and hides comments', () => {
  const html = rendered(
    '<!-- hidden -->\n# Guide\n| a |\n|--:|\n| <kbd>F6</kbd> <script>1</script> |',
  );
  expect(html).toContain('<td class="right"><kbd>F6</kbd> &lt;script&gt;1&lt;/script&gt;</td>');
  expect(html).not.toMatch(/style=|<style|<script>|hidden/);
});

test('two pages with one name stop the build', () => {
  expect(() => manualFiles(project('# Guide', { 'docs/index.md': '# Index' }))).toThrow(
    'docs/index.md and another page would both be index.html',
  );
});

test.each([
  ['grade', ['grade', 'assign']],
  ['How do I GRADE?', ['grade', 'assign']],
  ['submis', ['grade']],
  ['submisions', ['grade']],
  ['--dry-run', ['assign']],
  ['grade zebra', []],
  ['(*', []],
])('a search for %s finds the sections %j', (query, anchors) => {
  const guide =
    '# Guide\n## Assign\nYou grade later. Try `--dry-run`.\n## Grade\nDrop submissions.';
  const entries = String(manualFiles(project(guide)).get('search.json'));
  const matches = searchIn(JSON.parse(entries) as SearchEntry[])(query);
  expect(matches.map(({ address }) => address)).toEqual(anchors.map((at) => `guide.html#${at}`));
});
