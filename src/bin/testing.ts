/**
 * `import { startSwarm } from 'drydock-swarm'`: a Docker Swarm for tests. It runs in a process of its own, which
 * ends with the one that started it.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const COMMAND = fileURLToPath(new URL('command.js', import.meta.url));

export interface SwarmOptions {
  /** Machines; 3 if not said. */
  readonly nodes?: number;
  /** How many of them are managers of a swarm that all machines have formed; 0 leaves that to you. */
  readonly managers?: number;
  /** Equal seeds give equal clusters; 1 if not said. */
  readonly seed?: number;
  /**
   * Pace of its clock; 1 if not said. At 0 time passes only while a command runs and in `wait`: then equal steps
   * always find the same cluster, but docker clients get no answer.
   */
  readonly speed?: number | 'max';
  /** Where its clock begins, such as 2026-01-15T09:00:00Z; the present time if not said. */
  readonly date?: string;
  /** File of a saved run, where the cluster begins. */
  readonly run?: string;
  /** Version of Docker. */
  readonly engineVersion?: string;
  /** Folders that containers may write. */
  readonly writable?: readonly string[];
  /** Addresses of registries from which npm and pip in containers may fetch packages. */
  readonly registries?: readonly string[];
}

export interface SwarmNode {
  readonly name: string;
  /** For docker clients: `DOCKER_HOST`. */
  readonly dockerHost: string;
  /** For programs that speak HTTP to the Engine API. */
  readonly url: string;
}

export interface CommandAnswer {
  /** Null if the command had no end. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Starts a cluster, and answers once all of it is ready. */
export async function startSwarm(options: SwarmOptions = {}): Promise<Swarm> {
  const { nodes, managers, seed, speed, date, run, engineVersion } = options;
  const { writable = [], registries = [] } = options;
  const flags = Object.entries({ nodes, managers, seed, speed, date, run });
  const args = flags.flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  );
  if (engineVersion !== undefined) args.push('--engine-version', engineVersion);
  for (const folder of writable) args.push('--writable', folder);
  for (const address of registries) args.push('--registry', address);
  // Flags of the Node that runs the tests are not for this one.
  const plain = { silent: true, execArgv: [] };
  const server = fork(COMMAND, ['serve', '--port', '0', ...args], plain);
  let said = '';
  server.stderr?.setEncoding('utf8').on('data', (text: string) => (said += text));
  const ports = await new Promise<Readonly<Record<string, number>>>((resolve, reject) => {
    server.once('message', (message) => resolve(message as Readonly<Record<string, number>>));
    server.once('error', reject);
    server.once('exit', () => reject(new Error(`the cluster did not start: ${said.trim()}`)));
  });
  return new Swarm(server, ports);
}

export class Swarm {
  readonly nodes: readonly SwarmNode[];

  /** @internal */
  constructor(
    private readonly server: ChildProcess,
    ports: Readonly<Record<string, number>>,
  ) {
    this.nodes = Object.entries(ports).map(([name, port]) => ({
      name,
      dockerHost: `tcp://127.0.0.1:${port}`,
      url: `http://127.0.0.1:${port}`,
    }));
    // A test that has ended does not wait for its cluster.
    server.unref();
    server.channel?.unref();
    for (const stream of [server.stdout, server.stderr])
      (stream as { unref?: () => void } | null)?.unref?.();
  }

  /** Runs a command line on a machine, the first if none is named. */
  exec(command: string, { node = '', stdin = '' } = {}): Promise<CommandAnswer> {
    return this.ask('exec', { command, stdin, ...(node && { node }) });
  }

  /** Breaks or mends something: "crash node1", "cut node1 node2", "undo". Answers what was done. */
  async chaos(line: string): Promise<string> {
    return (await this.ask<{ readonly text: string }>('chaos', { line })).text;
  }

  /**
   * Has time pass at full speed: seconds, or until something is so, such as "service web 3/3", "node node2 Down"
   * or "ok COMMAND". Rejects if it is not so within `seconds` of the cluster's time (90), as `node` sees it.
   */
  async wait(what: string | number, { node = '', seconds = 90 } = {}): Promise<void> {
    const body = typeof what === 'number' ? { seconds: what } : { for: what, seconds };
    await this.ask('wait', { ...body, ...(node && { node }) });
  }

  async setSpeed(speed: number | 'max'): Promise<void> {
    await this.ask('clock', { speed });
  }

  /** Writes all that has happened to a file, which the page opens under My runs, Import. */
  async saveRun(file: string): Promise<void> {
    writeFileSync(file, await this.fetch('run'));
  }

  async stop(): Promise<void> {
    if (this.server.exitCode !== null || this.server.signalCode !== null) return;
    const ended = new Promise((resolve) => this.server.once('exit', resolve));
    this.server.ref();
    this.server.kill();
    await ended;
  }

  private async ask<T>(what: string, body: object): Promise<T> {
    return JSON.parse(await this.fetch(what, body)) as T;
  }

  private async fetch(what: string, body?: object): Promise<string> {
    const post = body && { method: 'POST', body: JSON.stringify(body) };
    const answer = await fetch(`${this.nodes[0]!.url}/_drydock/${what}`, post);
    const text = await answer.text();
    if (answer.ok) return text;
    const { message, text: printed = '' } = JSON.parse(text) as { message?: string; text?: string };
    throw new Error(message ?? printed.trim());
  }
}
