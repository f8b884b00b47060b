/**
 * What compilers and build tools leave behind here. They read the project and put their results where the
 * real ones do, so that a Dockerfile's later steps find them; nothing is compiled. Such a result says so
 * when it is run: a server starts the placeholder server, and any other program exits.
 */
import type { ReplacedApp } from '../../api/index.ts';
import { encodeUtf8, english } from '../../lib/base/index.ts';
import {
  ELF_HEADER_BYTES,
  SysError,
  elfHeader,
  sys,
  type Linkage,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import { runPlaceholder } from '../servers/unsimulated-server.ts';

/** Exit status of what is not simulated. */
export const NOT_SIMULATED = 125;

export const out = (text: string) => sys.write(1, `${text}\n`);
export const err = (text: string) => sys.write(2, `${text}\n`);
export const errNotSimulated = (text: string) => sys.sayNotSimulated(`${text}\n`);

export function* refuse(tool: string, what: string): Sys<number> {
  yield* errNotSimulated(`${tool}: not simulated: ${what}`);
  return NOT_SIMULATED;
}

/** Tells that a result stands for the real one. */
export const note = (tool: string, name: string) =>
  errNotSimulated(
    english`${tool}: not simulated: compiling. ${name} is a placeholder, not a compiled program`,
  );

export type Built = Pick<ReplacedApp, 'name' | 'ports' | 'files'> & { readonly linkage?: Linkage };

/** A program with the looks of machine code. */
export function* writeProgram(
  path: string,
  { name, ports, linkage }: Built,
  bytes: number,
): Sys<void> {
  const kind = ports.length > 0 ? 'unsimulated-server' : 'built-program';
  const text = encodeUtf8(`#!drydock ${kind}\n${[name, ...ports].join(' ')}\n`);
  const data = new Uint8Array(bytes);
  data.set(elfHeader(linkage));
  data.set(text, ELF_HEADER_BYTES);
  yield* sys.makeDirectories(path.slice(0, path.lastIndexOf('/')));
  yield* sys.writeFile(path, data, 0o755);
}

export function* builtProgram(start: ProcessStart): Sys<number> {
  const name = start.argv[0]?.replace(/.*\//, '') ?? '';
  return yield* refuse(name, 'what was compiled does not run');
}

/** Runs what stands for a program of a virtual machine: a jar, a dll. */
export function* runBuilt(start: ProcessStart, built: Built): Sys<number> {
  if (built.ports.length === 0) return yield* refuse(built.name, 'what was compiled does not run');
  return yield* runPlaceholder(start, 'compiled', built);
}

export function* writeText(path: string, text: string): Sys<void> {
  yield* sys.makeDirectories(path.slice(0, Math.max(0, path.lastIndexOf('/'))));
  yield* sys.writeFile(path, text, 0o644);
}

export function* readIfThere(path: string): Sys<string | undefined> {
  const text = yield* sys.attemptExcept(sys.readText(path), 'EINTR');
  return text instanceof SysError ? undefined : text;
}

/** Files below a folder that a build reads, `a/b.go`; not those of installed packages. */
export function* filesBelow(folder: string, pattern: RegExp, levels = 8): Sys<string[]> {
  const entries = yield* sys.attemptExcept(sys.readdir(folder), 'EINTR');
  if (entries instanceof SysError || levels === 0) return [];
  const found: string[] = [];
  for (const { name, type } of entries) {
    const path = folder === '.' ? name : `${folder}/${name}`;
    if (type === 'dir' && !/^(\.git|node_modules|vendor|target|bin|obj)$/.test(name))
      found.push(...(yield* filesBelow(path, pattern, levels - 1)));
    else if (type === 'file' && pattern.test(name)) found.push(path);
  }
  return found;
}

/** Copies a folder's files, if it is there. */
export function* copyFolder(from: string, to: string): Sys<void> {
  for (const file of yield* filesBelow(from, /./)) {
    const target = `${to}/${from === '.' ? file : file.slice(from.length + 1)}`;
    yield* sys.makeDirectories(target.slice(0, target.lastIndexOf('/')));
    yield* sys.writeFile(target, yield* sys.readFile(file), 0o644);
  }
}

/** All that the patterns' brackets hold in some files. */
export function* wordsIn(files: readonly string[], patterns: readonly RegExp[]): Sys<string[]> {
  const words = new Set<string>();
  for (const file of files) {
    const text = (yield* readIfThere(file)) ?? '';
    for (const pattern of patterns)
      for (const found of text.matchAll(pattern)) if (found[1]) words.add(found[1]);
  }
  return [...words];
}

/** Options with a value, and the words that are left. */
export function optionsOf(
  args: readonly string[],
  valued: RegExp,
): {
  readonly values: ReadonlyMap<string, string>;
  readonly words: string[];
  readonly flags: string[];
} {
  const values = new Map<string, string>();
  const words: string[] = [];
  const flags: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!;
    const [, name = arg, value] = /^(-[^=]+)=(.*)$/s.exec(arg) ?? [];
    if (!arg.startsWith('-')) words.push(arg);
    else if (valued.test(name)) values.set(name, value ?? args[++i] ?? '');
    else flags.push(arg);
  }
  return { values, words, flags };
}

/** Ports of databases and the like are those of others: a program asks there. */
const OTHERS = new Set(
  '21 22 25 53 1433 1521 2181 2379 3306 4222 5432 5672 6379 6380 9092 9200 27017'.split(' '),
);

/** Which of the ports in a program's sources are its own. */
export const builtPorts = (ports: readonly string[]): string[] =>
  ports
    .filter((port) => !OTHERS.has(port) && Number(port) > 0 && Number(port) < 65_536)
    .slice(0, 4);
