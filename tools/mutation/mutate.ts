/** Mutation testing with StrykerJS, which is installed in `.cache` on first use. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installPinned } from '../install-pinned.ts';
import { missingPackages, root } from '../install.ts';
import { listModules } from '../module-graph.ts';
import { filesOf, PARTS, type Part } from './parts.ts';
import { scoreOf, type Report } from './score.ts';

const MIN_PERCENT = 85;
const FOLDER = '.cache/mutation';
const STRYKER = join(root, FOLDER, 'node_modules/@stryker-mutator');

export interface MutateOptions {
  /** Keeps the earlier results of mutants whose code and tests haven't changed. */
  readonly resumes: boolean;
  readonly workers: number | undefined;
}

function installStryker(): void {
  const pinned = join(import.meta.dirname, 'stryker');
  const folder = join(root, FOLDER);
  if (missingPackages(join(pinned, 'package-lock.json'), folder).length === 0) return;
  console.log('Installing Stryker ...');
  mkdirSync(folder, { recursive: true });
  installPinned(pinned, folder);
}

/** Each mutant loads its tests again, so they run without the page's plugins and the shared setup file. */
const vitestConfig = ({ tests }: Part) => ({
  cacheDir: '.vite',
  test: {
    include: [tests],
    exclude: ['**/*.fuzz.test.ts'],
    isolate: false,
    strictTags: false,
    // Only Stryker may decide that a test takes too long.
    testTimeout: 0,
  },
});

const strykerConfig = (base: string, files: readonly string[], options: MutateOptions) => ({
  mutate: files,
  plugins: [
    join(STRYKER, 'vitest-runner/dist/src/index.js'),
    join(import.meta.dirname, 'ignore-assertion-texts.mjs'),
  ],
  ignorers: ['assertion-texts'],
  testRunner: 'vitest',
  vitest: { configFile: join(root, `${base}.vitest.mjs`), related: false },
  concurrency: options.workers,
  // A timeout counts as noticed, so it must mean an endless loop even on a busy computer.
  timeoutMS: 10_000,
  incremental: true,
  incrementalFile: `${base}.json`,
  force: !options.resumes,
  reporters: ['progress', 'html'],
  htmlReporter: { fileName: `${base}.html` },
  tempDirName: `${FOLDER}/sandbox`,
  cleanTempDir: 'always',
  ignorePatterns: ['/*', '!/src', '!/e2e', '!/package.json', '!/tsconfig.json', '/e2e/golden'],
  symlinkNodeModules: false,
  disableTypeChecks: false,
  // Stryker would rewrite an existing file with an API that TypeScript 7 doesn't have.
  tsconfigFile: 'none.json',
});

/** Returns undefined if Stryker fails, as it does when a test fails without any mutant. */
function runStryker(part: Part, files: readonly string[], options: MutateOptions) {
  const base = `${FOLDER}/${part.name}`;
  const write = (suffix: string, text: string) => writeFileSync(join(root, base + suffix), text);
  write('.vitest.mjs', `export default ${JSON.stringify(vitestConfig(part))};`);
  write('.stryker.json', JSON.stringify(strykerConfig(base, files, options)));
  const args = [join(STRYKER, 'core/bin/stryker.js'), 'run', `${base}.stryker.json`];
  if (spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' }).status !== 0)
    return undefined;
  return JSON.parse(readFileSync(join(root, `${base}.json`), 'utf8')) as Report;
}

/** Whether a file or folder holds any of the core. */
export const hasCore = (path: string): boolean =>
  PARTS.some((part) => filesOf(part, [path], listModules(['src'])).length > 0);

/** Measures the core's files at or below `paths`. Each part passes or fails as a whole. */
export function mutate(paths: readonly string[], options: MutateOptions) {
  installStryker();
  const modules = listModules(['src']);
  const scores: string[] = [];
  const failed: string[] = [];
  let passed = 0;
  for (const part of PARTS) {
    const files = filesOf(part, paths, modules);
    if (files.length === 0) continue;
    const report = runStryker(part, files, options);
    if (!report) {
      failed.push(`${part.name}: Stryker failed`);
      continue;
    }
    const { noticed, total } = scoreOf(report, files);
    const percent = total === 0 ? 100 : (100 * noticed) / total;
    const score = `${percent.toFixed(1)}% (${noticed} of ${total} mutants)`;
    scores.push(`${part.name}: ${score}. See ${FOLDER}/${part.name}.html`);
    if (percent >= MIN_PERCENT) passed++;
    else failed.push(`${part.name}: below ${MIN_PERCENT}%`);
  }
  console.log(['', ...scores].join('\n'));
  return { passed, failed };
}
