/** `extends` (compose-go: extends): merges a service over a base service from the same file or another. */
import { dirOf, goQuote } from '../../../../lib/go-compat/index.ts';
import { deeper, type Sys } from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { refuseRemote } from './files.ts';
import { extendService } from './merge.ts';
import { locate, type LoadExtended, type LoadOptions } from './options.ts';
import { resolvePaths } from './relative-paths.ts';
import type { Resets } from './reset.ts';
import { cloneTree, dictOf, isDict, type Tree, type TreeDict } from './tree.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

interface Reference {
  readonly path: string;
  readonly service: string;
}

export class Extension {
  /** Path of the file being read. */
  private readonly path: string;
  private readonly options: LoadOptions;
  private readonly load: LoadExtended;

  constructor(path: string, options: LoadOptions, load: LoadExtended) {
    this.path = path;
    this.options = options;
    this.load = load;
  }

  *apply(dict: TreeDict, resets: Resets): Sys<void> {
    const { services } = dict;
    if (services === undefined) return;
    if (!isDict(services)) throw new CliError('services must be a mapping');
    for (const name of Object.keys(services))
      services[name] = yield* this.service(name, services, [], resets);
  }

  private *service(
    name: string,
    services: TreeDict,
    before: readonly Reference[],
    resets: Resets | undefined,
  ): Sys<Tree> {
    const service = services[name] ?? null;
    if (service === null) return null;
    if (!isDict(service)) throw new CliError(`services.${name} must be a mapping`);
    const own = service['extends'];
    if (own === undefined) return service;
    const base = isDict(own) ? own['service'] : own;
    if (isDict(own) && typeof base !== 'string')
      throw new CliError(`extends.${name}.service is required`);
    const ref = typeof base === 'string' ? base : '';
    const file = isDict(own) ? (own['file'] ?? null) : null;
    let from = services;
    let fromResets = inRelease(COMPOSE_LOADER).overridesInChains ? resets : undefined;
    if (typeof file === 'string')
      ({ services: from, resets: fromResets } = yield* this.baseFile(name, ref, file));
    else if (!(ref in services)) throw this.unknown(name, this.path, ref);
    const path = typeof file === 'string' ? file : this.path;
    const trail = follow(before, { path, service: name });
    const extended = yield* deeper(this.service(ref, from, trail, fromResets));
    if (!isDict(extended)) return service;
    const source = cloneTree(extended) as TreeDict;
    resets?.apply(dictOf({ services: dictOf({ [name]: source }) }));
    const merged = extendService(source, service);
    delete merged['extends'];
    from[name] = merged;
    return merged;
  }

  private unknown(name: string, path: string, base: string, where = ''): CliError {
    const what = `service ${goQuote(base)} not found${where}`;
    return new CliError(`cannot extend service ${goQuote(name)} in ${path}: ${what}`);
  }

  private *baseFile(
    name: string,
    ref: string,
    file: string,
  ): Sys<{ readonly services: TreeDict; readonly resets: Resets }> {
    refuseRemote(file);
    const { path, folder } = yield* locate(file, this.options.folder);
    const { dict, resets } = yield* this.load(path, folder, {
      ...this.options,
      isExtended: true,
      folder: dirOf(path),
    });
    const { services } = dict;
    const refuse = (why: string) =>
      new CliError(`cannot extend service ${goQuote(name)} in ${path}: ${why}`);
    if (services === undefined) throw refuse('no services section');
    if (!isDict(services)) throw refuse('services must be a mapping');
    if (!(ref in services)) throw this.unknown(name, this.path, ref, ` in ${file}`);
    resolvePaths(dict, { folder, home: this.options.home });
    return { services, resets };
  }
}

function follow(before: readonly Reference[], next: Reference): readonly Reference[] {
  const trail = [...before, next];
  if (!before.some(({ path, service }) => path === next.path && service === next.service))
    return trail;
  const lines = trail.map(
    ({ path, service }, at) => `  ${at === 0 ? '' : 'extends '}${service} in ${path}`,
  );
  throw new CliError(['Circular reference:', ...lines].join('\n'));
}
