/**
 * Installation tests: Drydock is installed from a tarball and from a git URL, and started in a fresh clone.
 * Each one serves the article, forms a swarm in the page, and opens the teacher's guide with the network off.
 */
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, type Page } from '@playwright/test';
import { nameOfCommit, nameOfFiles } from '../../tools/simulator-builds/name.ts';
import { goldenPath } from '../../src/testing/compatibility/golden.ts';
import { BUDGETS } from '../../tools/sizes.ts';
import { figureIds, liveFigure } from '../helpers/article.ts';
import { Installed, ROOT } from '../helpers/installed.ts';
import { openTeachersGuide } from '../helpers/manual.ts';
import type { Program } from '../helpers/program.ts';
import { openPage, type } from '../helpers/terminal.ts';

const DRYDOCK = 'npm exec --no -- drydock';
const TEST = `import { startSwarm } from 'drydock-swarm';
  const swarm = await startSwarm({ nodes: 1, managers: 1, speed: 0 });
  console.log((await swarm.exec("docker node ls --format '{{.Hostname}}'")).stdout);
  await swarm.stop();`;

// The timeout covers npm cloning, installing and building.
test.describe.configure({ timeout: 1_200_000 });
test.use({ serviceWorkers: 'allow' });

let installed: Installed;
test.beforeEach(() => {
  installed = new Installed();
});
test.afterEach(() => installed.remove());

async function formsSwarm(page: Page, server: Program): Promise<void> {
  const [, address] = await server.prints(/ready at (http:\S+)/);
  await page.goto(`${address}how-it-works.html`);
  await liveFigure(page, (await figureIds(page))[0]!);
  await openPage(page, `${address}?nodes=3`);
  await type(page, 'node1', 'docker swarm init', 'Swarm initialized');
  await type(page, 'node1', 'docker node ls', 'Leader');
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  await server.interrupt();
  await (await openTeachersGuide(page)).close();
  await page.close();
}

async function works(page: Page): Promise<void> {
  await formsSwarm(page, installed.start(`${DRYDOCK} --port 0 --no-open`));
  expect(installed.node('--input-type=module', '--eval', TEST).trim()).toBe('node1');
}

function runsProgram(): void {
  installed.copy(join(import.meta.dirname, 'program.test.mjs'), 'program.test.mjs');
  const report = installed.node('--test', '--test-reporter=tap', 'program.test.mjs');
  expect(report).toMatch(/# pass [1-9]\d*\n# fail 0\n# cancelled 0\n# skipped 0/);
}

async function verifiesGoldenLabs(): Promise<void> {
  for (const [release, labCount] of Object.entries({
    '332bc3f9': 2,
    '7d17cb3f': 3,
    '7b020bd7': 1,
    '490d5d50': 1,
    '5835c5859': 2,
    ad7eff32e: 2,
    '4c6615744': 1,
    '1cfe2aefe': 2,
    '8a0520fe3': 1,
  })) {
    installed.copy(goldenPath(release, 'own-lab'), release);
    const labs = installed.start(`${DRYDOCK} labs ${release}`);
    expect(await labs.ended, labs.output).toBe(0);
    expect(labs.output).toMatch(new RegExp(`\\n${labCount} proved, 0 failed\\n$`));
  }
}

test('installed from a tarball, it forms a swarm', async ({ page }) => {
  installed.installTarball(installed.pack(ROOT, '--ignore-scripts'));
  await works(page);
});

test('the installed package runs a user’s tests, and the labs of earlier releases', async () => {
  const tarball = installed.pack(ROOT, '--ignore-scripts');
  expect(statSync(tarball).size).toBeLessThan(BUDGETS.package);
  installed.installTarball(tarball);
  runsProgram();
  await verifiesGoldenLabs();
});

// Each of the following tests installs all dependencies and builds from nothing, which takes minutes.

test('the manual’s line installs the command from a git URL', async ({ page }) => {
  const manual = readFileSync(join(ROOT, 'docs/operate/install.md'), 'utf8');
  const [, args] = /^ {4}npm (install .*)git\+https:\S+$/m.exec(manual)!;
  const prefix = join(installed.folder, 'prefix');
  const url = `git+${pathToFileURL(ROOT).href}`;
  installed.npm(installed.folder, `${args} "${url}" --prefix "${prefix}" --prefer-offline`);
  const command = join(prefix, process.platform === 'win32' ? 'drydock' : 'bin/drydock');
  await formsSwarm(page, installed.start(`"${command}" --port 0 --no-open`, installed.folder));
  const site = installed.start(`"${command}" site site`, installed.folder);
  expect(await site.ended, site.output).toBe(0);
  expect(readdirSync(join(installed.folder, 'site/packs'))).toEqual(
    readdirSync(join(ROOT, 'public/packs')),
  );
});

test('installed from a git URL, it forms a swarm and runs a user’s tests', async ({ page }) => {
  installed.install(`--prefer-offline --allow-git=all "git+${pathToFileURL(ROOT).href}"`);
  await works(page);
  runsProgram();
  await verifiesGoldenLabs();
});

test('npm pack works in a fresh clone', async ({ page }) => {
  installed.installTarball(installed.pack(installed.clone()));
  await works(page);
});

test('npm start works in a fresh clone', async ({ page }) => {
  await formsSwarm(page, installed.start('npm start -- --port 0', installed.clone()));
});

test('the last commit can be archived as a release', async () => {
  const clone = installed.clone();
  const keep = installed.start('npm ci --loglevel=error && npm run gen:release -- HEAD', clone);
  expect(await keep.ended, keep.output).toBe(0);
  const name = nameOfCommit(clone, 'HEAD');
  expect(nameOfFiles(clone)).toBe(name);
  expect(statSync(join(clone, `releases/builds/${name}.zst`)).size).toBeLessThan(1_000_000);
});
