/**
 * `include` (compose-go: include): merges other projects into this one, each with its own directory and
 * variables.
 */
import { dirOf, joinPath } from '../../../../lib/go-compat/index.ts';
import { deeper, type Sys } from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { readEnvFiles, refuseRemote, statIfAny } from './files.ts';
import { locate, variablesOf, type LoadIncluded, type LoadOptions } from './options.ts';
import { dictOf, goText, goWord, isDict, newSection, type Tree, type TreeDict } from './tree.ts';
import { mergeDicts } from './merge.ts';
import type { Resets } from './reset.ts';
import { areEqual } from './validate.ts';

interface Include {
  readonly paths: readonly string[];
  readonly folder: string;
  readonly envFiles: readonly string[];
}

const texts = (value: Tree | undefined): string[] =>
  value === undefined || value === null ? [] : (Array.isArray(value) ? value : [value]).map(goText);

function includesOf(source: Tree | undefined): Include[] {
  if (source === undefined || source === null) return [];
  if (!Array.isArray(source))
    throw new CliError(`\`include\` must be a list, got ${goWord(source)}`);
  return source.map((entry) => {
    if (!isDict(entry)) return { paths: texts(entry), folder: '', envFiles: [] };
    return {
      paths: texts(entry['path']),
      folder: texts(entry['project_directory'])[0] ?? '',
      envFiles: texts(entry['env_file']),
    };
  });
}

export class Inclusion {
  /** Base directory for relative paths in the file being read. */
  private readonly folder: string;
  /** The chain of including files, outermost first. */
  private readonly trail: readonly string[];
  private readonly options: LoadOptions;
  private readonly load: LoadIncluded;

  constructor(folder: string, trail: readonly string[], options: LoadOptions, load: LoadIncluded) {
    this.folder = folder;
    this.trail = trail;
    this.options = options;
    this.load = load;
  }

  /** With `overrides`, the file's own definitions are merged over included ones instead of conflicting. */
  *apply(dict: TreeDict, overrides?: Resets): Sys<void> {
    for (const include of includesOf(dict['include']))
      importAll(yield* this.one(include), dict, overrides);
    delete dict['include'];
  }

  private *one({ paths, folder: given, envFiles }: Include): Sys<TreeDict> {
    const located: string[] = [];
    for (const path of paths) {
      refuseRemote(path);
      located.push((yield* locate(path, this.options.folder)).path);
    }
    const [main = ''] = located;
    // The included project's directory, both relative to the including file and as an absolute path.
    let own = given;
    if (!given.startsWith('/'))
      own = (yield* locate(given === '' ? main : given, this.options.folder)).folder;
    let folder = given;
    if (given === '') folder = dirOf(main);
    else if (!given.startsWith('/')) folder = joinPath(this.folder, given);
    if (this.trail.includes(main))
      throw new CliError(`include cycle detected:\n${[...this.trail, main].join('\n include ')}`);
    const variables = variablesOf(this.options);
    const found = yield* readEnvFiles(yield* this.envFiles(envFiles, folder), variables);
    const options: LoadOptions = {
      ...this.options,
      environment: { ...Object.fromEntries(found), ...this.options.environment },
      resolvesPaths: true,
      folder,
    };
    const files = { paths: located, sources: new Map(), folder: own };
    return yield* deeper(this.load(files, options, this.trail));
  }

  private *envFiles(given: readonly string[], folder: string): Sys<string[]> {
    if (given.length === 0) {
      const usual = joinPath(folder, '.env');
      const stat = yield* statIfAny(usual);
      return stat && stat.type !== 'dir' ? [usual] : [];
    }
    const found: string[] = [];
    for (const path of given) {
      const own = path.startsWith('/') ? path : joinPath(this.folder, path);
      const stat = yield* statIfAny(own);
      if (!stat) throw new CliError(`stat ${own}: no such file or directory`);
      if (stat.type === 'dir') throw new CliError(`${own} is not a file`);
      found.push(own);
    }
    return found;
  }
}

const SECTIONS = ['services', 'volumes', 'networks', 'secrets', 'configs', 'models'];

function importAll(source: TreeDict, target: TreeDict, overrides: Resets | undefined): void {
  for (const section of SECTIONS) {
    const from = source[section];
    if (!isDict(from)) continue;
    const to = newSection(target, section);
    for (const [name, value] of Object.entries(from)) {
      if (name in to && overrides) {
        const imported = dictOf({ [name]: value });
        const tree = dictOf({ [section]: imported });
        overrides.apply(tree);
        mergeDicts(tree, dictOf({ [section]: dictOf({ [name]: to[name]! }) }));
        to[name] = imported[name]!;
        continue;
      }
      if (name in to && !areEqual(to[name]!, value))
        throw new CliError(`${section}.${name} conflicts with imported resource`);
      to[name] = value;
    }
  }
}
