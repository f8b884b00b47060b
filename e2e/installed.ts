/**
 * Drydock as others get it: npm puts it into an empty folder, and its command is started there. Nothing is fetched:
 * npm may not use a network, and has an empty store.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';

export const ROOT = resolve(import.meta.dirname, '..');
/** Gives a fresh clone the packages that this checkout has, where npm would fetch them. */
const LEND_PACKAGES = `#!/bin/sh
[ -e node_modules ] && exit
cp -al '${ROOT}/node_modules' . || cp -a '${ROOT}/node_modules' .
rm -rf node_modules/.vite node_modules/.cache node_modules/.package-lock.json
cp '${ROOT}/node_modules/.package-lock.json' node_modules/
cp -a '${ROOT}/public/packs' public/
`;

export class Installed {
  private readonly folder = mkdtempSync(join(tmpdir(), 'drydock-installed-'));
  private readonly programs: ChildProcess[] = [];

  /** The package of the build that is there. */
  pack(): string {
    const to = ['--pack-destination', this.folder];
    const told = this.npm(ROOT, 'pack', '--ignore-scripts', '--loglevel=error', ...to);
    return join(this.folder, told.trim().split('\n').at(-1)!);
  }

  install(what: string): void {
    const hooks = join(this.folder, 'git/hooks');
    mkdirSync(hooks, { recursive: true });
    writeFileSync(join(hooks, 'post-checkout'), LEND_PACKAGES);
    chmodSync(join(hooks, 'post-checkout'), 0o755);
    mkdirSync(this.place);
    const offline = ['--offline', '--omit=optional', '--cache', join(this.folder, 'store')];
    this.npm(this.place, 'install', '--loglevel=error', '--no-audit', ...offline, what);
  }

  /** Runs a module there, and answers what it prints. */
  run(module: string): string {
    const args = ['--input-type=module', '--eval', module];
    return execFileSync(process.execPath, args, { cwd: this.place, encoding: 'utf8' });
  }

  /** Starts the command, and answers the first line that matches. */
  async start(expected: RegExp, ...args: readonly string[]): Promise<RegExpExecArray> {
    const program = spawn(join(this.place, 'node_modules/.bin/drydock'), args, {
      cwd: this.place,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    this.programs.push(program);
    for await (const line of createInterface(program.stdout)) {
      const found = expected.exec(line);
      if (found) return found;
    }
    throw new Error(`drydock ${args.join(' ')} ended without ${expected}`);
  }

  remove(): void {
    for (const program of this.programs) program.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private get place(): string {
    return join(this.folder, 'place');
  }

  private npm(cwd: string, ...args: readonly string[]): string {
    // The settings of an npm that runs these tests are not for this one.
    const own = Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name));
    const env = { ...Object.fromEntries(own), GIT_TEMPLATE_DIR: join(this.folder, 'git') };
    return execFileSync('npm', args, { cwd, env, encoding: 'utf8' });
  }
}
