/** Runs a program of the host to its end. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Duplex } from 'node:stream';

export interface CommandOptions {
  readonly input?: string | Uint8Array;
  readonly timeoutMs?: number;
}

export interface CommandAnswer {
  readonly code: number;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** All of the backend's own environment that its programs get: what enters a node could read the rest there. */
export const HOST_ENVIRONMENT = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
};

/** Spawn options. A terminal sends Ctrl-C to a whole process group, and the backend may keep running after it. */
export const DETACHED = { env: HOST_ENVIRONMENT, detached: true };

const TIMEOUT_MS = 60_000;
/** For a program whose stream is closed. */
const LINGER_MS = 5000;
/** For what still stands in its pipes when it has ended. */
const REST_MS = 1000;
/** More than this from one program is a flood. */
const OUTPUT_MAX_BYTES = 64 << 20;

/** The processes that a process has started, by the host's numbers. */
export function childrenOf(pid: number): number[] {
  try {
    const text = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8');
    return text
      .split(' ')
      .map(Number)
      .filter((child) => child > 0);
  } catch {
    return [];
  }
}

/**
 * Ends a program. One that runs in a node has a parent outside, which waits for it: the signal goes to the
 * program itself, for without that parent nobody might bury it, and its namespace could not end.
 */
export function endProgram(pid: number, signal: 'SIGHUP' | 'SIGKILL' = 'SIGKILL'): void {
  const inside = childrenOf(pid);
  for (const each of inside.length > 0 ? inside : [pid]) {
    try {
      process.kill(each, signal);
    } catch {
      // It has ended by itself.
    }
  }
}

/** Answers whatever its exit code is; rejects only where it cannot be started. */
export function attempt(
  command: readonly string[],
  { input, timeoutMs = TIMEOUT_MS }: CommandOptions = {},
): Promise<CommandAnswer> {
  return new Promise((resolve, reject) => {
    const child = spawn(command[0]!, command.slice(1), {
      stdio: ['pipe', 'pipe', 'pipe'],
      ...DETACHED,
    });
    const timer = setTimeout(() => endProgram(child.pid!), timeoutMs);
    const stdout: Buffer[] = [];
    let size = 0;
    let stderr = '';
    child.stdout.on('data', (piece: Buffer) => {
      size += piece.length;
      if (size > OUTPUT_MAX_BYTES) endProgram(child.pid!);
      else stdout.push(piece);
    });
    child.stderr.on('data', (piece: Buffer) => (stderr = (stderr + piece.toString()).slice(-8000)));
    child.stdin.on('error', () => undefined);
    child.on('error', reject);
    child.on('exit', () => {
      clearTimeout(timer);
      // What it has left running in the background may hold its pipes for ever.
      const pipes = [child.stdout, child.stderr];
      setTimeout(() => pipes.forEach((pipe) => pipe.destroy()), REST_MS);
    });
    child.on('close', (code) =>
      resolve({ code: code ?? -1, stdout: Buffer.concat(stdout), stderr }),
    );
    child.stdin.end(input);
  });
}

/** What a program reads and prints, as one stream; it ends with it. */
export function bothEnds(command: readonly string[], ended?: () => void): Duplex {
  const child = spawn(command[0]!, command.slice(1), {
    stdio: ['pipe', 'pipe', 'ignore'],
    ...DETACHED,
  });
  const line = Duplex.from({ readable: child.stdout, writable: child.stdin });
  // It may still have to pass on the last that was written to it.
  line.once('close', () => setTimeout(() => child.kill('SIGKILL'), LINGER_MS).unref());
  child.once('close', () => ended?.());
  // Whoever holds the line hears of it; afterwards nobody needs to.
  for (const end of [line, child]) end.on('error', () => undefined);
  return line;
}

/** What it printed; rejects with its complaint where it failed. */
export async function run(command: readonly string[], options?: CommandOptions): Promise<string> {
  const { code, stdout, stderr } = await attempt(command, options);
  if (code === 0) return stdout.toString();
  throw new Error(`${command.join(' ').slice(0, 200)}: ${stderr.trim() || `exit code ${code}`}`);
}
