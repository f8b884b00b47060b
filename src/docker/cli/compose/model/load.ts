/**
 * Loading of Compose files into one tree (compose-go: loader). Each file is read, interpolated, extended,
 * joined with its includes and merged over the previous ones. The result is then validated and its paths made
 * absolute.
 */
import { NodeDecoder, YamlError, newDict } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { ValueError } from '../../value-error.ts';
import { canonical, omitEmpty } from './canonical.ts';
import { checkTree, setDefaults } from './checks.ts';
import { resolveEnvironment } from './environment.ts';
import { Extension } from './extends.ts';
import { readYaml, throughLink } from './files.ts';
import { Inclusion } from './include.ts';
import { interpolate } from './interpolate.ts';
import { mergeDicts } from './merge.ts';
import { variablesOf, type FilesToLoad, type LoadOptions, type LoadedFile } from './options.ts';
import { resolvePaths } from './relative-paths.ts';
import { Resets } from './reset.ts';
import { SourceText } from './source.ts';
import { isDict, type Tree, type TreeDict } from './tree.ts';
import { enforceUnicity } from './unique.ts';
import { validateTree } from './validate.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

/** Keys must be strings, so `1:` and `true:` are rejected. */
function checkKeys(value: Tree, path: string): void {
  if (Array.isArray(value))
    for (const [at, item] of value.entries()) checkKeys(item, `${path}[${at}]`);
  else if (value instanceof Map) {
    const key = [...value.keys()].find((name) => typeof name !== 'string');
    const place = path === '' ? 'at top level' : `in ${path}`;
    throw new CliError(`non-string key ${place}: ${key === null ? '<nil>' : String(key)}`);
  } else if (isDict(value))
    for (const [key, item] of Object.entries(value))
      checkKeys(item, path === '' ? key : `${path}.${key}`);
}

interface Part {
  readonly raw: Tree;
  readonly resets: Resets;
}

/** Yields a file's YAML documents in order. */
function* partsOf(path: string, source: SourceText): Iterable<Part> {
  const { yaml } = inRelease(COMPOSE_LOADER);
  let line = 1;
  try {
    for (const node of source.take()) {
      ({ line } = node);
      const resets = new Resets();
      const resolved = resets.resolve(node);
      const decoder = new NodeDecoder();
      const raw = resolved ? decoder.value(resolved) : null;
      decoder.finish();
      yield { raw, resets };
    }
  } catch (error) {
    const failed = `failed to parse ${path}: `;
    const stage = yaml === 4 ? `yaml: construct errors: line ${line}: ` : '';
    if (error instanceof ValueError) throw new CliError(failed + stage + error.message);
    if (!(error instanceof YamlError)) throw error;
    throw new CliError(failed + error.textIn(yaml)).because({
      kind: 'config-invalid',
      path,
      line: 0,
      message: error.textIn(yaml),
    });
  }
}

class FileLoader {
  private readonly path: string;
  /** Base directory for relative paths in the file. */
  private readonly folder: string;
  private readonly options: LoadOptions;
  /** The chain of files that led to this one through `include`. */
  private readonly trail: readonly string[];

  constructor(path: string, folder: string, options: LoadOptions, trail: readonly string[]) {
    this.path = path;
    this.folder = folder;
    this.options = options;
    this.trail = trail;
  }

  /** Merges the file over `before`, the tree loaded from the earlier files. */
  *load(source: SourceText, before: TreeDict): Sys<LoadedFile> {
    let dict = before;
    let last = new Resets();
    for (const { raw, resets } of partsOf(this.path, source)) {
      dict = yield* this.lay(raw, resets, dict);
      last = resets;
    }
    return { dict, resets: last };
  }

  private *lay(raw: Tree, resets: Resets, before: TreeDict): Sys<TreeDict> {
    const { options, path } = this;
    checkKeys(raw, '');
    if (!isDict(raw)) throw new CliError('top-level object must be a mapping');
    const own = options.interpolates ? interpolate(raw, variablesOf(options)) : raw;
    const inclusion = new Inclusion(this.folder, [...this.trail, path], options, loadTree);
    const { overridesIncludes } = inRelease(COMPOSE_LOADER);
    if (!options.isExtended && overridesIncludes) yield* inclusion.apply(own, resets);
    if (!options.isExtended) yield* new Extension(path, options, loadExtended).apply(own, resets);
    resets.apply(before);
    if (!options.isExtended && !overridesIncludes) yield* inclusion.apply(own);
    const dict = enforceUnicity(mergeDicts(before, own)) as TreeDict;
    if (!options.isExtended && options.validates) this.check(dict);
    const context = { isLenient: !options.interpolates, warn: options.warn };
    return enforceUnicity(omitEmpty(canonical(dict, context))) as TreeDict;
  }

  private check(dict: TreeDict): void {
    const problem = validateTree(dict);
    if (problem !== undefined)
      throw new CliError(`validating ${this.path}: ${problem}`).because({
        kind: 'config-invalid',
        path: this.path,
        line: 0,
        message: problem,
      });
    if (!('version' in dict)) return;
    this.options.warn(
      `${this.path}: the attribute \`version\` is obsolete, it will be ignored, please remove it ` +
        'to avoid potential confusion',
    );
    delete dict['version'];
  }
}

function* loadExtended(path: string, folder: string, options: LoadOptions): Sys<LoadedFile> {
  const source = new SourceText(yield* readYaml(path));
  return yield* new FileLoader(path, folder, options, []).load(source, newDict());
}

export function* loadTree(
  files: FilesToLoad,
  options: LoadOptions,
  trail: readonly string[] = [],
): Sys<TreeDict> {
  let dict = newDict();
  for (const path of files.paths) {
    const source = files.sources.get(path) ?? new SourceText(yield* readYaml(path));
    ({ dict } = yield* new FileLoader(path, files.folder, options, trail).load(source, dict));
  }
  setDefaults(dict);
  if (options.validates) checkTree(dict);
  if (options.resolvesPaths) {
    resolvePaths(dict, { folder: files.folder, home: options.home });
    yield* followWatched(dict);
  }
  resolveEnvironment(dict, variablesOf(options).get);
  return dict;
}

/** Resolves symlinks in the paths of each service's `develop.watch` rules. */
function* followWatched({ services }: TreeDict): Sys<void> {
  for (const service of isDict(services) ? Object.values(services) : []) {
    const develop = isDict(service) && service['develop'];
    const watch = isDict(develop) && develop['watch'];
    for (const trigger of Array.isArray(watch) ? watch : [])
      if (isDict(trigger) && typeof trigger['path'] === 'string' && trigger['path'].startsWith('/'))
        trigger['path'] = yield* throughLink(trigger['path']);
  }
}
