import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { scratchFolder } from '../../testing/compatibility/commands.ts';
import { readGolden } from '../../testing/compatibility/golden.ts';
import { fillDisk } from '../../testing/full-disk.ts';
import { planUpdate } from './update.ts';

const PAGE = '<title>Drydock</title>\n';
let site: string;
beforeEach(() => void (site = join(scratchFolder(), 'site')));

const read = (path: string) => readFileSync(join(site, path), 'utf8');
const present = (...paths: string[]) => paths.filter((path) => existsSync(join(site, path)));
const update = (files: Record<string, string>) =>
  planUpdate(site, new Map(Object.entries({ 'index.html': PAGE, ...files })))();

function put(files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(site, path)), { recursive: true });
    writeFileSync(join(site, path), text);
  }
}

it('removes its old files and their folders, but not one that was edited', () => {
  update({ 'assets/old.js': 'old', 'courses/a/1/notes.txt': 'notes', 'manual/a.html': 'a' });
  put({ 'assets/logo.png': 'mine', 'manual/a.html': 'edited' });
  expect(update({})).toEqual(['manual/a.html']);
  const kept = ['assets/logo.png', 'manual/a.html'];
  expect(present('assets/old.js', 'courses', ...kept)).toEqual(kept);
});

it('removes the files that a stored record lists', () => {
  put({ '.drydock-site.json': readGolden('samples', 'site-record.json') });
  put({ 'index.html': PAGE, 'assets/old.js': 'old', 'assets/logo.png': 'mine' });
  update({});
  expect(present('assets/old.js', 'assets/logo.png')).toEqual(['assets/logo.png']);
});

it.each([
  ["a user's file with a name that it needs", { 'notes/a.txt': 'mine' }],
  ["a user's file where it needs a folder", { notes: 'mine' }],
  ['its own file, edited', { 'index.html': `${PAGE}<script></script>` }],
])('changes nothing because of %s', (_, files) => {
  update({ 'old.js': 'old' });
  put(files);
  expect(() => update({ 'new.js': 'new', 'notes/a.txt': 'theirs' })).toThrow('Nothing was changed');
  expect(present('old.js', 'new.js')).toEqual(['old.js']);
  expect(Object.keys(files).map(read)).toEqual(Object.values(files));
});

it("takes changed line endings for no edit, and refuses a folder that isn't a site", () => {
  put({ 'index.html': 'My home page' });
  expect(() => update({})).toThrow("isn't a Drydock site");
  put({ 'index.html': PAGE });
  update({ 'a.js': 'one\n' });
  put({ 'a.js': 'one\r\n' });
  update({ 'a.js': 'two\n' });
  expect(read('a.js')).toBe('two\n');
});

it('removes what an interrupted update wrote, even if the next one has other files', () => {
  const disk = fillDisk(site, 2);
  expect(() => update({ 'a.js': 'a', 'b.js': 'b' })).toThrow('ENOSPC');
  disk.restore();
  expect(present('a.js', 'index.html')).toEqual(['a.js']);
  update({ 'c.js': 'c' });
  expect(present('a.js', 'b.js', 'c.js')).toEqual(['c.js']);
});

it.each([1, 2, 3, 4, Infinity])(
  "removes only what an earlier release's lists name, with room for %d writes at first",
  (room) => {
    const listed = [
      'assets/a b.js',
      'assets/lang.es.js',
      'courses/c/1/hand out.pdf',
      'courses/c/1/map.png',
      'courses/c/1/demo/lab.md',
      'courses/c/1/demo/es.po',
      'articles/a/map.png',
      'snapshots/0123456789abcdef.pack',
    ];
    const own = [
      'assets/logo.png',
      'courses/c/1/mine.pdf',
      'articles/a/mine.png',
      'packs/mine',
      '../mine',
      'snapshots/fedcba9876543210.pack',
    ];
    put(Object.fromEntries([...listed, ...own].map((path) => [path, path])));
    const links =
      '[a](courses/c/1/hand%20out.pdf#2) [b](/site/courses/c/1/mine.pdf) ?lab=courses/c/1/demo/lab.md';
    put({
      'index.html': `${PAGE}old`,
      'sw.js':
        'var e={"version":"1","files":["assets/a%20b.js","../mine"],"translations":["assets/lang.es.js"]};',
      'manual/pictures/a.png': 'old',
      'courses/index.json': '[{"id":"c"}]',
      'courses/c/course.json': JSON.stringify({
        links,
        slidesUrl: 'stage.html?talk=courses/c/1/slides.md',
      }),
      'courses/c/1/slides.md': '![](courses/c/1/map.png)',
      'articles/a/index.html': '<meta name="generator" content="Drydock"><img src="map.png">',
      'snapshots/index.json': '[{"file":"0123456789abcdef.pack"}]',
    });
    const next = { 'sw.js': 'new', 'courses/index.json': '[]', 'manual/pictures/a.png': 'new' };
    const disk = fillDisk(site, room);
    if (room < Infinity) expect(() => update(next)).toThrow('ENOSPC');
    disk.restore();
    expect(update(next)).toEqual([]);
    expect(present(...listed, 'courses/c/course.json', 'articles/a/index.html', ...own)).toEqual(
      own,
    );
    expect(Object.keys(next).map(read)).toEqual(Object.values(next));
  },
);
