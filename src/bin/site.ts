/**
 * `drydock site`: writes Drydock's web app as static files for an existing web server, or as a single file
 * that works without a server.
 */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { isWithin } from '../backend/user-paths.ts';
import { compactFile, compactPaths } from '../host/node/compact-files.ts';
import { SNAPSHOT_OPTIONS, SNAPSHOT_USAGE, snapshotFiles } from '../host/node/snapshots.ts';
import { replaceFileSync } from '../host/node/write-file.ts';
import { checkedSnapshots } from './snapshots.ts';
import { SNAPSHOT_INDEX } from '../host/sources/snapshots.ts';
import type { SnapshotName, SourceSnapshot } from '../host/sources/snapshots.ts';
import { SITE_LABS } from '../labs/format/collection.ts';
import { COURSE_INDEX, type CourseEntry } from '../labs/format/course.ts';
import { NEWEST_LABS } from '../labs/released/releases.ts';
import { ARTICLES, articlesOf } from './article/published.ts';
import { printError } from './labs/print.ts';
import { PAGE } from './page.ts';
import { singlePage } from './single-page.ts';
import { isDrydockPage, readIndex } from './site-folder/earlier-release.ts';
import { planUpdate } from './site-folder/update.ts';

const USAGE = `Usage:  drydock site FOLDER [--course PATH]... [--article FILE]...
        drydock site --single FILE

Export the page as a static site that any web server can serve under any path.
Writing a site again removes the courses, articles and snapshots that you don't
repeat. Files that you added or edited are never replaced or removed

Options:
  --article FILE  Also publish the article in this file. Can be repeated
  --course PATH   Also publish the course in this folder. Can be repeated
  --single FILE   Write one self-contained HTML file, which needs no server

${SNAPSHOT_USAGE}`;

export async function writeSite(args: readonly string[]): Promise<void> {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      options: {
        article: { type: 'string', multiple: true },
        course: { type: 'string', multiple: true },
        single: { type: 'string' },
        ...SNAPSHOT_OPTIONS,
        help: { type: 'boolean', short: 'h' },
      },
      allowPositionals: true,
    });
    const [folder] = positionals;
    const extra = (['article', 'course', 'repo', 'image', 'include'] as const).find(
      (name) => values[name],
    );
    if (values.help) console.log(USAGE);
    else if (values.single !== undefined && extra)
      throw new Error(`--${extra} can't be used with --single`);
    else if (values.single !== undefined && folder === undefined) writeFile(values.single);
    else if (folder !== undefined && positionals.length === 1 && values.single === undefined)
      await writeFolder(folder, values, checkedSnapshots(values));
    else throw new Error(`expected either one FOLDER or --single FILE\n\n${USAGE}`);
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    printError(code.startsWith('ERR_PARSE_ARGS') ? `${message}\n\n${USAGE}` : message);
    process.exitCode = 2;
  }
}

function writeFile(path: string): void {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  const file = resolve(isFolder ? join(path, 'drydock.html') : path);
  if (isFolder && existsSync(file) && !isDrydockPage(file))
    throw new Error(`${file} isn't Drydock's page. Move it, or name another file.`);
  const page = singlePage();
  replaceFileSync(file, page);
  console.log(`Wrote ${file} (${megabytes(page.length)}). Open it in any browser.`);
}

const coursesOf = (site: string) => readIndex<CourseEntry>(join(site, COURSE_INDEX));

/** A site's courses, articles and snapshots as messages name them, each with the option that publishes it. */
function contentsOf(site: string): Map<string, string> {
  const contents = new Map(coursesOf(site).map(({ id }) => [`course ${id}`, '--course']));
  for (const name of articlesOf(site)) contents.set(`article ${name}`, '--article');
  for (const { source, name, branch } of readIndex<SnapshotName>(join(site, SNAPSHOT_INDEX)))
    if (source === 'image') contents.set(`image ${name}`, '--image');
    else contents.set(`repository ${name} (${branch})`, '--repo');
  return contents;
}

async function writeFolder(
  path: string,
  { course: courses = [], article: articles = [] }: { course?: string[]; article?: string[] },
  snapshots: readonly SourceSnapshot[],
): Promise<void> {
  const folder = resolve(path);
  const inside = [...courses, ...articles].find((each) => isWithin(folder, each));
  if (inside)
    throw new Error(
      `${inside} is inside the site, where anyone could read all its files. Move it.`,
    );
  // A course or an article with an error must leave the published site as it is.
  const { courseFiles } = await import('./course/read-course.ts');
  const { articleFiles } = await import('./article/publish.ts');
  const { writeTeacherCopies } = await import('./course/teacher-copies.ts');
  const published = await courseFiles(courses, coursesOf(PAGE));
  const added = [...published.files, ...articleFiles(articles)];
  const before = contentsOf(folder);
  const files = new Map([...(await pageFiles()), ...added, ...snapshotFiles(snapshots)]);
  const update = planUpdate(folder, files);
  writeTeacherCopies(published.teacherCopies, folder);
  const edited = update();
  const sizes = [...files.values()].map((content) => Buffer.byteLength(content));
  const size = megabytes(sizes.reduce((sum, each) => sum + each, 0));
  console.log(`Wrote ${files.size} files (${size}) to ${folder}. Serve them with any web server.`);
  for (const { source, name, snapshot } of snapshots)
    console.log(`Added the ${source} ${name} (${megabytes(snapshot.length)}).`);
  for (const { id } of coursesOf(folder).slice(0, courses.length)) {
    const link = `?course=${id}&release=${NEWEST_LABS}`;
    console.log(`In a new term, students open ${link}. Your page is ${link}&plan.`);
  }
  for (const name of articlesOf(folder)) console.log(`Readers open ${ARTICLES}/${name}/.`);
  // A teacher may have copied these here, so they aren't removed. But one may have become a draft.
  const labs = filesIn(join(folder, SITE_LABS)).map((path) => `${SITE_LABS}/${path}`);
  for (const file of labs.filter((path) => !files.has(path) && !edited.includes(path)))
    printError(`${file} isn't among this site's labs, but is still served. To hide it, delete it.`);
  for (const file of edited)
    printError(`${file} was edited, so it is still served. To hide it, delete it.`);
  const after = contentsOf(folder);
  for (const [name, option] of before)
    if (!after.has(name))
      printError(`Removed the ${name} from the site. To restore it, run again with its ${option}.`);
}

/** The built page's files, by their paths in the site. */
function pageFiles(): Promise<[string, Uint8Array][]> {
  const plain = new Set(filesIn(PAGE).filter((path) => !path.startsWith('.vite/')));
  const contentOf = async (path: string) =>
    plain.has(path) ? readFileSync(join(PAGE, path)) : (await compactFile(path))!;
  const paths = [...new Set([...plain, ...compactPaths()])];
  return Promise.all(paths.map(async (path) => [path, await contentOf(path)]));
}

function filesIn(folder: string): string[] {
  return (existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [])
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)).replaceAll(sep, '/'));
}

const megabytes = (bytes: number) => `${(bytes / 1_000_000).toFixed(1)} MB`;
