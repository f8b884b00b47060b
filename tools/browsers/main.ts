/**
 * `node tools/browsers/main.ts [BROWSER...] [--link FILE]`: opens a saved run's link in each browser and
 * compares the screens and the trace hash with Node's. Without `--link`, the run is created from a transcript
 * of operations that could differ between JavaScript engines. Exits with 1 if a browser differs, and with 2
 * on wrong usage or if a browser is missing.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { createHost } from '../../src/host/create.ts';
import { buildOf, onCurrentBuild } from '../../src/host/older/builds.ts';
import { installWorkers } from '../../src/host/node/worker-threads.ts';
import { serializeRun } from '../../src/sim/loop/index.ts';
import { readRun } from '../../src/ui/state/run/read-run.ts';
import { addressOf, type SharedRun } from '../../src/ui/state/run/run-link.ts';
import { BROWSERS, launch } from './launch.ts';
import { observe, type Observation } from './observe.ts';
import type { Report } from './page.ts';
import { serveLink } from './site.ts';
import { workerPlugins } from '../build/worker-plugins.ts';
import { makeMissingPacks } from '../generate/packs.ts';
import { nameOfFiles } from '../simulator-builds/name.ts';
import { readTranscript } from '../../src/testing/transcripts/transcript.ts';
import { playTranscript } from '../../src/testing/transcripts/play.ts';
import { exitOnHelp, reportCounts } from '../usage.ts';

const USAGE = `Usage:  node tools/browsers/main.ts [--link FILE] [${[...BROWSERS.keys()].join('] [')}]

Check that each browser replays a run exactly as Node.js does

Options:
  --link FILE   Replay the saved run link in FILE`;
const ROOT = join(import.meta.dirname, '../..');
const TRANSCRIPT = join(ROOT, 'e2e/transcripts/javascript-engines.txt');
const TIMEOUT_MINUTES = 10;

/** Plays the transcript and saves the run as the Share button does. */
async function newRun(buildName: string): Promise<SharedRun> {
  const transcript = readTranscript(readFileSync(TRANSCRIPT, 'utf8'));
  const options = { settings: {}, folder: ROOT, show: () => undefined };
  const { failures, run } = await playTranscript(transcript, options);
  if (failures.length > 0) throw new Error(`The transcript fails in Node:\n${failures.join('\n')}`);
  // Rename each terminal to the form that the page uses (`node1.1`), so that the page finds it during replay.
  const inputs = run.inputs.map(({ action, ...rest }) => ({
    ...rest,
    action:
      action.kind === 'input' && 'terminal' in action.input
        ? { ...action, input: { ...action.input, terminal: `${action.node}.1` } }
        : action,
  }));
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', speed: 0, paused: true });
  await host.start();
  await host.loadRun(onCurrentBuild(serializeRun({ ...run, inputs })));
  const saved = JSON.parse(await host.saveRun()) as object;
  await host.stop();
  return { run: JSON.stringify({ ...saved, machines: buildName }), lines: [] };
}

function runIn(file: string): SharedRun {
  const shared = readRun(readFileSync(file, 'utf8'));
  if (typeof shared === 'string') throw new Error(`${file}: ${shared}`);
  return shared;
}

/** Describes how the browser's result differs from Node's; undefined if they match. */
function differenceOf(report: Report, expected: Observation): string | undefined {
  if ('error' in report) return report.error;
  const [ours = [], theirs = []] = [expected, report].map(({ screens }) =>
    screens.join('\n').split('\n'),
  );
  const lines = Array.from({ length: Math.max(ours.length, theirs.length) }, (_, i) => i)
    .filter((i) => ours[i] !== theirs[i])
    .map(
      (i) =>
        `  line ${i + 1} is ${JSON.stringify(theirs[i])}, but in Node ${JSON.stringify(ours[i])}`,
    );
  if (lines.length > 0) return [`${lines.length} lines differ`, ...lines.slice(0, 10)].join('\n');
  if (report.hash !== expected.hash)
    return `the screens match, but the trace hash is ${report.hash}`;
  return report.hasStrayed ? 'the screens differ from those that were saved' : undefined;
}

async function compare(names: string[], file: string | undefined, folder: string): Promise<number> {
  const browsers = names.map((name) => {
    const profile = join(folder, name);
    mkdirSync(profile, { recursive: true });
    const browser = BROWSERS.get(name)!;
    return { ...browser, name, profile, command: browser.command(profile) };
  });
  const missing = browsers.filter(({ command }) => command === undefined);
  for (const { name, packages } of missing)
    console.error(`${name} was not found. On Debian: sudo apt-get install ${packages}`);
  if (missing.length > 0) {
    console.error(`To test only some browsers, name them.\n${USAGE}`);
    return 2;
  }

  await makeMissingPacks();
  installWorkers();
  const buildName = nameOfFiles(ROOT);
  const shared = file === undefined ? await newRun(buildName) : runIn(file);
  const { run } = shared;
  const expected = await observe(buildOf(run) === buildName ? onCurrentBuild(run) : run, 'inline');
  if (file === undefined && expected.screens.length === 0)
    throw new Error('The new link shows nothing.');
  const lines = expected.screens.join('\n').split('\n').length;
  console.log(`node: ${lines} lines, trace hash ${expected.hash}`);
  if (expected.hasStrayed)
    console.log('node: FAILED: the screens differ from those that were saved');

  let passed = 0;
  let failed = Number(expected.hasStrayed);
  const site = await serveLink(
    addressOf('', shared),
    buildName,
    join(folder, 'site'),
    workerPlugins,
  );
  for (const { name, command, profile, timeZone } of browsers) {
    const browser = launch([...command!, site.url], profile, timeZone);
    const late = { error: `no result within ${TIMEOUT_MINUTES} minutes` };
    const report = await Promise.race([
      site.nextReport(),
      browser.exited.then((log) => ({ error: `the browser exited early\n${log}` })),
      setTimeout(TIMEOUT_MINUTES * 60_000, late, { ref: false }),
    ]);
    await browser.stop();
    const difference = differenceOf(report, expected);
    console.log(
      `${name}: ${difference ? `FAILED: ${difference}` : 'same screens, same trace hash'}`,
    );
    if (difference === undefined) passed++;
    else failed++;
  }
  await site.close();
  return reportCounts(passed, failed);
}

function parseArguments() {
  try {
    const parsed = parseArgs({ allowPositionals: true, options: { link: { type: 'string' } } });
    return parsed.positionals.every((name) => BROWSERS.has(name)) ? parsed : undefined;
  } catch {
    return undefined;
  }
}

async function main(): Promise<number> {
  exitOnHelp(USAGE);
  const args = parseArguments();
  if (!args) {
    console.error(USAGE);
    return 2;
  }
  const folder = mkdtempSync(join(tmpdir(), 'drydock-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
  const names = args.positionals.length > 0 ? args.positionals : [...BROWSERS.keys()];
  try {
    return await compare(names, args.values.link, folder);
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    return 1;
  }
}

process.exitCode = await main();
