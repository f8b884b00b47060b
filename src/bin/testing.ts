/**
 * `import { startSwarm } from 'drydock-swarm'`: a Docker Swarm for tests. It runs in its own process, which
 * exits when the process that started it does.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { relative, resolve as resolvePath, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const COMMAND = fileURLToPath(new URL('command.js', import.meta.url));

export interface SwarmOptions {
  /** Number of nodes. Default: 3. */
  readonly nodes?: number;
  /**
   * If greater than 0, the nodes start out as a swarm with this many managers. With 0, you create the swarm
   * yourself.
   */
  readonly managers?: number;
  /** The same seed gives the same cluster. Default: 1. */
  readonly seed?: number;
  /**
   * Clock speed. Default: 1. At 0, time advances only during `exec` and `wait`. The same sequence of calls
   * then always produces the same cluster state, but external docker clients get no response.
   */
  readonly speed?: number | 'max';
  /** The clock's start time, such as 2026-01-15T09:00:00Z. Default: the current time. */
  readonly date?: string;
  /** A saved run file for the cluster to start from. */
  readonly run?: string;
  /** The Docker Engine version that the nodes simulate: '29', '28' or '20.10'. Default: '29'. */
  readonly engineVersion?: string;
  /** The time that a node takes to start a container, from '10ms' to '60s'. Default: '400ms'. */
  readonly containerStart?: string;
  /** Folders that containers may write to. */
  readonly writable?: readonly string[];
  /** URLs of the registries from which npm and pip in containers may download packages. */
  readonly registries?: readonly string[];
  /**
   * Images that every node can pull, each with the folder of its Dockerfile: `{ 'shop/web:1': 'app' }`. The first
   * pull builds the image. A name without a tag serves every tag.
   */
  readonly images?: Readonly<Record<string, string>>;
  /**
   * Files and folders of the `images` to take as they are, even if git ignores them or they have secrets:
   * `['app/dist']`. A saved run contains them.
   */
  readonly include?: readonly string[];
}

export interface ExecOptions {
  /** Default: the first node. */
  readonly node?: string | undefined;
  readonly stdin?: string | undefined;
  /**
   * A folder on this computer to run the command in. Every node gets a copy of it at the same path, without `.git`
   * and `node_modules`. Default: the node's home folder.
   */
  readonly cwd?: string;
}

export interface WaitOptions {
  readonly node?: string | undefined;
  readonly seconds?: number | undefined;
}

/** A misspelled option would otherwise leave a test running on another cluster than it describes. */
function refuseOthers(method: string, others: object): void {
  const [name] = Object.keys(others);
  if (name !== undefined) throw new TypeError(`${method} has no option "${name}"`);
}

function imageArguments(images: SwarmOptions['images'] = {}): string[] {
  if (Object.prototype.toString.call(images) !== '[object Object]')
    throw new TypeError("images must map names to folders, as in { 'shop/web:1': 'app' }");
  return Object.entries(images).map(([name, folder]) => `--image=${name}=${resolvePath(folder)}`);
}

/** The command's advice to use `--include`, as the option of `startSwarm`. */
function asOptions(said: string): string {
  const base = process.env['INIT_CWD'] ?? '';
  return said.trim().replace(/(?<=[Uu]se )--include "?(.+?)"?(?=\.?$)/gm, (_, path: string) => {
    const own = relative('', resolvePath(base, path)).replaceAll(sep, '/');
    return `include: [${JSON.stringify(own)}]`;
  });
}

export interface SwarmNode {
  readonly name: string;
  /** The `DOCKER_HOST` value for docker clients. */
  readonly dockerHost: string;
  /** The URL for programs that call the Engine API over HTTP. */
  readonly url: string;
}

export interface CommandAnswer {
  /** The exit code; null if the command didn't finish. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RequestCounts {
  /** Answered requests, by the image of the container that answered. */
  readonly answered: Readonly<Record<string, number>>;
  /** Failed requests, by reason. A reason that never occurred is absent. */
  readonly failed: Readonly<
    Partial<Record<'refused' | 'timeout' | 'reset' | '5xx' | 'invalid', number>>
  >;
  /** The time from a request's first attempt to its answer, in microseconds. Absent if none was answered. */
  readonly time?: { readonly medianUs: number; readonly p95Us: number };
  /** The attempts that have ended, including retries. The other counts count a request once. */
  readonly attempts: number;
}

/** Request counts since the generated traffic was started or its counters were reset. */
export interface Traffic extends RequestCounts {
  /**
   * Request counts per second, grouped by send time. Covers the 300 most recent seconds in which requests
   * were sent.
   */
  readonly seconds: readonly (RequestCounts & {
    readonly second: number;
    readonly firstFailure?: { readonly why: string };
  })[];
}

export interface NodeCommand {
  readonly node: string;
  readonly command: string;
}

