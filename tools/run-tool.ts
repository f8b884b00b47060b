/**
 * Starts the project's tools through Node itself, because their launchers in `node_modules/.bin` need a shell
 * on Windows.
 */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Vitest would load itself twice, and find no tests, if it started from `c:` instead of `C:`. */
const root = join(import.meta.dirname, '..').replace(/^[a-z]:/, (drive) => drive.toUpperCase());

const PACKAGE_OF: Readonly<Record<string, string>> = {
  tsc: 'typescript',
  playwright: '@playwright/test',
};

/** Arguments for Node that start a tool such as `vitest`. */
export function tool(name: string, ...args: readonly string[]): string[] {
  const folder = join(root, 'node_modules', PACKAGE_OF[name] ?? name);
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    readonly bin: string | Readonly<Record<string, string>>;
  };
  return [join(folder, typeof bin === 'string' ? bin : bin[name]!), ...args];
}

interface Options {
  readonly env?: Readonly<Record<string, string>>;
  /** Buffers the output until the end, for a step that runs in parallel with others. */
  readonly isQuiet?: boolean;
}

/** Runs Node with these arguments, prints how it went and how long it took, and returns whether it succeeded. */
export async function runStep(
  name: string,
  args: readonly string[],
  { env = {}, isQuiet = false }: Options = {},
): Promise<boolean> {
  const started = performance.now();
  const PATH = `${join(root, 'node_modules/.bin')}${delimiter}${process.env['PATH']}`;
  const child = spawn(process.execPath, args, {
    cwd: root,
    stdio: isQuiet ? ['ignore', 'pipe', 'pipe'] : ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, PATH, ...env },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text: string) => (output += text));
  const end = await new Promise<number | string | null>((resolve) => {
    child.on('error', ({ message }) => resolve(message));
    child.on('close', (code, signal) => resolve(code ?? signal));
  });
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  console.log(`${output}-- ${name}: ${end === 0 ? 'ok' : `FAILED with ${end}`} (${seconds} s)`);
  return end === 0;
}
