/** Helpers that run a host program to completion. */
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

/**
 * The only environment variables that the backend passes to its child processes. Some children run inside a
 * node, where the node's user could read any other variables of the backend.
 */
export const HOST_ENVIRONMENT = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
};

/**
 * Spawn options that give a program its own process group. Otherwise Ctrl-C in the backend's terminal would
 * kill the program too, although the backend may still need it.
 */
export const DETACHED = { env: HOST_ENVIRONMENT, detached: true };

const TIMEOUT_MS = 60_000;
/** How long a child process may keep running after its stream is closed, before it is killed. */
const LINGER_MS = 5000;
/** Time to drain a program's pipes after it exits. */
const REST_MS = 1000;
/** The maximum output accepted from one program. */
const OUTPUT_MAX_BYTES = 64 << 20;

/** The host PIDs of a process's children. */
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
 * Kills a program. For a program inside a node, `pid` is a wrapper process outside the node, so the signal
 * goes to the wrapper's children. Killing the wrapper would orphan the program, which might then never be
 * reaped and would keep the node's PID namespace from being destroyed.
 */
export function endProgram(pid: number, signal: 'SIGHUP' | 'SIGKILL' = 'SIGKILL'): void {
  const inside = childrenOf(pid);
  for (const each of inside.length > 0 ? inside : [pid]) {
    try {
      process.kill(each, signal);
    } catch {
      // The process has already exited.
    }
  }
}

/** Runs a program and resolves regardless of its exit code. Rejects only if the program can't be started. */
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
    child.on('error', (error) => {
      clearTimeout(timer);
      reject(error);
    });
    child.on('exit', () => {
      clearTimeout(timer);
      // Close the pipes after a delay, because background processes that the program started may hold them open
      // forever.
      const pipes = [child.stdout, child.stderr];
      setTimeout(() => pipes.forEach((pipe) => pipe.destroy()), REST_MS);
    });
    child.on('close', (code) =>
      resolve({ code: code ?? -1, stdout: Buffer.concat(stdout), stderr }),
    );
    child.stdin.end(input);
  });
}

/**
 * Starts a program and returns its stdin and stdout as one duplex stream. The program ends when the stream
 * does.
 */
export function bothEnds(command: readonly string[], ended?: () => void): Duplex {
  const child = spawn(command[0]!, command.slice(1), {
    stdio: ['pipe', 'pipe', 'ignore'],
    ...DETACHED,
  });
  // @ts-expect-error Node's types list only a pair of web streams.
  const line = Duplex.from({ readable: child.stdout, writable: child.stdin });
  // Kill the program only after a delay, because it may still need to forward the last data written to it.
  line.once('close', () => setTimeout(() => child.kill('SIGKILL'), LINGER_MS).unref());
  child.once('close', () => ended?.());
  // Ignore errors here. The caller gets them through its own listener on the stream, and those that arrive
  // later don't matter.
  for (const end of [line, child]) end.on('error', () => undefined);
  return line;
}

/** Returns the program's output, or rejects with its error message if it failed. */
export async function run(command: readonly string[], options?: CommandOptions): Promise<string> {
  const { code, stdout, stderr } = await attempt(command, options);
  if (code === 0) return stdout.toString();
  throw new Error(`${command.join(' ').slice(0, 200)}: ${stderr.trim() || `exit code ${code}`}`);
}
