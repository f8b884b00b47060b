/**
 * Test helper that installs Drydock as users do: npm installs it into an empty folder, and its command runs
 * there.
 */
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Program, USER_ENV } from './program.ts';

export const ROOT = resolve(import.meta.dirname, '../..');

export class Installed {
  /** The folder name contains a space, as in "My Code". */
  readonly folder = mkdtempSync(join(tmpdir(), 'drydock installed-'));
  private readonly place = join(this.folder, 'place');
  /** The installed package's own folder. */
  readonly root = join(this.place, 'node_modules/drydock-swarm');
  private readonly programs: Program[] = [];

  /**
   * Creates a fresh clone of the last commit, with nothing installed or built, plus the files that the macOS
   * Finder leaves in folders.
   */
  clone(): string {
    const clone = join(this.folder, 'clone');
    execFileSync('git', ['clone', '--quiet', ROOT, clone]);
    for (const folder of [
      'public',
      'src',
      'src/lib/base',
      'src/labs/content',
      'src/labs/content/2-swarm',
      'src/labs/content/2-swarm/01-swarm-basics',
    ])
      writeFileSync(join(clone, folder, '.DS_Store'), '\0');
    return clone;
  }

  /** Runs `npm pack` in a checkout and returns the path of the tarball. */
  pack(checkout: string, flags = ''): string {
    const output = this.npm(
      checkout,
      `pack --loglevel=error --pack-destination "${this.folder}" ${flags}`,
    );
    return join(this.folder, output.trim().split('\n').at(-1)!);
  }

  /** A tarball has to install with no network and an empty cache. */
  installTarball(file: string): void {
    this.install(`--offline --omit=optional --cache "${join(this.folder, 'cache')}" "${file}"`);
  }

  install(args: string): void {
    mkdirSync(this.place);
    writeFileSync(join(this.place, 'package.json'), '{}');
    this.npm(this.place, `install --loglevel=error --no-audit ${args}`);
  }

  /** Copies a file or folder next to the installed package. */
  copy(from: string, name: string): void {
    cpSync(from, join(this.place, name), { recursive: true });
  }

  /** Runs Node next to the installed package and returns its output. Throws if it fails. */
  node(...args: readonly string[]): string {
    return execFileSync(process.execPath, args, {
      cwd: this.place,
      env: USER_ENV,
      encoding: 'utf8',
    });
  }

  /** Starts a command line, by default next to the installed package. */
  start(line: string, cwd = this.place): Program {
    const program = new Program(line, cwd);
    this.programs.push(program);
    return program;
  }

  async remove(): Promise<void> {
    for (const program of this.programs) await program.interrupt();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Runs npm as a user would, and returns its output. Throws if it fails. */
  npm(cwd: string, args: string): string {
    return execSync(`npm ${args}`, { cwd, env: USER_ENV, encoding: 'utf8' });
  }
}
