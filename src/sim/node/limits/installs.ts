/** The packages that a Dockerfile command installs, as far as the command line shows. */
import { compareText } from '../../../lib/go-compat/index.ts';
import {
  isNodePackageByName,
  modulesIn,
  programsOf,
  pythonPackageAhead,
  limitOfNpmProgram,
  tomlList,
} from '../../../guests/index.ts';
import { limitOfProgram } from './programs.ts';

export interface Installed {
  /** Packages that the simulator doesn't know, which make the install command fail. */
  readonly unknown: readonly string[];
  /** Packages that can be installed, but whose functionality is not simulated. */
  readonly named: readonly string[];
  /**
   * The programs that the packages provide. Each is written as `file=program` (the executable's name and the
   * simulated program's name), or as a single name if the two are the same.
   */
  readonly programs: readonly string[];
}

/** Text files of the build context, by path. */
export type Texts = ReadonlyMap<string, string>;

const SYSTEM = /^(apt|apt-get|apk|yum|dnf|microdnf)$/;
/** Options that take the next argument as their value. */
const VALUED =
  /^(-t|--virtual|-o|-X|--repository|-c|--constraint|-i|--index-url|--target|--prefix)$/;

function operands(args: readonly string[]): string[] {
  return args.filter((arg, i) => !arg.startsWith('-') && !VALUED.test(args[i - 1] ?? ''));
}

/** The packages that a command installs; undefined if it is not an install command. */
export function installedBy(words: readonly string[], files: Texts): Installed | undefined {
  const [tool = '', ...args] = words;
  const [verb = '', ...names] = operands(args);
  if (SYSTEM.test(tool)) return /^(install|add)$/.test(verb) ? systemPackages(names) : undefined;
  const isModule = /^python[\d.]*$/.test(tool) && args[0] === '-m' && args[1] === 'pip';
  if (isModule) return installedBy(['pip', ...args.slice(2)], files);
  if (/^pip[\d.]*$/.test(tool) && verb === 'install') return pythonPackages(args.slice(1), files);
  if (tool === 'uv' && verb === 'pip') return installedBy(args.slice(args.indexOf(verb)), files);
  if (/^(uv sync|poetry install)$/.test(`${tool} ${verb}`))
    return pythonPackages(
      tomlList(fileNamed('pyproject.toml', files) ?? '', 'dependencies') ?? [],
      files,
    );
  if (/^(npm|yarn|pnpm)$/.test(tool) && /^(install|i|ci|add|)$/.test(verb))
    return nodePackages(
      names,
      args.some((arg) => /^(-g|--global)$/.test(arg)),
      files,
    );
  return undefined;
}

function systemPackages(names: readonly string[]): Installed {
  const programs = names.map((name) => programsOf(name));
  return {
    unknown: names.filter((_, i) => programs[i] === undefined),
    named: names.filter((name, i) => {
      const brought = programs[i] ?? [];
      const isOnlyNamed = (word: string) => limitOfProgram([programIn(word)])?.stops === true;
      return (brought.length > 0 && brought.every(isOnlyNamed)) || modulesIn([name]).some(isNamed);
    }),
    programs: programs.flatMap((words) => words ?? []),
  };
}

const programIn = (word: string) => word.slice(word.indexOf('=') + 1);
const isNamed = (name: string) => pythonPackageAhead(name).isByName;

/**
 * Analyzes the packages that `pip install` installs. A requirements file (`-r`) is read from the build context.
 */
function pythonPackages(args: readonly string[], files: Texts): Installed {
  const lists = args.flatMap((arg, i) => {
    const joined = /^(?:-r|--requirement=)(.+)$/.exec(arg)?.[1];
    return joined ?? (/^(-r|--requirement)$/.test(args[i - 1] ?? '') ? arg : []);
  });
  const lines = lists.flatMap((path) => (fileNamed(path, files) ?? '').split(/\r?\n/));
  const own = operands(args).filter((arg) => !lists.includes(arg));
  const names = [...own, ...lines].flatMap(
    (text) => /^\s*([A-Za-z0-9][\w.-]*)(?=\s*(?:$|[[<>=!~;#]))/.exec(text)?.[1] ?? [],
  );
  const found = names.map((name) => ({ name, ...pythonPackageAhead(name) }));
  const named = found.filter(
    ({ name, isByName }) => isByName && !/^(pip|setuptools|wheel)$/.test(name),
  );
  return {
    unknown: [],
    named: named.map(({ name }) => name),
    // These packages aren't simulated, so map each of their executables to a program that doesn't exist.
    programs: named.flatMap(({ name, programs }) =>
      programs.map((program) => `${program}=${name}-by-name`),
    ),
  };
}

/**
 * Analyzes the packages that an npm install command installs. If the command names none, the dependencies in
 * the project's package.json are used.
 */
function nodePackages(names: readonly string[], isGlobal: boolean, files: Texts): Installed {
  const wanted = names.map((name): [string, string] => {
    const at = name.indexOf('@', 1);
    return at < 0 ? [name, 'latest'] : [name.slice(0, at), name.slice(at + 1)];
  });
  const listed = names.length > 0 || isGlobal ? [] : Object.entries(projectOf(files).dependencies);
  const all = [...wanted, ...listed].filter(([name]) => /^(@[\w.-]+\/)?[\w.-]+$/.test(name));
  const named = all.filter(
    ([name, range]) => isNodePackageByName(name, range) && limitOfNpmProgram(name) !== undefined,
  );
  return { unknown: [], named: named.map(([name]) => name), programs: [] };
}

export interface NodeProject {
  readonly scripts: Readonly<Record<string, string>>;
  readonly dependencies: Readonly<Record<string, string>>;
}

/** Reads the scripts and dependencies from the package.json closest to the root of the build context. */
export function projectOf(files: Texts): NodeProject {
  const none: NodeProject = { scripts: {}, dependencies: {} };
  try {
    const read = JSON.parse(
      fileNamed('package.json', files) ?? '{}',
    ) as Partial<NodeProject> | null;
    return { scripts: texts(read?.scripts), dependencies: texts(read?.dependencies) };
  } catch (error) {
    if (error instanceof SyntaxError) return none;
    throw error;
  }
}

function texts(record: unknown): Readonly<Record<string, string>> {
  if (typeof record !== 'object' || record === null) return {};
  return Object.fromEntries(
    Object.entries(record).flatMap(([key, value]) =>
      typeof value === 'string' ? [[key, value]] : [],
    ),
  );
}

/** The file in the build context that most likely corresponds to a path in the image. */
export function fileNamed(path: string, files: Texts): string | undefined {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const paths = [...files.keys()].filter((each) => each === name || each.endsWith(`/${name}`));
  const depth = (each: string) => each.split('/').length;
  const bare = path.replace(/^(\.?\/)+/, '');
  const [best] = paths.toSorted(
    (a, b) => Number(b === bare) - Number(a === bare) || depth(a) - depth(b) || compareText(a, b),
  );
  return best === undefined ? undefined : files.get(best);
}
