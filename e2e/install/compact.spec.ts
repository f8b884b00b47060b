/** Tests of the installed package's compact files: the packs, and the simulator builds of earlier releases. */
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, type BrowserContext } from '@playwright/test';
import { readGolden } from '../../src/testing/compatibility/golden.ts';
import { GOLDEN_LINKS } from '../helpers/golden-links.ts';
import { Installed, ROOT } from '../helpers/installed.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { replayedHash } from '../helpers/replayed-hash.ts';
import { Site } from '../helpers/site.ts';
import { openPage, type } from '../helpers/terminal.ts';

const DRYDOCK = 'npm exec --no -- drydock';

// The tests share one installation.
test.describe.configure({ mode: 'default', timeout: 1_200_000 });
test.beforeEach(skipPreloading);

let installed: Installed;
test.beforeAll(() => {
  test.setTimeout(600_000);
  installed = new Installed();
  installed.installTarball(installed.pack(ROOT, '--ignore-scripts'));
});
test.afterAll(() => installed.remove());

async function drydock(args: string, exitCode = 0): Promise<string> {
  const program = installed.start(`${DRYDOCK} ${args}`);
  expect(await program.ended, program.output).toBe(exitCode);
  return program.output;
}

async function replaysAll(context: BrowserContext, address: string): Promise<void> {
  for (const { name, fragment, traceHash } of GOLDEN_LINKS) {
    const page = await context.newPage();
    expect.soft(await replayedHash(page, address + fragment), name).toBe(traceHash);
    await page.close();
  }
}

const changeTimes = () =>
  readdirSync(installed.root, { recursive: true, encoding: 'utf8' }).map(
    (path) => `${path} ${statSync(join(installed.root, path)).mtimeMs}`,
  );

test('every golden link replays in the served page, which writes nothing', async ({ context }) => {
  const before = changeTimes();
  const server = installed.start(`${DRYDOCK} --port 0 --no-open`);
  await replaysAll(context, (await server.prints(/ready at (http:\S+)/))[1]!);
  expect(changeTimes()).toEqual(before);
});

test('every golden link replays in an exported site', async ({ context }) => {
  await drydock('site ../site');
  const site = new Site(join(installed.folder, 'site'));
  await site.open();
  await replaysAll(context, site.address).finally(() => site.close());
});

test('every golden link replays in the package’s threads', async () => {
  const line = `node e2e/install/replay-installed.ts "${installed.root}"`;
  const program = installed.start(line, ROOT);
  expect(await program.ended, program.output).toBe(0);
  const hashes = GOLDEN_LINKS.map(({ name, traceHash }) => `${name} ${traceHash}`);
  expect(program.output.trim().split('\n')).toEqual(hashes);
});

test('startSwarm resumes an earlier run, and installs from a pack', () => {
  const run = join(installed.folder, 'run.txt');
  writeFileSync(run, readGolden('332bc3f9', '03-npm-express/link.txt'));
  const program = join(installed.root, '../../resume.mjs');
  writeFileSync(
    program,
    `import { startSwarm } from 'drydock-swarm';
    for (const options of [{ run: ${JSON.stringify(run)} }, { nodes: 1 }]) {
      const swarm = await startSwarm({ ...options, speed: 0 });
      console.log((await swarm.exec('docker run --rm -w /app node:20-alpine npm install pg')).stdout);
      await swarm.stop();
    }`,
  );
  expect(installed.node(program).match(/added \d+ packages/g)).toHaveLength(2);
});

test('the single file is the same as a checkout’s', async ({ page }) => {
  const [ours, plain] = ['ours.html', 'plain.html'].map((name) => join(installed.folder, name));
  await drydock(`site --single "${ours}"`);
  installed.node(join(ROOT, 'src/bin/command.js'), 'site', '--single', plain!);
  expect(readFileSync(ours!).equals(readFileSync(plain!))).toBe(true);
  await openPage(page, `${pathToFileURL(ours!).href}?nodes=1`);
  await type(
    page,
    'node1',
    'docker run --rm -w /app node:20-alpine npm i pg',
    /added \d+ packages/,
  );
});

for (const [archive, args] of [
  ['programs/packs/async.zst', 'site ../damaged'],
  ['programs/single/index.html.zst', 'site --single ../damaged.html'],
  ['releases/builds/9da35908783a.zst', 'site ../damaged'],
] as const)
  test(`a damaged ${archive} is named`, async () => {
    const file = join(installed.root, archive);
    const whole = readFileSync(file);
    writeFileSync(file, whole.with(1000, whole[1000]! ^ 1));
    const output = await drydock(args, 2).finally(() => writeFileSync(file, whole));
    expect(output).toContain(`${join(archive)} is damaged`);
  });
