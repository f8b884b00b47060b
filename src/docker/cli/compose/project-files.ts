/**
 * Project discovery: finds a project's files, directory, variables and name from the flags, the environment
 * and `.env` (compose-go: cli).
 */
import { rejection } from '../../../api/index.ts';
import {
  YamlError,
  baseOf,
  dirOf,
  goQuote,
  joinPath,
  parseBoolean,
} from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { CliError, ifPossible } from '../errors.ts';
import {
  readEnvFiles,
  readYaml,
  realPath,
  refuseRemote,
  statIfAny,
  workingFolder,
} from './model/files.ts';
import { SourceText } from './model/source.ts';
import { substitute } from './model/template.ts';
import type { ProjectOptions } from './project.ts';
import { COMPOSE_LOADER } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';

/** Default Compose file names, in search order. */
export const PROJECT_FILES = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yml',
  'docker-compose.yaml',
];
const OVERRIDES = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

export interface ProjectFiles {
  readonly name: string;
  readonly folder: string;
  /** Paths of the Compose files; "-" means stdin. */
  readonly paths: readonly string[];
  readonly sources: ReadonlyMap<string, SourceText>;
  readonly environment: Readonly<Record<string, string>>;
  readonly profiles: readonly string[];
}

/**
 * Options for a project name that is read from a Compose file: whether to interpolate it and whether to
 * normalize it.
 */
interface NameSteps {
  readonly interpolates: boolean;
  readonly normalizes: boolean;
}

class Search {
  private readonly options: ProjectOptions;
  private readonly cwd: string;
  private readonly warn: (text: string) => void;
  paths: readonly string[];
  private environment: Record<string, string>;
  private envFiles: readonly string[] = [];

  constructor(options: ProjectOptions, cwd: string, warn: (text: string) => void) {
    this.options = options;
    this.cwd = cwd;
    this.warn = warn;
    this.environment = { PWD: cwd, ...options.env };
    this.paths = options.files;
  }

  private absolute(path: string): string {
    return path.startsWith('/') ? joinPath(path) : joinPath(this.cwd, path);
  }

  /** Resolves a Compose file's path. */
  private located(path: string): string {
    refuseRemote(path);
    return path === '-' ? path : this.absolute(path);
  }

  private value(name: string): string | undefined {
    return Object.hasOwn(this.environment, name) ? this.environment[name] : undefined;
  }

  get folder(): string {
    const { directory } = this.options;
    if (directory) return this.absolute(directory);
    const first = this.paths.find((path) => path !== '-');
    return first === undefined ? this.cwd : dirOf(this.absolute(first));
  }

  /**
   * Reads the project's `.env`. This runs both before and after the Compose files are located, because the
   * Compose files may turn out to be in another directory with its own `.env`.
   */
  *readDotEnv(): Sys<void> {
    yield* this.findDotEnv();
    const variables = { get: (name: string) => this.value(name), warn: this.warn };
    const found = yield* readEnvFiles(
      this.envFiles.map((path) => this.absolute(path)),
      variables,
    );
    this.environment = { ...Object.fromEntries(found), ...this.environment };
  }

  private *findDotEnv(): Sys<void> {
    if (this.options.envFiles.length > 0) {
      this.envFiles = this.options.envFiles;
      return;
    }
    const isOff = this.options.env['COMPOSE_DISABLE_ENV_FILE'];
    if (isOff !== undefined) {
      const value = parseBoolean(isOff);
      if (typeof value !== 'boolean') throw new CliError(value.message);
      if (value) return;
    }
    const usual = joinPath(this.folder, '.env');
    const stat = yield* statIfAny(usual);
    if (stat && stat.type !== 'dir') this.envFiles = [usual];
  }

  /** The variables in `.env` that configure the client itself. */
  get composeVariables(): Readonly<Record<string, string>> {
    const isNew = (name: string) =>
      name.startsWith('COMPOSE_') && !Object.hasOwn(this.options.env, name);
    return Object.fromEntries(Object.entries(this.environment).filter(([name]) => isNew(name)));
  }

  *findFiles(): Sys<void> {
    const named = this.value('COMPOSE_FILE');
    if (this.paths.length > 0) return;
    if (named !== undefined) {
      const paths = named.split(this.value('COMPOSE_PATH_SEPARATOR') || ':');
      this.paths = paths.map((path) => this.located(path));
      for (const path of this.paths)
        if (path !== '-' && !(yield* statIfAny(path)))
          throw new CliError(`stat ${path}: no such file or directory`);
      return;
    }
    for (let folder = this.folder; ; folder = dirOf(folder)) {
      const files = yield* this.among(PROJECT_FILES, folder);
      if (files.length > 0) {
        const overrides = yield* this.among(OVERRIDES, folder);
        this.paths = [
          this.winner(files, 'config'),
          ...(overrides.length > 0 ? [this.winner(overrides, 'override')] : []),
        ];
        return;
      }
      if (folder === dirOf(folder)) return;
    }
  }

