/** `npm run build:site`: builds the site that the Pages workflow deploys. */
import { existsSync } from 'node:fs';
import { findCourses, findLabs } from '../../bin/labs/find';
import { SNAPSHOT_OPTIONS, SNAPSHOT_USAGE } from '../../host/node/snapshots';
import { SITE_LABS } from '../../labs/format/collection';
import { parseCommandLine } from '../../testing/usage';
import { OPTIONS_FILE, SITE_SNAPSHOTS, snapshotArguments } from './own-files';
import { buildPackage, drydock, refuse, usersPath } from './steps';

const USAGE = `Usage:  npm run build:site -- FOLDER [OPTIONS]

Build Drydock, verify the labs and courses in ${SITE_LABS}, and write the site to
FOLDER, with the snapshots in ${SITE_SNAPSHOTS}/${OPTIONS_FILE}

Options:
  --course PATH   Also verify and publish this course. Can be repeated

${SNAPSHOT_USAGE}

Environment:
  DRYDOCK_REPOSITORY   URL of the GitHub repository, for the link to its bug form`;

const { values, positionals } = parseCommandLine(USAGE, {
  options: { course: { type: 'string', multiple: true }, ...SNAPSHOT_OPTIONS },
  allowPositionals: true,
});
const [folder, ...rest] = positionals;
if (!folder || rest.length > 0) refuse(`expected one FOLDER\n\n${USAGE}`);

const repeated = (flag: string, all: readonly string[] = []) =>
  all.map((value) => `${flag}=${value}`);

const snapshots = [...repeated('--repo', values.repo), ...repeated('--image', values.image)];
try {
  snapshots.unshift(...snapshotArguments(SITE_SNAPSHOTS));
} catch (error) {
  refuse((error as Error).message);
}
const ownCourses = findCourses(SITE_LABS);
const namedCourses = (values.course ?? []).map(usersPath);
const hasLabs = existsSync(SITE_LABS) && findLabs(SITE_LABS).length > 0;
// Verifying a folder of labs includes its courses.
const verified = [...(hasLabs ? [SITE_LABS] : ownCourses), ...namedCourses];

await buildPackage();
if (verified.length > 0) await drydock('labs', ...verified, ...snapshots);
const courses = repeated('--course', [...ownCourses, ...namedCourses]);
await drydock('site', usersPath(folder), ...courses, ...snapshots);
