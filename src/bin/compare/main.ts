/**
 * `drydock compare LAB-OR-RUN`: plays commands on the simulator and on real engines (docs/operate/real-mode.md).
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { releaseOf, versionNamed } from '../../api/versions/index.ts';
import { attempt } from '../../backend/cluster/command.ts';
import { checkHost } from '../../backend/host-check.ts';
import { tellMissing } from '../../backend/launch.ts';
import { replaceFileSync } from '../../host/node/write-file.ts';
import { print, printError } from '../labs/print.ts';
import { compare, nodesOf } from './comparison.ts';
import { play } from './play.ts';
import { htmlReport, textReport } from './report.ts';
import { MAX_NODES, sourceAt } from './source.ts';

const STATE = '/var/lib/drydock-compare';

const USAGE = `Usage:  drydock compare [OPTIONS] LAB-OR-RUN

Play a lab's solution or a saved run on the simulator and on real Docker
engines, and report the results side by side. LAB-OR-RUN is a lab's file,
folder or built-in name, or a saved run's file or link. Requires root on Linux.

Options:
  --html FILE      Also write the report as an HTML page
  --state FOLDER   Folder for the nodes' disks (default ${STATE})

The exit status is 1 if a difference is unexplained, and 2 if nothing could be compared.`;

export async function runCompare(args: readonly string[]): Promise<void> {
  if (args.includes('--help') || args.includes('-h')) return print(USAGE);
  try {
    process.exitCode = await main(args);
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    printError(code.startsWith('ERR_PARSE_ARGS') ? `${message}\n\n${USAGE}` : message);
    process.exitCode = 2;
  }
}

async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { html: { type: 'string' }, state: { type: 'string', default: STATE } },
  });
  if (positionals.length !== 1) throw new Error(`Name one lab or saved run.\n\n${USAGE}`);
  const source = await sourceAt(positionals[0]!);
  if (values.html !== undefined && !existsSync(join(resolve(values.html), '..')))
    throw new Error(`${values.html}: no such folder`);
  const state = resolve(values.state);
  // A backend's clusters wait in its state folder, and starting there would stop them.
  if (existsSync(join(state, 'secret')))
    throw new Error(`${state} belongs to "drydock real". Choose another folder.`);
  const { missing } = await checkHost();
  if (missing.length > 0) throw new Error(missing.join('\n'));
  const real = await installedVersion();
  const simulated = versionNamed(releaseOf(real))!;
  const run = await source.run(simulated);
  if (nodesOf(run) > MAX_NODES)
    throw new Error(`A real cluster can have at most ${MAX_NODES} nodes.`);
  const { withRealNodes } = await import('./real-nodes.ts').catch(tellMissing);
  const progress = (command: string) => printError(`  ${command.split('\n')[0]}`);
  const comparison = await compare(
    run,
    simulated,
    (steps, options) =>
      withRealNodes(state, async (start) => {
        printError(`Starting Docker ${real} on real nodes ...`);
        return play(steps, await start(nodesOf(run)), options);
      }),
    process.stderr.isTTY ? progress : undefined,
  );
  const title = `${source.title}: simulated Docker ${simulated} and real Docker ${real}`;
  print(textReport(title, comparison, process.stdout.columns || 160));
  if (values.html !== undefined) replaceFileSync(values.html, htmlReport(title, comparison));
  if (comparison.rows.length === 0) return 2;
  return comparison.rows.some(({ label }) => label === 'unexplained') ? 1 : 0;
}

/** The version of the engine that nodes run, which they find outside /usr/local. */
async function installedVersion(): Promise<string> {
  const path = 'PATH=/usr/sbin:/usr/bin:/sbin:/bin';
  const { stdout } = await attempt(['env', path, 'dockerd', '--version']);
  const [version] = /\d+\.\d+\.\d+/.exec(stdout.toString()) ?? [];
  if (version === undefined) throw new Error("dockerd doesn't report its version.");
  return version;
}
