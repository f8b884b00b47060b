/**
 * `npm run replay -- FILE [--today] [--screens]`: replays a saved run, from a file or a link, without a
 * browser. The last line is the run's hash, which is the same wherever it is replayed. `--today` replays a
 * run from another build on the current simulator, which may give a different result; `--screens` prints what
 * the terminals showed.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createHost } from '../src/host/create.ts';
import { MissingBuild, buildOf, onCurrentBuild } from '../src/host/older/builds.ts';
import { installWorkers } from '../src/host/node/worker-threads.ts';
import type { SimulatedHost } from '../src/host/protocol/sim-host.ts';
import { parseRun } from '../src/sim/loop/index.ts';
import { readRun } from '../src/ui/state/run/read-run.ts';
import { makeMissingPacks } from './generate/packs.ts';
import { decodeTextFile } from '../src/labs/files/index.ts';
import { nameOfFiles } from './simulator-builds/name.ts';
import { parseCommandLine } from './usage.ts';

const USAGE = `Usage:  npm run replay -- [OPTIONS] FILE|LINK

Replay a saved run and print its trace hash

Options:
  --screens   Also print the terminals
  --today     Use the current simulator instead of the build that saved the run`;

/** Prints the final screen of each terminal under its name; a node's terminals are numbered from 1. */
async function printScreens(host: SimulatedHost, run: string): Promise<void> {
  const opened = parseRun(run)!.inputs.flatMap(({ action }) =>
    action.kind === 'input' && action.input.kind === 'terminal-open' ? [action.node] : [],
  );
  for (const node of opened.sort()) {
    const text = await new Promise<string>((resolve) => {
      const nothing = () => undefined;
      host.openTerminal(node, 80, 24, { data: nothing, closed: nothing, rewound: resolve });
    });
    console.log(`--- ${node}\n${text}`);
  }
}

async function replay(run: string, screens: boolean): Promise<void> {
  const build = buildOf(run)!;
  installWorkers();
  const options = { seed: 1, nodes: 1, hub: 'real', speed: 0, paused: true } as const;
  const host = createHost('inline', { ...options, build });
  const failed = new Promise<never>((_resolve, reject) => {
    host.onFailure((message) => reject(new Error(message)));
  });
  host.onSeek({
    strayed: (at) =>
      console.error(`The replay diverged from the saved run before ${at / 1_000_000} s.`),
  });
  try {
    await Promise.race([host.start(), failed]);
    await Promise.race([host.loadRun(run), failed]);
    const missing = await host.missingPack();
    if (missing)
      throw new Error(
        `This run needs the pack ${missing.pack}. See "Missing packs" in docs/reference/troubleshooting.md.`,
      );
    const hash = await host.traceHash();
    if (screens) await printScreens(host, run);
    console.log(hash);
  } finally {
    await host.stop();
  }
}

async function main(): Promise<number> {
  const { values, positionals } = parseCommandLine(USAGE, {
    allowPositionals: true,
    options: { today: { type: 'boolean' }, screens: { type: 'boolean', default: false } },
  });
  const [what] = positionals;
  if (what === undefined || positionals.length > 1) {
    console.error(USAGE);
    return 2;
  }
  const shared = readRun(existsSync(what) ? decodeTextFile(readFileSync(what)) : what);
  if (typeof shared === 'string') {
    console.error(shared);
    return 1;
  }
  const { run } = shared;
  // Use the current simulator if asked to, or if the run was saved by a page built from these exact sources.
  const isOurs = values.today || buildOf(run) === nameOfFiles(join(import.meta.dirname, '..'));
  try {
    await makeMissingPacks();
    await replay(isOurs ? onCurrentBuild(run) : run, values.screens);
    return 0;
  } catch (error) {
    if (error instanceof MissingBuild) {
      console.error(
        `This run needs simulator build ${error.build}, which is not available. ` +
          `Run "npm run gen:release -- ${error.build}" to build it from this repository's history, ` +
          'or pass --today to use the current simulator, which may give different results.',
      );
    } else console.error(error instanceof Error ? error.message : String(error));
    return 1;
  }
}

process.exitCode = await main();
