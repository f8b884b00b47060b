/**
 * A user's builder instances (docker/buildx `store`, `builder`): the Docker context's built-in builder, and
 * those recorded by `docker buildx create`.
 *
 * Unlike in real buildx, a `docker-container` builder uses the engine's BuildKit, and stays inactive.
 */
import { encodeUtf8, english } from '../../../lib/base/index.ts';
import { goQuote } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { configFolder, type Environment } from '../config-file.ts';
import { CliError, notSimulated } from '../errors.ts';
import type { Invocation } from '../invocation.ts';
import { readJson } from '../json.ts';

export interface BuilderNode {
  readonly Name: string;
  readonly Endpoint: string;
  readonly Platforms: readonly { readonly architecture: string; readonly os: string }[] | null;
  readonly DriverOpts: Readonly<Record<string, string>> | null;
  readonly Flags: readonly string[] | null;
  readonly Files: null;
}

export interface Instance {
  readonly Name: string;
  readonly Driver: string;
  readonly Nodes: readonly BuilderNode[];
  readonly Dynamic: boolean;
}

interface Current {
  readonly Key: string;
  readonly Name: string;
  readonly Global: boolean;
}

export class Instances {
  private readonly root: string;

  constructor(env: Environment) {
    this.root = `${configFolder(env)}/buildx`;
  }

  private path(name: string): string {
    return `${this.root}/instances/${name.toLowerCase()}`;
  }

  *list(): Sys<Instance[]> {
    const entries = yield* sys.attempt(sys.readdir(`${this.root}/instances`), 'ENOENT');
    const names = entries instanceof SysError ? [] : entries.map(({ name }) => name).sort();
    const found: Instance[] = [];
    for (const name of names) found.push((yield* this.find(name))!);
    return found;
  }

  *find(name: string): Sys<Instance | undefined> {
    const text = yield* sys.attempt(sys.readText(this.path(name)), 'ENOENT', 'EISDIR');
    return text instanceof SysError ? undefined : readJson<Instance>(text);
  }

  *save(instance: Instance): Sys<void> {
    yield* this.write(this.path(instance.Name), instance);
  }

  *remove(name: string): Sys<void> {
    yield* sys.unlink(this.path(name));
    if ((yield* this.current()) === name) yield* this.use('');
  }

  /** Reads the name of the current builder; '' for the Docker context's built-in builder. */
  *current(): Sys<string> {
    const text = yield* sys.attempt(sys.readText(`${this.root}/current`), 'ENOENT');
    if (text instanceof SysError) return '';
    const { Name } = readJson<Current>(text);
    return (yield* this.find(Name)) ? Name : '';
  }

  *use(name: string): Sys<void> {
    yield* this.write(`${this.root}/current`, {
      Key: 'unix:///var/run/docker.sock',
      Name: name,
      Global: false,
    });
  }

  private *write(path: string, value: object): Sys<void> {
    yield* sys.makeDirectories(`${this.root}/instances`, 0o700);
    yield* sys.writeFile(path, encodeUtf8(JSON.stringify(value)), 0o600);
  }
}

/** Returns the builder named by `--builder`, else by the environment, else the current one. */
export function* builderName({ env, flags, groups, client }: Invocation, given = ''): Sys<string> {
  const asked = [flags, ...groups].map((set) => set.text('builder')).find((name) => name !== '');
  const name = given || asked || env['BUILDX_BUILDER'] || (yield* new Instances(env).current());
  return name || client.context;
}

/** Returns the name of the selected builder. Throws if its driver isn't simulated. */
export function* chooseBuilder(c: Invocation): Sys<string> {
  const name = yield* builderName(c);
  if (name === c.client.context) return name;
  const found = yield* new Instances(c.env).find(name);
  if (!found) throw new CliError(`no builder ${goQuote(name)} found`);
  yield* bootBuilder(found);
  return name;
}

export function* bootBuilder({ Driver }: Instance): Sys<void> {
  if (Driver !== 'docker-container') throw notSimulated(`building with the ${Driver} driver`);
  yield* sys.notice(
    'docker buildx create',
    english`This builder shares the engine's BuildKit, images and cache. It has no container, so it stays inactive and its options have no effect.`,
  );
}
