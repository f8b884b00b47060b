/** `npm run build:site`: builds the site that the Pages workflow deploys. */
import { existsSync } from 'node:fs';
import { findCourses, findLabs, hiddenReport, isArticle } from '../../src/bin/labs/find.ts';
import { SNAPSHOT_OPTIONS, SNAPSHOT_USAGE } from '../../src/host/node/snapshots.ts';
import { SITE_LABS } from '../../src/labs/format/collection.ts';
import { parseCommandLine } from '../usage.ts';
import { OPTIONS_FILE, SITE_SNAPSHOTS, snapshotArguments } from './own-files.ts';
import { buildPackage, drydock, refuse, usersPath } from './steps.ts';

const USAGE = `Usage:  npm run build:site -- FOLDER [OPTIONS]

Build Drydock, verify the labs, courses and articles in ${SITE_LABS}, and write
the site to FOLDER, with the snapshots in ${SITE_SNAPSHOTS}/${OPTIONS_FILE}

Options:
  --article FILE  Also verify and publish this article. Can be repeated
  --course PATH   Also verify and publish this course. Can be repeated

${SNAPSHOT_USAGE}

Environment:
  DRYDOCK_REPOSITORY   URL of the GitHub repository, for the link to its bug form`;

const { values, positionals } = parseCommandLine(USAGE, {
  options: {
    article: { type: 'string', multiple: true },
    course: { type: 'string', multiple: true },
    ...SNAPSHOT_OPTIONS,
  },
  allowPositionals: true,
});
const [folder, ...rest] = positionals;
if (!folder || rest.length > 0) refuse(`expected one FOLDER\n\n${USAGE}`);

const repeated = (flag: string, all: readonly string[] = []) =>
  all.map((value) => `${flag}=${value}`);

const snapshots = (['repo', 'image', 'include'] as const).flatMap((name) =>
  repeated(`--${name}`, values[name]),
);
try {
  snapshots.unshift(...snapshotArguments(SITE_SNAPSHOTS));
} catch (error) {
  refuse((error as Error).message);
}
const ownCourses = findCourses(SITE_LABS);
const namedCourses = (values.course ?? []).map(usersPath);
const namedArticles = (values.article ?? []).map(usersPath);
const labs = existsSync(SITE_LABS) ? findLabs(SITE_LABS) : [];
const ownArticles = labs.filter(isArticle).map(({ path }) => path);
// Verifying a folder of labs includes its courses and articles, and reports its hidden pages.
const verified = [
  ...(labs.length > 0 ? [SITE_LABS] : ownCourses),
  ...namedCourses,
  ...namedArticles,
];
if (labs.length === 0 && existsSync(SITE_LABS))
  for (const line of hiddenReport(SITE_LABS)) console.log(line);

await buildPackage('--plain');
if (verified.length > 0) await drydock('labs', ...verified, ...snapshots);
const courses = repeated('--course', [...ownCourses, ...namedCourses]);
const articles = repeated('--article', [...ownArticles, ...namedArticles]);
await drydock('site', usersPath(folder), ...courses, ...articles, ...snapshots);
