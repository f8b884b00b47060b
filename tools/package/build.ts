/**
 * `npm run package`: builds the page, the programs, the single-file page, and the types for the testing
 * module. Then it writes the compact forms that the package ships. `--plain` skips those, for a build that is
 * only used in the checkout.
 */
import { spawn } from 'node:child_process';
import { tool } from '../run-tool.ts';
import { root } from '../install.ts';

const FLAGS = ['--configLoader', 'native', '--logLevel', 'warn'];
const vite = (...args: string[]) => tool('vite', 'build', ...FLAGS, ...args);
const TYPES = tool(
  'tsc',
  '--ignoreConfig',
  'src/bin/testing.ts',
  '--outDir',
  'programs',
  '--declaration',
  '--emitDeclarationOnly',
  '--stripInternal',
  '--noResolve',
  '--noCheck',
  '--target',
  'es2022',
  '--module',
  'esnext',
  '--moduleResolution',
  'bundler',
  '--types',
  'node',
);

function build(args: readonly string[]): Promise<void> {
  const running = spawn(process.execPath, args, { cwd: root, stdio: 'inherit' });
  return new Promise((resolve, reject) => {
    running.on('error', reject);
    running.on('exit', (code) => (code === 0 ? resolve() : reject(new Error(`${args[0]} failed`))));
  });
}

// The parallel builds below read the generated files, so generate those first. The script explains its failures.
await build(['tools/generate/all.ts']).catch(() => process.exit(1));

/**
 * Run two builds at a time, since each leaves a core idle now and then. The single-file page is built after
 * the command-line programs, because it is written to their output folder.
 */
const built = await Promise.allSettled([
  build(vite()),
  build(vite('-c', 'tools/build/programs.ts'))
    .then(() => build(TYPES))
    .then(() => build(vite('-c', 'tools/build/single.ts'))),
]);
const failed = built.find((each) => each.status === 'rejected');
if (failed) throw failed.reason;

if (!process.argv.includes('--plain')) await build(['tools/package/compact.ts']);
