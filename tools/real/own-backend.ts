/** A dedicated backend for an integration test, started as a user would start it. */
import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { TEST_STATE } from './test-cluster.ts';

const MAIN = fileURLToPath(new URL('../../src/backend/main.ts', import.meta.url));
const ENTER = fileURLToPath(new URL('enter.sh', import.meta.url));

export interface OwnBackend {
  readonly process: ChildProcess;
  readonly link: string;
  readonly ended: Promise<unknown>;
}

/** Rejects with the backend's error message if it does not start. */
export function startBackend(...flags: readonly string[]): Promise<OwnBackend> {
  return startBackendAt({}, ...flags);
}

/** Starts a backend with environment variables that point it to a Docker host. */
export function startBackendAt(
  settings: NodeJS.ProcessEnv,
  ...flags: readonly string[]
): Promise<OwnBackend> {
  return startProgram([process.execPath, MAIN, '--state', TEST_STATE], settings, flags);
}

/**
 * Starts a backend inside a Debian root filesystem created by debian.sh. It uses that filesystem's programs
 * and this host's kernel.
 */
export function startBackendIn(
  tree: string,
  state: string,
  ...flags: readonly string[]
): Promise<OwnBackend> {
  const main = ['/opt/drydock/node', '/opt/drydock/programs/main.js', '--state', state];
  return startProgram(['sh', ENTER, tree, ...main], { DRYDOCK_SHARED: state }, flags);
}

export async function startProgram(
  [program, ...words]: readonly string[],
  settings: NodeJS.ProcessEnv,
  flags: readonly string[],
): Promise<OwnBackend> {
  const args = [...words, '--port', '0', '--on-interrupt', 'delete', ...flags];
  const env = { ...process.env, ...settings };
  const child = spawn(program!, args, { stdio: ['ignore', 'pipe', 'pipe'], env });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  let problem = '';
  child.stderr.on('data', (text: Buffer) => {
    problem += text.toString();
    process.stderr.write(text);
  });
  for await (const line of createInterface({ input: child.stdout })) {
    // The first link that the backend prints is the students'.
    const link = /http\S+join=\S+/.exec(line)?.[0];
    if (link !== undefined) return { process: child, link, ended };
  }
  await ended;
  throw new Error(`the backend did not start: ${problem}`);
}

/**
 * Sends Ctrl-C, which deletes the clusters unless the backend was started with a different `--on-interrupt`.
 */
export async function endBackend({ process: backend, ended }: OwnBackend): Promise<void> {
  backend.kill('SIGINT');
  await ended;
}
