/** `go build`, `go run`, `go install`, `go vet` (`cmd/go/internal/work`). */
import { resetSignal, SURVIVED } from '../signals.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import {
  SysError,
  sys,
  type Linkage,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { err, refuse } from '../../builders/stand-in.ts';
import { binaryOf, isProcessor } from '../binary.ts';
import { checkPackage, makeProgram, type Build } from '../compile.ts';
import { ignoredOptions } from '../ignored-options.ts';
import type { PackageText } from '../program.ts';
import { NotSimulated } from '../not-simulated.ts';
import {
  absolute,
  isRequired,
  moduleOf,
  packagesFor,
  readFolder,
  readIfThere,
  shownPath,
  versionNumber,
  type Module,
  packageName,
} from './project.ts';
import { isTooNew, releaseOf, noModule, sourcesOf } from './release.ts';
import { reportOtherVersions } from './other-versions.ts';
import { standIn } from './stand-in.ts';
import { flagsOf, VALUED } from './flags.ts';
import { lacksCompiler, linkageFor } from './linkage.ts';

export interface Target {
  /** What it is called: a module's path, or `command-line-arguments`. */
  readonly path: string;
  /** Of the file that is written. */
  readonly name: string;
  readonly text: PackageText;
  readonly module: Module | undefined;
  readonly isMain: boolean;
  readonly folder: string;
}

