/**
 * A real client, with a home folder on this computer, connected to one served node. It has no network access:
 * some flags make clients contact registries themselves, and only the engine's socket may be reached.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Release } from '../../src/api/versions/index.ts';
import type { Lockstep } from './lockstep.ts';

/** The timeout after which the real client is killed. The simulated client has the same timeout. */
const PATIENCE_US = 120_000_000;

/** A real client's executable, and the release that it is compared with. */
export interface Reference {
  readonly program: string;
  readonly release: Release;
}
export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}
interface Call {
  readonly program: string;
  readonly words: readonly string[];
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
}

/** Returns the file mode for the given contents: executable if they start with `#!`. */
export const modeOf = (text: string) => (text.startsWith('#!') ? 0o755 : 0o644);

export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: modeOf(text) });
  }
}

const ALONE = process.getuid?.() === 0 ? ['-n'] : ['-rn'];

/** Returns the path of the socket on which the node listens for the client. */
export const socketIn = (home: string) => join(home, 'engine.sock');
export const environmentIn = (home: string) => ({
  PATH: '/usr/bin:/bin',
  HOME: home,
  DOCKER_HOST: `unix://${socketIn(home)}`,
});

/**
 * Runs the client at the given instant on the node's clock; the node advances while the client waits for it.
 */
export async function callClient(
  { program, words, folder, env }: Call,
  at: number,
  lockstep: Lockstep,
): Promise<Answer> {
  const child = spawn('unshare', [...ALONE, program, ...words], {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const told = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (told.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (told.stderr += text));
  const ended = new Promise<number | null>((resolve) => void child.on('close', resolve));
  if (!(await lockstep.drive(ended, at + PATIENCE_US))) child.kill('SIGKILL');
  return { ...told, exit: (await ended) ?? 137 };
}
