/** Runs our `docker compose config` on in-memory files, implementing the few system calls that it makes. */
import type { Release } from '../../src/api/versions/index.ts';
import { concatBytes, decodeUtf8, encodeUtf8, NO_BYTES } from '../../src/lib/base/index.ts';
import { CONFIG_LISTS, configText } from '../../src/docker/cli/compose/config-text.ts';
import { CliError } from '../../src/docker/cli/errors.ts';
import { joinPath } from '../../src/lib/go-compat/index.ts';
import { SysError, type FileStat, type Sys, type Syscall } from '../../src/linux/kernel/index.ts';
import { asRelease } from '../../src/docker/cli/release.ts';

/**
 * One invocation of `docker compose config`: its files, the arguments after `config`, its environment and its
 * stdin.
 */
export interface ConfigCase {
  readonly files: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly stdin?: string;
}
export interface ConfigResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** The folder that holds a test case's files, for both the real and the simulated Compose. */
export const FOLDER = '/tmp/drydock-compose/shop';
export const HOME = '/tmp/drydock-compose/home';
const CALLS_MAX = 1_000_000;
const NOW_US = 1_795_000_000_000_000;

class Memory {
  private readonly files = new Map<string, Uint8Array>();
  private readonly folders = new Set<string>(['/']);
  private readonly open = new Map<number, Uint8Array>([[0, NO_BYTES]]);
  private nextFd = 3;
  private readonly err: Uint8Array[] = [];

  constructor({ files, stdin = '' }: ConfigCase) {
    this.open.set(0, encodeUtf8(stdin));
    for (const path of [FOLDER, HOME]) this.addFolders(`${path}/x`);
    for (const [name, text] of Object.entries(files)) {
      const path = name.startsWith('/') ? name : joinPath(FOLDER, name);
      this.addFolders(path);
      this.files.set(path, encodeUtf8(text));
    }
  }

  get stderr(): string {
    return decodeUtf8(concatBytes(this.err));
  }

  private addFolders(path: string): void {
    for (let at = path.lastIndexOf('/'); at > 0; at = path.lastIndexOf('/', at - 1))
      this.folders.add(path.slice(0, at));
  }

  run<T>(program: Sys<T>): T {
    let step = program.next();
    for (let calls = 0; !step.done; calls++) {
      if (calls > CALLS_MAX) throw new Error('the command does not end');
      let result: unknown;
      try {
        result = this.call(step.value);
      } catch (error) {
        if (!(error instanceof SysError)) throw error;
        step = program.throw(error);
        continue;
      }
      step = program.next(result as never);
    }
    return step.value;
  }

  private call(call: Syscall): unknown {
    const at = (path: string) => (path.startsWith('/') ? path : joinPath(FOLDER, path));
    switch (call.call) {
      case 'write':
        this.err.push(call.data);
        return call.data.length;
      case 'read': {
        const from = this.open.get(call.fd) ?? NO_BYTES;
        this.open.set(call.fd, from.slice(call.max));
        return from.slice(0, call.max);
      }
      case 'open': {
        if (this.folders.has(at(call.path))) throw new SysError('EISDIR');
        const bytes = this.files.get(at(call.path));
        if (!bytes) throw new SysError('ENOENT');
        this.open.set(this.nextFd, bytes);
        return this.nextFd++;
      }
      case 'close':
      case 'memory':
        return undefined;
      case 'stat':
        return this.stat(at(call.path));
      case 'isatty':
        return false;
      case 'getcwd':
        return FOLDER;
      case 'clock':
        return { unixUs: NOW_US, monotonicUs: 0, cpuUs: 0 };
      case 'evidence':
        return undefined;
      default:
        throw new Error(`there is no ${call.call} here`);
    }
  }

  private stat(path: string): Pick<FileStat, 'type'> {
    if (this.folders.has(path)) return { type: 'dir' };
    if (this.files.has(path)) return { type: 'file' };
    throw new SysError('ENOENT');
  }
}

/** Parses the flags that the test cases use: both global `docker compose` flags and `config` flags. */
function parse(words: readonly string[]) {
  const single = new Map<string, string>();
  const several = new Map<string, string[]>();
  const args: string[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (!word.startsWith('-') || word === '-') {
      if (word !== 'config') args.push(word);
      continue;
    }
    const [name, given] = word.replace(/^--?/, '').split(/=(.*)/s) as [string, string?];
    if (['f', 'env-file', 'profile'].includes(name))
      several.set(name, [...(several.get(name) ?? []), given ?? rest.shift()!]);
    else if (['p', 'project-directory', 'format', 'hash'].includes(name))
      single.set(name, given ?? rest.shift()!);
    else single.set(name, '');
  }
  return { single, several, args };
}

export function runConfig(test: ConfigCase, release: Release = '28'): ConfigResult {
  const memory = new Memory(test);
  const { single, several, args } = parse(test.args);
  const has = (name: string) => single.has(name);
  const options = {
    files: several.get('f') ?? [],
    envFiles: several.get('env-file') ?? [],
    profiles: several.get('profile') ?? [],
    ...(has('p') ? { name: single.get('p')! } : {}),
    ...(has('project-directory') ? { directory: single.get('project-directory')! } : {}),
    env: { HOME, PWD: FOLDER, ...test.env },
    all: has('all-resources'),
    services: args,
  };
  const steps = {
    interpolates: !has('no-interpolate'),
    normalizes: !has('no-normalize'),
    resolvesPaths: !has('no-path-resolution'),
    checks: !has('no-consistency'),
  };
  const request = {
    list: CONFIG_LISTS.find(has),
    hash: single.get('hash') ?? '',
    format: single.get('format') ?? '',
    steps,
    keepsEnvFiles: has('no-env-resolution'),
    locksDigests: has('lock-image-digests'),
  };
  try {
    const text = memory.run(asRelease(release, configText(options, request)));
    const stdout = has('quiet') || has('q') ? '' : text;
    return { stdout, stderr: memory.stderr, exit: 0 };
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    return { stdout: '', stderr: `${memory.stderr}${error.message}\n`, exit: error.exitCode };
  }
}