const baseOf = (path: string) => path.replace(/\/+$/, '').replace(/.*\//, '');
/** `github.com/x/app/v2` is called app. */
const nameOf = (path: string) => baseOf(path.replace(/\/v\d+$/, ''));

export type Failure = { readonly code: number };
const failed = function* (text: string): Sys<Failure> {
  yield* err(text);
  return { code: 1 };
};

/** The packages that the words of a command name. */
export function* targetsOf(
  words: readonly string[],
  { env }: ProcessStart,
  tags: readonly string[],
  withTests = false,
): Sys<readonly Target[] | Failure> {
  const minor = versionNumber(releaseOf(env), 21);
  const files = words.filter((word) => word.endsWith('.go'));
  if (files.length > 0) return yield* fileTarget(files, minor);
  const found: Target[] = [];
  for (const word of words.length > 0 ? words : ['.']) {
    const isAll = word.endsWith('...');
    const given = word.replace(/\/?\.\.\.$/, '') || '.';
    const module = yield* moduleOf(/^[./]/.test(given) ? given : '.');
    if (!module) {
      if (env['GO111MODULE'] !== 'off' && minor >= 16) return { code: yield* noModule() };
    }
    if (module && (yield* isTooNew(module, env))) return { code: 1 };
    const isOwn = module && (given === module.path || given.startsWith(`${module.path}/`));
    const inGopath = `${sourcesOf(env)}/${given}`;
    const isFetched = !module && !/^[./]/.test(given) && (yield* sys.exists(inGopath));
    const folder = isOwn
      ? module.root + given.slice(module.path.length)
      : isFetched
        ? inGopath
        : given;
    if (!isOwn && !isFetched && !/^\.{0,2}(?:\/|$)/.test(given) && !given.startsWith('.'))
      return yield* failed(`package ${given} is not in std (/usr/local/go/src/${given})`);
    const version = module ? versionNumber(module.version, 16) : minor;
    for (const each of isAll ? yield* foldersBelow(folder) : [folder]) {
      const made = yield* folderTarget(each, module, version, tags, withTests);
      if (made) found.push(made);
      else if (!isAll) {
        const full = yield* absolute(each);
        const stat = yield* sys.attempt(sys.stat(full));
        if (stat instanceof SysError) return yield* failed(`stat ${full}: directory not found`);
        return yield* failed(`no Go files in ${full}`);
      }
    }
  }
  return found;
}

function* fileTarget(names: readonly string[], version: number): Sys<readonly Target[] | Failure> {
  const cwd = yield* sys.getcwd();
  const files: { name: string; path: string; text: string }[] = [];
  for (const name of names) {
    const text = yield* readIfThere(name);
    if (text === undefined) return yield* failed(`stat ${name}: no such file or directory`);
    const path = yield* absolute(name);
    files.push({ name: shownPath(cwd, path), path, text });
  }
  const path = 'command-line-arguments';
  const module = yield* moduleOf('.');
  const isMain = packageName(files[0]!.text) === 'main';
  const text = { path, isLibrary: false, version, files };
  return [
    { path, name: baseOf(names[0]!).replace(/\.go$/, ''), text, module, isMain, folder: cwd },
  ];
}

function* folderTarget(
  folder: string,
  module: Module | undefined,
  version: number,
  tags: readonly string[],
  withTests: boolean,
): Sys<Target | undefined> {
  const found = yield* readFolder(folder, tags);
  if (!found || found.files.length + (withTests ? found.tests.length : 0) === 0) return undefined;
  const below = module ? found.path.slice(module.root === '/' ? 0 : module.root.length) : '';
  const path = module ? `${module.path}${below}` : baseOf(found.path);
  const isMain = found.files.some(({ text }) => packageName(text) === 'main');
  const text = { path, isLibrary: false, version, files: found.files };
  return { path, name: nameOf(path), text, module, isMain, folder: found.path };
}

function* foldersBelow(folder: string): Sys<string[]> {
  const found = [folder];
  const entries = yield* sys.attemptExcept(sys.readdir(folder), 'EINTR');
  if (entries instanceof SysError) return [];
  for (const { name, type } of entries.toSorted((a, b) => compareText(a.name, b.name)))
    if (type === 'dir' && !/^(?:[._].*|testdata|vendor|node_modules)$/.test(name))
      found.push(...(yield* foldersBelow(`${folder}/${name}`)));
  return found;
}

/** `-X main.version=1.2`, with quotes around what has blanks. */
export function givenBy(flags: string): Record<string, string> {
  const given: Record<string, string> = {};
  const words = [...flags.matchAll(/'([^']*)'|"([^"]*)"|((?:[^\s'"]|'[^']*'|"[^"]*")+)/g)].map(
    ([, a, b, c]) => a ?? b ?? c!.replace(/['"]/g, ''),
  );
  for (const [i, word] of words.entries()) {
    const text = word === '-X' ? words[i + 1] : word.startsWith('-X=') ? word.slice(3) : undefined;
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(text ?? '') ?? [];
    if (name !== undefined) given[name] = value!;
  }
  return given;
}

const textsOf = (packages: readonly PackageText[]) =>
  packages.flatMap(({ files }) => files.map(({ text }) => text));

/** Reads all that a program needs and checks it; a status where something is wrong. */
export function* compiled(
  target: Target,
  start: ProcessStart,
  tags: readonly string[],
  flags: string,
  tool = 'build',
  extra: readonly PackageText[] = [],
): Sys<Build | Failure> {
  const { packages, missing } = yield* packagesFor(
    target.text,
    target.module ?? sourcesOf(start.env),
    tags,
    extra,
  );
  const unknown = missing.filter(({ kind }) => kind === 'unknown');
  if (unknown.length > 0) {
    for (const { path, place } of unknown)
      yield* err(`${place}: package ${path} is not in std (/usr/local/go/src/${path})`);
    return { code: 1 };
  }
  const modules = missing.filter(({ kind }) => kind === 'module');
  const absent = modules.filter(({ path }) => !isRequired(path, target.module));
  if (absent.length > 0) {
    for (const { path, place } of absent)
      yield* err(
        `${place}: no required module provides package ${path}${target.module ? `; to add it:\n\tgo get ${path}` : ": go.mod file not found in current directory or any parent directory; see 'go help modules'"}`,
      );
    return { code: 1 };
  }
  if (missing.length > 0) {
    const paths = [...new Set(missing.map(({ path }) => path))];
    throw new NotSimulated(`the package${paths.length > 1 ? 's' : ''} ${paths.join(', ')}`);
  }
  if (yield* lacksCompiler(textsOf(packages), start)) return { code: 1 };
  yield* reportOtherVersions(packages, target.module, releaseOf(start.env));
  const build: Build = {
    packages,
    main: target.path,
    release: releaseOf(start.env),
    given: givenBy(flags),
  };
  const program = makeProgram(build);
  let code = 0;
  for (const { path } of packages.toReversed()) {
    const lines = checkPackage(program, path);
    if (lines.length === 0) continue;
    const isImport = lines[0]!.endsWith(' missing import path');
    const head = isImport
      ? lines[0]!
      : tool === 'vet'
        ? `# ${path}\n# [${path}]\nvet: ${lines[0]}`
        : `# ${path}\n${lines.join('\n')}`;
    yield* err(head);
    code = 1;
    break;
  }
  if (code === 0 && target.isMain && !program.packages.get(target.path)?.scope.names.has('main')) {
    yield* err(
      `# ${target.path}\nruntime.main_main·f: function main is undeclared in the main package`,
    );
    code = 1;
  }
  if (code !== 0) return { code };
  return { ...build, ignored: ignoredOptions(program.order.filter((each) => !each.isLibrary)) };
}

/** Sizes of programs that print, and that speak HTTP; and what is left without tables for debuggers. */
const PRINTING = 2_397_166;
const SERVING = 8_612_721;
const STRIPPED = 0.68;

export function binaryFor(
  build: Build,
  { env }: ProcessStart,
  flags: string,
  linkage?: Linkage,
): Uint8Array {
  const serves = build.packages.some(({ files }) =>
    files.some(({ text }) => /"net\/http"/.test(text)),
  );
  const size = Math.round((serves ? SERVING : PRINTING) * (/-s\b/.test(flags) ? STRIPPED : 1));
  return binaryOf(build, env['GOOS'] ?? 'linux', env['GOARCH'] ?? 'amd64', size, linkage);
}

function* outputPath(output: string | undefined, name: string, count: number): Sys<string> {
  if (output === undefined) return name;
  const found = yield* sys.attemptExcept(sys.stat(output), 'EINTR');
  const isFolder = output.endsWith('/') || count > 1;
  if (isFolder || (!(found instanceof SysError) && found.type === 'dir'))
    return `${output.replace(/\/$/, '')}/${name}`;
  return output;
}

export function* build(command: string, args: readonly string[], start: ProcessStart): Sys<number> {
  const { env } = start;
  const processor = env['GOARCH'] ?? 'amd64';
  if (!isProcessor(processor)) {
    yield* err(`go: unsupported GOOS/GOARCH pair ${env['GOOS'] ?? 'linux'}/${processor}`);
    return 2;
  }
  const { values, words } = yield* flagsOf(command, args, env);
  if (words.some((word) => word.includes('@'))) return yield* standIn(command, args, start);
  const tags = (values.get('-tags') ?? '').split(/[, ]/);
  const flags = values.get('-ldflags') ?? '';
  const targets = yield* targetsOf(words, start, tags);
  if ('code' in targets) return targets.code;
  // Programs for other machines have a folder of their own.
  const platform = `/${env['GOOS'] ?? 'linux'}_${processor}`.replace('/linux_amd64', '');
  const folder = env['GOBIN'] ?? sourcesOf(env).replace(/src$/, `bin${platform}`);
  let code = 0;
  for (const target of targets) {
    const made = yield* attempt(compiled(target, start, tags, flags));
    if (made === 'stand-in') return yield* standIn(command, args, start);
    if ('code' in made) {
      code = made.code;
      continue;
    }
    if (!target.isMain || command === 'vet') continue;
    const name = `${target.name}${env['GOOS'] === 'windows' ? '.exe' : ''}`;
    const isMany = targets.length > 1;
    if (isMany && command === 'build' && !values.has('-o')) continue;
    const path =
      command === 'install'
        ? `${folder}/${name}`
        : yield* outputPath(values.get('-o'), name, targets.length);
    yield* sys.makeDirectories(path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '');
    const linkage = yield* linkageFor(textsOf(made.packages), start);
    const written = yield* sys.attemptExcept(
      sys.writeFile(path, binaryFor(made, start, flags, linkage), 0o755),
      'EINTR',
    );
    if (written instanceof SysError) {
      yield* err(`go: build output ${path}: ${written.errno}`);
      return 1;
    }
  }
  return code;
}

/** What is not modelled is said; something stands for the program then. */
export function* attempt<T>(work: Sys<T>): Sys<T | 'stand-in'> {
  try {
    return yield* work;
  } catch (error) {
    if (!(error instanceof NotSimulated)) throw error;
    yield* refuse('go', error.message);
    return 'stand-in';
  }
}

/** Builds into a folder of its own, runs that, and says how it ended. */
export function* run(args: readonly string[], start: ProcessStart): Sys<number> {
  const first = args.findIndex(
    (arg, i) =>
      !arg.startsWith('-') && !(VALUED.test(args[i - 1] ?? '') && !args[i - 1]!.includes('=')),
  );
  if (first < 0) {
    yield* err('go: no go files listed');
    return 1;
  }
  let end = first + 1;
  while (args[first]!.endsWith('.go') && args[end]?.endsWith('.go')) end++;
  const { values } = yield* flagsOf('run', args.slice(0, first), start.env);
  const words = args.slice(first, end);
  if (words[0]!.includes('@')) return yield* standIn('run', args, start);
  const tags = (values.get('-tags') ?? '').split(/[, ]/);
  const flags = values.get('-ldflags') ?? '';
  const targets = yield* targetsOf(words, start, tags);
  if ('code' in targets) return targets.code;
  const target = targets[0]!;
  if (!target.isMain) {
    yield* err(`package ${target.path} is not a main package`);
    return 1;
  }
  const made = yield* attempt(compiled(target, start, tags, flags));
  if (made === 'stand-in') return yield* standIn('run', args, start);
  if ('code' in made) return made.code;
  return yield* runBinary(binaryFor(made, start, flags), target.name, args.slice(end), start);
}

export function* runBinary(
  data: Uint8Array,
  name: string,
  args: readonly string[],
  { env }: ProcessStart,
): Sys<number> {
  const digits = [...(yield* sys.random(4))].reduce((sum, byte) => sum * 256 + byte, 0);
  const root = `${env['TMPDIR'] ?? '/tmp'}/go-build${digits}`;
  const path = `${root}/b001/exe/${name}`;
  yield* sys.makeDirectories(`${root}/b001/exe`);
  yield* sys.writeFile(path, data, 0o755);
  for (const signal of ['INT', 'QUIT'] as const) yield* sys.sigaction(signal, 'ignore');
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const pid = yield* sys.spawn({ path, argv: [path, ...args], env, fds });
  // The go command is a Go program too.
  for (const signal of ['HUP', 'TERM'] as const) yield* resetSignal(signal);
  const status = yield* sys.attempt(sys.waitpid(pid), 'EINTR');
  if (status instanceof SysError) return SURVIVED;
  yield* sys.attempt(sys.removeAll(root));
  const { exitCode, termSignal } = status;
  if (exitCode === 0) return 0;
  yield* err(
    termSignal === undefined
      ? `exit status ${exitCode}`
      : `signal: ${SIGNALS[termSignal] ?? termSignal}`,
  );
  return 1;
}
const SIGNALS: Readonly<Record<string, string>> = {
  KILL: 'killed',
  TERM: 'terminated',
  INT: 'interrupt',
  HUP: 'hangup',
};