  private *among(names: readonly string[], folder: string): Sys<string[]> {
    const found: string[] = [];
    for (const name of names) {
      const path = joinPath(folder, name);
      if (!((yield* sys.attempt(sys.stat(path))) instanceof SysError)) found.push(path);
    }
    return found;
  }

  private winner(paths: readonly string[], kind: string): string {
    const [first] = paths;
    if (paths.length > 1) {
      this.warn(`Found multiple ${kind} files with supported names: ${paths.join(', ')}`);
      this.warn(`Using ${first!}`);
    }
    return first!;
  }

  *result(steps: NameSteps): Sys<ProjectFiles> {
    if (this.paths.length === 0)
      throw new CliError('no configuration file provided: not found').because(
        rejection('no-compose-file'),
      );
    const sources = new Map<string, SourceText>();
    const paths = this.paths.map((path) => this.located(path));
    if (inRelease(COMPOSE_LOADER).checksPaths) for (const path of paths) yield* checkPath(path);
    for (const path of paths)
      if (!sources.has(path)) sources.set(path, new SourceText(yield* readYaml(path)));
    const { folder } = this;
    const name = yield* this.nameFor([...sources.values()], folder, steps);
    return {
      name,
      folder,
      paths,
      sources,
      environment: { ...this.environment, COMPOSE_PROJECT_NAME: name },
      profiles: this.profiles(),
    };
  }

  private profiles(): readonly string[] {
    if (this.options.profiles.length > 0) return this.options.profiles;
    return (this.value('COMPOSE_PROFILES') ?? '').split(',').map((name) => name.trim());
  }

  /** Determines the project name, from `-p`, the environment, the files, or the directory name. */
  private *nameFor(sources: readonly SourceText[], folder: string, steps: NameSteps): Sys<string> {
    const given = this.options.name || this.value('COMPOSE_PROJECT_NAME');
    const isNamed =
      !this.options.name && sources.some((source, i) => nameIn(this.paths[i] ?? '', source) !== '');
    if (given) {
      if (given !== projectName(given)) throw badName(given);
      return given;
    }
    if (!isNamed) {
      const name = baseOf(folder);
      const real = yield* ifPossible(realPath(folder));
      if (real !== undefined && baseOf(real) !== name)
        this.warn(
          `project has been loaded without an explicit name from a symlink. Using name ${goQuote(name)}`,
        );
      return projectName(name);
    }
    const own = sources.flatMap((source) => source.names()).findLast((name) => name !== '') ?? '';
    const filled = steps.interpolates
      ? substitute(own, { get: (name) => this.value(name), warn: this.warn })
      : own;
    return steps.normalizes ? projectName(filled) : filled;
  }
}

/** Reads a Compose file's project name. This is the first time the file is parsed, so YAML errors surface here. */
function nameIn(path: string, source: SourceText): string {
  try {
    return source.firstName();
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    const message = error.textIn(inRelease(COMPOSE_LOADER).yaml);
    throw new CliError(message).because({
      kind: 'config-invalid',
      path,
      line: 0,
      message,
    });
  }
}

function* checkPath(path: string): Sys<void> {
  if (path === '-') return;
  const invalid = (why: string) => new CliError(`compose file ${goQuote(path)} is invalid: ${why}`);
  const stat = yield* statIfAny(path);
  if (!stat) throw invalid(`open ${path}: no such file or directory`);
  if (stat.type === 'dir') throw invalid(`${path} is a directory`);
}

function badName(name: string): CliError {
  return new CliError(
    `invalid project name ${goQuote(name)}: must consist only of lowercase alphanumeric characters, ` +
      'hyphens, and underscores as well as start with a letter or number',
  );
}

export function projectName(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
}

/**
 * Reads the `COMPOSE_...` variables in `.env`, which the client treats as part of its environment. Errors in
 * `.env` are ignored here, and reported when the project is loaded.
 */
export function* composeVariables(options: ProjectOptions): Sys<Readonly<Record<string, string>>> {
  const search = new Search(options, yield* workingFolder(options.env), () => undefined);
  try {
    yield* search.readDotEnv();
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
  }
  return search.composeVariables;
}

export function* findProject(
  options: ProjectOptions,
  warn: (text: string) => void,
  steps: NameSteps,
): Sys<ProjectFiles> {
  const search = new Search(options, yield* workingFolder(options.env), warn);
  yield* search.readDotEnv();
  yield* search.findFiles();
  yield* search.readDotEnv();
  if (options.name && options.name !== projectName(options.name)) throw badName(options.name);
  return yield* search.result(steps);
}
