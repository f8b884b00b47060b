/** `npm run build:release`: builds the files that the release workflow attaches to a release. */
import { execSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import about from '../../package.json' with { type: 'json' };
import { parseCommandLine } from '../usage.ts';
import { addressesIn, packageLinksOf } from '../build/addresses.ts';
import { buildPackage, drydock, refuse, usersPath } from './steps.ts';

const TAG = `v${about.version}`;
const USAGE = `Usage:  npm run build:release -- TAG FOLDER

Build the package and the single file, and write them to FOLDER. Nothing is
published. TAG must match the version in package.json: ${TAG}

Environment:
  DRYDOCK_REPOSITORY   URL of the GitHub repository, for the link to its bug form
                       and the package's repository and bugs fields
  DRYDOCK_SITE         URL of the site, for the package's homepage field`;

const [tag, path, ...rest] = parseCommandLine(USAGE, { allowPositionals: true }).positionals;
if (!tag || !path || rest.length > 0) refuse(`expected TAG and FOLDER\n\n${USAGE}`);
if (tag !== TAG) refuse(`The tag ${tag} doesn't match the version in package.json. Use ${TAG}.`);
const links = packageLinksOf(addressesIn(process.env));
const folder = usersPath(path);

await buildPackage();
mkdirSync(folder, { recursive: true });
await drydock('site', '--single', join(folder, `drydock-${about.version}.html`));
pack();

/** Packs what was just built. npm reads package.json from disk, so the links are written there for a moment. */
function pack(): void {
  const original = readFileSync('package.json');
  // With a handler, Ctrl-C stops only npm, and the file is still restored.
  process.on('SIGINT', () => undefined);
  try {
    writeFileSync('package.json', `${JSON.stringify({ ...about, ...links }, null, 2)}\n`);
    const env = { ...process.env, npm_config_pack_destination: folder };
    execSync('npm pack --ignore-scripts --loglevel=warn', { env, stdio: 'inherit' });
  } finally {
    writeFileSync('package.json', original);
  }
}