/** The chain of facts from a symptom to its cause. */
export interface Explanation {
  readonly subject: {
    readonly type: string;
    readonly name?: string | undefined;
    readonly node?: string | undefined;
  };
  /** `cause`: the last link is the established cause. `unknown`: the links are only evidence. */
  readonly verdict: 'cause' | 'unknown' | 'no-failure';
  /** The whole explanation in English, with one line for each link. */
  readonly text: string;
  readonly links: readonly {
    readonly fact: { readonly kind: string; readonly [value: string]: unknown };
    /** `because` marks an established cause of the previous link, and `after` a mere sequence. */
    readonly relation: 'symptom' | 'because' | 'after' | 'and' | 'evidence';
    readonly text: string;
    /** The name of the rule that found the fact. Names may change in any release. */
    readonly rule?: string;
    /** The real command that shows the fact. */
    readonly shownBy: NodeCommand;
  }[];
  /** A change that cured the symptom in a copy of the cluster: the edits, followed by the commands. */
  readonly fix?: {
    readonly edits: readonly {
      readonly node: string;
      readonly path: string;
      readonly line: number;
      readonly before: readonly string[];
      readonly after: readonly string[];
    }[];
    readonly commands: readonly NodeCommand[];
    /** Set if the last command replaces the one that failed. `probe` is then that command, as it was tried. */
    readonly isRetry?: boolean;
    /** The command that fails without the change, and succeeds with it. For an overload, it shows the load. */
    readonly probe: NodeCommand;
    /** Its side effects in English, starting with anything that it erases. */
    readonly costs: readonly string[];
  };
  /** The best candidate, if the cluster can't be copied to try it. Its `costs` are only what it erases. */
  readonly untriedFix?: NonNullable<Explanation['fix']>;
}

/** Starts a cluster. Resolves once it is fully ready, and rejects if an option is unknown or invalid. */
export async function startSwarm(options: SwarmOptions = {}): Promise<Swarm> {
  const { nodes, managers, seed, speed, date, run, engineVersion, ...rest } = options;
  const { containerStart, writable = [], registries = [], images, include = [], ...others } = rest;
  refuseOthers('startSwarm', others);
  const flags = Object.entries({ nodes, managers, seed, speed, date, run });
  const args = flags.flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  );
  if (engineVersion !== undefined) args.push('--engine-version', engineVersion);
  if (containerStart !== undefined) args.push(`--container-start=${containerStart}`);
  for (const folder of writable) args.push('--writable', folder);
  for (const address of registries) args.push('--registry', address);
  args.push(...imageArguments(images));
  if (!Array.isArray(include)) throw new TypeError("include must be a list, as in ['app/dist']");
  for (const path of include) args.push(`--include=${resolvePath(path)}`);
  // Don't pass the test runner's Node.js flags to the child process.
  const plain = { silent: true, execArgv: [] };
  const server = fork(COMMAND, ['serve', '--port', '0', ...args], plain);
  let said = '';
  server.stderr?.setEncoding('utf8').on('data', (text: string) => (said += text));
  const ports = await new Promise<Readonly<Record<string, number>>>((resolve, reject) => {
    server.once('message', (message) => resolve(message as Readonly<Record<string, number>>));
    server.once('error', reject);
    server.once('exit', () => reject(new Error(`the cluster did not start: ${asOptions(said)}`)));
  });
  // Warnings, such as the files that were left out of an image.
  if (said !== '') console.warn(asOptions(said));
  return new Swarm(server, ports);
}

export class Swarm {
  private readonly server: ChildProcess;
  readonly nodes: readonly SwarmNode[];

  /** @internal */
  constructor(server: ChildProcess, ports: Readonly<Record<string, number>>) {
    this.server = server;
    this.nodes = Object.entries(ports).map(([name, port]) => ({
      name,
      dockerHost: `tcp://127.0.0.1:${port}`,
      url: `http://127.0.0.1:${port}`,
    }));
    // Let the test process exit without waiting for the cluster's process.
    server.unref();
    server.channel?.unref();
    for (const stream of [server.stdout, server.stderr])
      (stream as { unref?: () => void } | null)?.unref?.();
  }

  /**
   * Runs a command line on a node. If `docker` is given an absolute path on this computer, such as a bind mount, a
   * build context or a stack file, that path is copied to the nodes first.
   */
  async exec(command: string, options: ExecOptions = {}): Promise<CommandAnswer> {
    const { node, stdin = '', cwd, ...others } = options;
    refuseOthers('exec', others);
    const folder = cwd === undefined ? {} : { cwd: resolvePath(cwd) };
    return this.ask('exec', { command, stdin, ...folder, ...(node && { node }) });
  }

  /**
   * Injects or undoes a fault: "crash node1", "cut node1 node2", "undo". Returns a description of what was
   * done.
   */
  async chaos(line: string): Promise<string> {
    return (await this.ask<{ readonly text: string }>('chaos', { line })).text;
  }

  /**
   * Advances time at full speed, by a number of seconds or until a condition is met, such as "service web
   * 3/3", "node node2 Down" or "ok COMMAND". Rejects if the condition isn't met, as seen from `node`, within
   * `seconds` of cluster time (default: 90).
   */
  async wait(what: string | number, options: WaitOptions = {}): Promise<void> {
    const { node, seconds = 90, ...others } = options;
    refuseOthers('wait', others);
    const body = typeof what === 'number' ? { seconds: what } : { for: what, seconds };
    await this.ask('wait', { ...body, ...(node && { node }) });
  }

  /** Returns the counts and times of the requests that `chaos('traffic PORT RATE')` has sent. */
  async traffic(): Promise<Traffic> {
    return JSON.parse(await this.fetch('traffic')) as Traffic;
  }

  /**
   * Explains an object such as "container:web", "service:api" or "node:node2". Without one, it explains the
   * latest failure. Asking doesn't change the cluster.
   */
  async why(object = ''): Promise<Explanation> {
    return JSON.parse(await this.fetch(`why?object=${encodeURIComponent(object)}`)) as Explanation;
  }

  async setSpeed(speed: number | 'max'): Promise<void> {
    await this.ask('clock', { speed });
  }

  /** Saves the run so far to a file. To open it in the page, choose "My runs", then "Import". */
  async saveRun(file: string): Promise<void> {
    // Loaded late, so that importing this module doesn't touch the process's signals.
    const { replaceFileSync } = await import('../host/node/write-file.ts');
    replaceFileSync(file, await this.fetch('run'));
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
