/** The files of a site that release 1.4 or earlier wrote. It has no record, but its own lists name them. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { decodeComponent } from '../../api/http.ts';
import { SNAPSHOT_FILE, SNAPSHOT_INDEX, SNAPSHOTS } from '../../host/sources/snapshots.ts';
import { LANGUAGES } from '../../i18n/index.ts';
import { COURSE_ID, COURSE_INDEX, courseFile, COURSES } from '../../labs/format/course.ts';
import { poFile } from '../../labs/format/po-files.ts';
import { LAB_FILE } from '../../labs/format/problems.ts';
import { ARTICLE_PAGE, ARTICLES, articlesOf } from '../article/published.ts';

/** The files that name the others, in the order in which they are replaced. */
export const INDEXES = [COURSE_INDEX, SNAPSHOT_INDEX, 'index.html', 'sw.js'];
/** No list names the files in these folders. Those that are needed again are replaced, and the others stay. */
const UNLISTED = /^(assets|machines|packs|manual\/pictures|article\/stills)\//;

function textAt(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

export const isDrydockPage = (file: string): boolean =>
  textAt(file).includes('<title>Drydock</title>');

/** The entries of a site's index of courses or snapshots. None if it is missing or damaged. */
export function readIndex<Entry>(file: string): Entry[] {
  try {
    return (JSON.parse(textAt(file)) as Entry[]).filter((entry) => entry instanceof Object);
  } catch {
    return [];
  }
}

/** `wanted` are the paths of the new site. Some of the results may not exist. */
export function filesOfEarlierRelease(site: string, wanted: readonly string[]): string[] {
  const cached = cachedFiles(site);
  // The page from `--single` has no other files.
  if (cached.length === 0) return ['index.html'];
  const snapshots = readIndex<{ file: string }>(join(site, SNAPSHOT_INDEX))
    .filter(({ file }) => SNAPSHOT_FILE.test(file))
    .map(({ file }) => `${SNAPSHOTS}/${file}`);
  const courses = readIndex<{ id: string }>(join(site, COURSE_INDEX))
    .filter(({ id }) => COURSE_ID.test(id))
    .flatMap(({ id }) => courseFiles(site, id));
  const articles = articlesOf(site).flatMap((name) => articleFiles(site, name));
  const unlisted = wanted.filter((path) => UNLISTED.test(path));
  return [...INDEXES, ...cached, ...snapshots, ...courses, ...articles, ...unlisted];
}

/** The lists that the build put into the service worker, as JSON. */
function cachedFiles(site: string): string[] {
  const lists = textAt(join(site, 'sw.js')).matchAll(/"(?:files|late|translations)":\[([^\]]*)\]/g);
  return [...lists].flatMap(([, list]) => addressesIn(list!, /"([^"]+)"/g));
}

/** A course's file, what that links to, and what its slides link to. */
function courseFiles(site: string, id: string): string[] {
  const link = new RegExp(String.raw`[("= ](${COURSES}/${id}/[^\s"\\()#]+)`, 'g');
  const files = new Set([courseFile(id)]);
  for (const path of files) {
    if (/\/(course\.json|slides\.md)$/.test(path))
      for (const each of addressesIn(textAt(join(site, path)), link)) files.add(each);
    if (posix.basename(path) === LAB_FILE)
      for (const language of Object.keys(LANGUAGES))
        files.add(posix.join(posix.dirname(path), poFile(language)));
  }
  return [...files];
}

function articleFiles(site: string, name: string): string[] {
  const page = textAt(join(site, ARTICLES, name, ARTICLE_PAGE)).replaceAll('&amp;', '&');
  const pictures = addressesIn(page, /<img src="(?![a-z]+:|\/|\.\.)([^"?#]+)/gi);
  return [ARTICLE_PAGE, ...pictures].map((file) => posix.join(ARTICLES, name, file));
}

const addressesIn = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, address]) => decodeComponent(address!));
