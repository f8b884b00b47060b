/**
 * A real client, in a folder of this computer that is its home, at one served machine. It has no network: some
 * flags make clients ask registries themselves, and nothing but the engine's socket may be reached.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Lockstep } from './lockstep';

/** A client that has not ended by then is ended, as `exec` ends ours. */
const PATIENCE_US = 120_000_000;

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

/** Scripts can be run. */
export const modeOf = (text: string) => (text.startsWith('#!') ? 0o755 : 0o644);

export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: modeOf(text) });
  }
}

const ALONE = process.getuid?.() === 0 ? ['-n'] : ['-rn'];

/** Where the machine listens for it, and how it is told. */
export const socketIn = (home: string) => join(home, 'engine.sock');
export const environmentIn = (home: string) => ({
  PATH: '/usr/bin:/bin',
  HOME: home,
  DOCKER_HOST: `unix://${socketIn(home)}`,
});

/** At that instant of the machine; the machine goes on while the client waits for it. */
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
