/** `npm run build:site`: builds the site that the Pages workflow deploys. */
import { existsSync } from 'node:fs';
import { findLabs } from '../../bin/labs/find';
import { SITE_LABS } from '../../labs/format/collection';
import { parseCommandLine } from '../../testing/usage';
import { buildPackage, drydock, refuse, usersPath } from './steps';

const USAGE = `Usage:  npm run build:site -- FOLDER

Build Drydock, verify the labs in ${SITE_LABS}, and write the site to FOLDER

Environment:
  DRYDOCK_REPOSITORY   URL of the GitHub repository, for the link to its bug form`;

const [folder, ...rest] = parseCommandLine(USAGE, { allowPositionals: true }).positionals;
if (!folder || rest.length > 0) refuse(`expected one FOLDER\n\n${USAGE}`);

await buildPackage();
if (existsSync(SITE_LABS) && findLabs(SITE_LABS).length > 0) await drydock('labs', SITE_LABS);
await drydock('site', usersPath(folder));
