/**
 * `drydock site`: writes Drydock's web app as static files for an existing web server, or as a single file
 * that works without a server.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { SNAPSHOT_OPTIONS, SNAPSHOT_USAGE, snapshotFiles } from '../host/node/snapshots';
import { checkedSnapshots } from './snapshots';
import { SNAPSHOT_FILE, SNAPSHOT_INDEX, SNAPSHOTS } from '../host/sources/snapshots';
import type { SnapshotName, SourceSnapshot } from '../host/sources/snapshots';
import { SITE_LABS } from '../labs/format/collection';
import { COURSE_ID, COURSE_INDEX, COURSES, type CourseEntry } from '../labs/format/course';
import { NEWEST_LABS } from '../labs/released/releases';
import { ARTICLES, articlesOf } from './article/published';
import { printError } from './labs/print';
import { PAGE } from './page';

const SINGLE = fileURLToPath(new URL('../../programs/single/index.html', import.meta.url));
const USAGE = `Usage:  drydock site FOLDER [--course PATH]... [--article FILE]...
        drydock site --single FILE

Export the page as a static site that any web server can serve under any path.
Writing a site again removes the courses, articles and snapshots that you don't
repeat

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
    const extra = (['article', 'course', 'repo', 'image'] as const).find((name) => values[name]);
    if (values.help) console.log(USAGE);
    else if (values.single !== undefined && extra)
      throw new Error(`--${extra} can't be used with --single`);
    else if (values.single !== undefined && folder === undefined) writeFile(values.single);
    else if (folder !== undefined && positionals.length === 1 && values.single === undefined)
      await writeFolder(folder, values, checkedSnapshots(values));
    else throw new Error('expected either one FOLDER or --single FILE');
  } catch (error) {
    printError(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
    process.exitCode = 2;
  }
}

function writeFile(path: string): void {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  const file = resolve(isFolder ? join(path, 'drydock.html') : path);
  cpSync(SINGLE, file);
  console.log(`Wrote ${file} (${megabytes(statSync(file).size)}). Open it in any browser.`);
}

function readIndex<Entry>(file: string): Entry[] {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Entry[]) : [];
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
  const inside = [...courses, ...articles].find((each) =>
    (resolve(each) + sep).startsWith(folder + sep),
  );
  if (inside)
    throw new Error(
      `${inside} is inside the site, where anyone could read all its files. Move it.`,
    );
  // A course or an article with an error must leave the published site as it is.
  const { courseFiles } = await import('./course/read-course');
  const { articleFiles } = await import('./article/publish');
  const { writeTeacherCopies } = await import('./course/teacher-copies');
  const published = await courseFiles(courses, coursesOf(PAGE));
  const added = [...published.files, ...articleFiles(articles)];
  checkTarget(folder);
  writeTeacherCopies(published.teacherCopies, folder);
  const before = contentsOf(folder);
  clear(folder);
  const isPublic = (source: string) => !source.includes('.vite', PAGE.length);
  cpSync(PAGE, folder, { recursive: true, filter: isPublic });
  for (const [file, content] of [...added, ...snapshotFiles(snapshots)]) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), content);
  }
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const sizes = files.map((file) => statSync(join(file.parentPath, file.name)).size);
  const size = megabytes(sizes.reduce((sum, each) => sum + each, 0));
  console.log(
    `Wrote ${files.length} files (${size}) to ${folder}. Serve them with any web server.`,
  );
  for (const { source, name, snapshot } of snapshots)
    console.log(`Added the ${source} ${name} (${megabytes(snapshot.length)}).`);
  for (const { id } of coursesOf(folder).slice(0, courses.length)) {
    const link = `?course=${id}&release=${NEWEST_LABS}`;
    console.log(`In a new term, students open ${link}. Your page is ${link}&plan.`);
  }
  for (const name of articlesOf(folder)) console.log(`Readers open ${ARTICLES}/${name}/.`);
  // A teacher may have copied these here, so they aren't removed. But one may have become a draft.
  for (const { parentPath, name } of files) {
    const file = relative(folder, join(parentPath, name));
    if (file.startsWith(SITE_LABS + sep) && !existsSync(join(PAGE, file)))
      printError(
        `${file} isn't among this site's labs, but is still served. To hide it, delete it.`,
      );
  }
  const after = contentsOf(folder);
  for (const [name, option] of before)
    if (!after.has(name))
      printError(`Removed the ${name} from the site. To restore it, run again with its ${option}.`);
}

/** Throws if a nonempty folder isn't a Drydock site. */
function checkTarget(folder: string): void {
  if (!existsSync(folder) || readdirSync(folder).length === 0) return;
  const page = join(folder, 'index.html');
  const isOurs = existsSync(page) && readFileSync(page, 'utf8').includes('<title>Drydock</title>');
  if (!isOurs)
    throw new Error(`${folder} isn't empty and isn't a Drydock site. Choose another folder.`);
}

/** Removes the assets of a previously written site. */
function clear(folder: string): void {
  const courses = coursesOf(folder).flatMap(({ id }) =>
    COURSE_ID.test(id) ? join(COURSES, id) : [],
  );
  const articles = articlesOf(folder).map((name) => join(ARTICLES, name));
  for (const part of ['assets', 'machines', 'manual', 'packs', ...courses, ...articles])
    rmSync(join(folder, part), { recursive: true, force: true });
  // Earlier releases didn't own this folder, so it may hold a teacher's files.
  const snapshots = join(folder, SNAPSHOTS);
  for (const file of existsSync(snapshots) ? readdirSync(snapshots) : [])
    if (SNAPSHOT_FILE.test(file)) rmSync(join(snapshots, file));
}

const megabytes = (bytes: number) => `${(bytes / 1_000_000).toFixed(1)} MB`;
