/**
 * Programs whose packages are not there: modules of others, and parts of the library that are not modelled. What
 * stands for them is put where the real result would lie; of the code only its ports are read.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import {
  builtPorts,
  err,
  filesBelow,
  note,
  optionsOf,
  readIfThere,
  runBuilt,
  wordsIn,
  writeProgram,
  type Built,
} from '../../builders/stand-in.ts';
import { needsModule, noModule } from './release.ts';
import { lacksCompiler, linkageFor } from './linkage.ts';

/** Flags of `go build` that take a word. */
const VALUED =
  /^--?(o|ldflags|gcflags|asmflags|tags|mod|modfile|p|installsuffix|buildmode|buildvcs|compiler|pkgdir|toolexec|C|run|count|timeout|coverprofile)$/;

/** Sizes of small programs: the smallest, and one that speaks HTTP. */
const SMALL_BYTES = 1_900_544;
const SERVER_BYTES = 6_553_600;

const PORTS = [/"(?:[\w.]*):(\d{2,5})"/g, /port\w*"?\s*(?::?=|,|:)\s*"?:?(\d{2,5})"/gi];
/** Of frameworks that have a port of their own. */
const STANDARD = /\.Run\(\)/;

/** The folder with go.mod above another, and the module's path. */
function* moduleOf(
  folder: string,
): Sys<{ readonly root: string; readonly path: string } | undefined> {
  const from = folder.startsWith('/') ? folder : `${yield* sys.getcwd()}/${folder}`;
  const parts = from.split('/').filter((part) => part !== '' && part !== '.');
  for (let length = parts.length; length >= 0; length--) {
    const root = `/${parts.slice(0, length).join('/')}`;
    const text = yield* readIfThere(`${root === '/' ? '' : root}/go.mod`);
    const path = text === undefined ? undefined : /^module\s+"?([^\s"]+)/m.exec(text)?.[1];
    if (path !== undefined) return { root, path };
  }
  return undefined;
}

const baseOf = (path: string) => path.replace(/\/+$/, '').replace(/.*\//, '');
/** `github.com/x/app/v2` is called app. */
const nameOf = (path: string) => baseOf(path.replace(/\/v\d+$/, ''));

export function* standIn(
  command: string,
  args: readonly string[],
  start: ProcessStart,
): Sys<number> {
  const { values, words } = optionsOf(args, VALUED);
  const output = values.get('-o');
  const folder = start.env['GOBIN'] ?? `${start.env['GOPATH'] ?? '/go'}/bin`;
  const remote = words.filter((word) => word.includes('@'));
  if (remote.length > 0) {
    // A program of somebody else, `golang.org/x/tools/cmd/stringer@latest`.
    for (const word of remote) {
      const name = nameOf(word.replace(/@.*/, ''));
      if (name === 'air') {
        yield* sys.makeDirectories(folder);
        yield* sys.writeFile(`${folder}/air`, '#!drydock air\n', 0o755);
        continue;
      }
      yield* writeProgram(`${folder}/${name}`, { name, ports: [] }, SMALL_BYTES);
      yield* note('go', name);
    }
    return 0;
  }
  const files = words.filter((word) => word.endsWith('.go'));
  if (command === 'run' && files.length === 0) words.splice(1);
  const targets = files.length > 0 ? ['.'] : words.length > 0 ? words : ['.'];
  for (const target of targets) {
    const made = yield* packageOf(target, files, start);
    if (typeof made === 'number') return made;
    if (made === undefined) continue;
    if (command === 'run') return yield* runBuilt(start, made);
    const suffix = start.env['GOOS'] === 'windows' ? '.exe' : '';
    const name = `${made.name}${suffix}`;
    const path =
      command === 'install' ? `${folder}/${name}` : yield* outputPath(output, name, targets.length);
    yield* writeProgram(path, made, made.ports.length > 0 ? SERVER_BYTES : SMALL_BYTES);
    yield* note('go', path);
  }
  return 0;
}

function* outputPath(output: string | undefined, name: string, count: number): Sys<string> {
  if (output === undefined) return name;
  const found = yield* sys.attemptExcept(sys.stat(output), 'EINTR');
  const isFolder = output.endsWith('/') || count > 1;
  if (isFolder || (!(found instanceof SysError) && found.type === 'dir'))
    return `${output.replace(/\/$/, '')}/${name}`;
  return output;
}

/** What a package is built to: nothing if it is no program, a status if it is not there. */
function* packageOf(
  target: string,
  files: readonly string[],
  start: ProcessStart,
): Sys<(Built & { readonly name: string }) | number | undefined> {
  const all = target.endsWith('...');
  const module = yield* moduleOf(target.replace(/\/?\.\.\.$/, '') || '.');
  if (module === undefined && files.length === 0 && needsModule(start.env))
    return yield* noModule();
  const given = target
    .replace(/\/?\.\.\.$/, '')
    .replace(/\/+$/, '')
    .replace(/^\.\/+/, '');
  const folder =
    module !== undefined && given.startsWith(module.path)
      ? `${module.root}${given.slice(module.path.length)}`
      : given || '.';
  const sources = yield* filesBelow(folder, /\.go$/);
  const below = sources.filter((path) => !path.endsWith('_test.go'));
  const depth = folder === '.' ? 0 : folder.split('/').length;
  const own =
    files.length > 0 ? files : below.filter((path) => path.split('/').length === depth + 1);
  const mains: string[] = [];
  for (const path of all ? below : own) {
    const text = yield* readIfThere(path);
    if (text === undefined) {
      yield* err(`no required module provides package ${path}; to add it:\n\tgo get ${path}`);
      return 1;
    }
    if (/^package\s+main\b/m.test(text)) mains.push(path);
  }
  if (own.length === 0 && !all) {
    const cwd = yield* sys.getcwd();
    const path = folder.startsWith('/') ? folder : `${cwd}/${folder.replace(/^\.\/?/, '')}`;
    yield* err(`no Go files in ${path.replace(/\/$/, '')}`);
    return 1;
  }
  if (mains.length === 0) return undefined;
  const name =
    files.length > 0
      ? baseOf(files[0]!).replace(/\.go$/, '')
      : depth > 0
        ? baseOf(folder)
        : nameOf(module?.path ?? (yield* sys.getcwd()));
  const texts: string[] = [];
  for (const path of all ? below : own) texts.push(yield* sys.readText(path));
  if (yield* lacksCompiler(texts, start)) return 1;
  const linkage = yield* linkageFor(texts, start);
  return { name, linkage, ports: yield* portsIn(below.length > 0 ? below : own) };
}

function* portsIn(files: readonly string[]): Sys<string[]> {
  const serving: string[] = [];
  let isStandard = false;
  for (const file of files) {
    const text = (yield* readIfThere(file)) ?? '';
    if (!/Listen|\.Run\(|\.Start\(/.test(text)) continue;
    serving.push(file);
    isStandard ||= STANDARD.test(text);
  }
  if (serving.length === 0) return [];
  const found = builtPorts(yield* wordsIn(serving, PORTS));
  return found.length > 0 || !isStandard ? found : ['8080'];
}
