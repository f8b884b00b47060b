/**
 * `tsc`: a JavaScript file for each of TypeScript, where the settings want it. Knowingly different: types are not
 * checked, and no declarations are written.
 */
import type { Token } from 'acorn';
import { english } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { rerun } from '../builders/rerun.ts';
import { err, errNotSimulated, filesBelow, out, readIfThere } from '../builders/stand-in.ts';
import { BoundedParser } from './bounded-parser.ts';
import { Fault, NotSimulated } from './fault.ts';
import { COMPILED_MARK, featuresIn, NEWEST } from './newer-syntax.ts';
import { TypeScriptError, withoutTypes, type TypeScriptOptions } from './typescript.ts';

const VERSION = '5.8.3';
const FAILED = 2;

interface Settings {
  readonly compilerOptions: Readonly<Record<string, unknown>>;
  readonly include?: readonly string[];
  readonly exclude?: readonly string[];
  readonly files?: readonly string[];
}

/** JSON with comments and commas too many; strings stay. */
export function readSettings(text: string): Settings {
  const plain = text
    .replace(/"(?:[^"\\]|\\.)*"|\/\/.*|\/\*[^]*?\*\//g, (part) =>
      part.startsWith('"') ? part : '',
    )
    .replace(/"(?:[^"\\]|\\.)*"|,(?=\s*[}\]])/g, (part) => (part === ',' ? '' : part));
  const found = JSON.parse(plain) as Partial<Settings>;
  return { ...found, compilerOptions: found.compilerOptions ?? {} };
}

/** A pattern of `include`; a folder stands for all that is in it. */
function matcher(pattern: string): RegExp {
  const own = pattern.replace(/^\.\//, '').replace(/\/$/, '');
  const isFolder = !/\.\w+$|[*?]$/.test(own);
  const source = `${own}${isFolder ? '/**/*' : ''}`
    .replace(/[.+^${}()|[\]\\]/g, '\\$&')
    .replace(/\*\*\/\*?|\*|\?/g, (part) =>
      part === '**/*' ? '.*' : part === '**/' ? '(?:.*/)?' : part === '*' ? '[^/]*' : '[^/]',
    );
  return new RegExp(`^${source}$`);
}

function* sourcesOf({ include, exclude, files }: Settings, output: string): Sys<string[]> {
  const all = (yield* filesBelow('.', /(?<!\.d)\.[cm]?tsx?$/)).map((path) =>
    path.replace(/^\.\//, ''),
  );
  const wanted = (include ?? (files ? [] : ['**/*'])).map(matcher);
  const unwanted = [...(exclude ?? []), 'node_modules', ...(output === '' ? [] : [output])].map(
    matcher,
  );
  return all.filter(
    (path) =>
      files?.includes(path) === true ||
      (wanted.some((each) => each.test(path)) && !unwanted.some((each) => each.test(path))),
  );
}

/** Whether imports become `require`: as `module` says, or the package where that is Node's own way. */
function isCommon(
  options: Settings['compilerOptions'],
  type: string | undefined,
  file: string,
): boolean {
  const kind = typeof options['module'] === 'string' ? options['module'].toLowerCase() : 'commonjs';
  if (kind.startsWith('node'))
    return file.endsWith('.cts') || (!file.endsWith('.mts') && type !== 'module');
  return kind === 'commonjs' || kind === 'umd';
}

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' ? value.replace(/^\.\//, '').replace(/\/$/, '') : undefined;

export function* tsc(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(1);
  const flags: Record<string, string | boolean> = {};
  const words: string[] = [];
  while (args.length > 0) {
    const arg = args.shift()!;
    if (!arg.startsWith('-')) words.push(arg);
    else {
      const name = arg.replace(/^-+/, '');
      const next = args[0];
      const isSwitch =
        next === undefined ||
        next.startsWith('-') ||
        /^(?:w|watch|noEmit|b|build|strict|v|version|init)$/.test(name);
      flags[name === 'p' ? 'project' : name] = isSwitch
        ? true
        : next === 'true'
          ? true
          : next === 'false'
            ? false
            : next;
      if (!isSwitch) args.shift();
    }
  }
  if (flags['v'] ?? flags['version']) {
    yield* out(`Version ${VERSION}`);
    return 0;
  }
  if (start.argv.includes('-w') || start.argv.includes('--watch')) {
    const argv = start.argv.filter((arg) => arg !== '-w' && arg !== '--watch');
    return yield* rerun(
      { name: 'tsc', argv, folders: ['.'], endings: ['ts', 'tsx'], ignored: [] },
      start,
    );
  }
  let settings: Settings = { compilerOptions: {} };
  const project = flags['project'];
  const path =
    typeof project !== 'string'
      ? 'tsconfig.json'
      : project.endsWith('.json')
        ? project
        : `${project}/tsconfig.json`;
  const text = words.length > 0 ? undefined : yield* readIfThere(path);
  if (text === undefined && words.length === 0) {
    yield* out(
      typeof project === 'string'
        ? `error TS5058: The specified path does not exist: '${path}'.`
        : `Version ${VERSION}\ntsc: The TypeScript Compiler - Version ${VERSION}`,
    );
    return 1;
  }
  if (text !== undefined) {
    try {
      settings = readSettings(text);
    } catch {
      yield* out(`${path}(1,1): error TS1005: '{' expected.`);
      return FAILED;
    }
  }
  const options = { ...settings.compilerOptions, ...flags };
  return yield* compile(options, words.length > 0 ? { ...settings, files: words } : settings, path);
}

function* compile(
  options: Settings['compilerOptions'],
  settings: Partial<Settings>,
  path: string,
): Sys<number> {
  const output = textOf(options['outDir']) ?? '';
  const sources = yield* sourcesOf({ ...settings, compilerOptions: options }, output);
  if (sources.length === 0) {
    const shown = (list: readonly string[] | undefined, other: readonly string[]) =>
      JSON.stringify(list ?? other);
    yield* out(
      `error TS18003: No inputs were found in config file '${yield* sys.getcwd()}/${path}'. Specified 'include' paths were '${shown(settings.include, ['**/*'])}' and 'exclude' paths were '${shown(settings.exclude, output === '' ? [] : [output])}'.`,
    );
    return FAILED;
  }
  const about = yield* readIfThere('package.json');
  const type =
    about === undefined ? undefined : (/"type"\s*:\s*"(\w+)"/.exec(about)?.[1] ?? undefined);
  const root = textOf(options['rootDir']) ?? commonFolder(sources);
  const jsx = String(options['jsx']);
  let failed = false;
  for (const source of sources) {
    const how: TypeScriptOptions = {
      isCommon: isCommon(options, type, source),
      jsx: jsx.startsWith('react-jsx') ? 'automatic' : jsx === 'react' ? 'classic' : undefined,
      interop: options['esModuleInterop'] !== false,
    };
    try {
      const made = withoutTypes((yield* readIfThere(source)) ?? '', source, how);
      if (options['noEmit'] === true) continue;
      const below =
        root !== '' && root !== '.' && source.startsWith(`${root}/`)
          ? source.slice(root.length + 1)
          : source;
      const name = below.replace(
        /\.([cm]?)tsx?$/,
        jsx === 'preserve' && source.endsWith('x') ? '.jsx' : '.$1js',
      );
      yield* write(
        output === '' ? source.replace(/\.([cm]?)tsx?$/, '.$1js') : `${output}/${name}`,
        marked(made, textOf(options['target'])),
      );
    } catch (error) {
      if (error instanceof NotSimulated) {
        yield* errNotSimulated(`tsc: not simulated: ${error.message}`);
        return 125;
      }
      if (!(error instanceof TypeScriptError)) throw error;
      yield* out(`${source}(${error.line},${error.column}): error TS1005: ${error.message}`);
      failed = true;
    }
  }
  if (options['resolveJsonModule'] === true && output !== '' && options['noEmit'] !== true)
    yield* data(sources, root, output);
  if (failed) return FAILED;
  yield* errNotSimulated(english`tsc: not simulated: type checking. Only the syntax was checked`);
  if (options['declaration'] === true && options['noEmit'] !== true)
    yield* errNotSimulated('tsc: not simulated: writing declaration files');
  return 0;
}

/** Marks output with syntax that is newer than the target, so that an old Node still runs it. */
function marked(text: string, target = 'es5'): string {
  const year = /next/i.test(target) ? Infinity : Number(/\d+/.exec(target)?.[0]);
  const tokens: Token[] = [];
  try {
    const program = BoundedParser.parse(text, {
      ecmaVersion: 2023,
      allowImportExportEverywhere: true,
      onToken: tokens,
    });
    const isNewer = featuresIn(text, program, tokens, NEWEST).some((each) => each.year > year);
    return isNewer ? `${text.trimEnd()}\n${COMPILED_MARK}` : text;
  } catch (error) {
    // Such as JSX that was preserved, which Node can't run either.
    if (error instanceof SyntaxError || error instanceof Fault) return text;
    throw error;
  }
}

/** JSON files that are imported come along. */
function* data(sources: readonly string[], root: string, output: string): Sys<void> {
  for (const source of sources)
    for (const [, name = ''] of ((yield* readIfThere(source)) ?? '').matchAll(
      /['"](\.{1,2}\/[^'"]+\.json)['"]/g,
    )) {
      const parts = source.split('/').slice(0, -1);
      for (const part of name.split('/')) {
        if (part === '..') parts.pop();
        else if (part !== '.') parts.push(part);
      }
      const path = parts.join('/');
      const text = yield* readIfThere(path);
      if (text !== undefined && path.startsWith(`${root}/`))
        yield* write(`${output}/${path.slice(root.length + 1)}`, text);
    }
}

function* write(path: string, text: string): Sys<void> {
  if (path.includes('/')) yield* sys.makeDirectories(path.slice(0, path.lastIndexOf('/')));
  const done = yield* sys.attempt(sys.writeFile(path, text));
  if (done instanceof SysError)
    yield* err(`error TS5033: Could not write file '${path}': ${done.errno}.`);
}

/** Where all files lie below. */
function commonFolder(paths: readonly string[]): string {
  const folders = paths.map((path) => path.split('/').slice(0, -1));
  const [first = []] = folders;
  let length = first.length;
  for (const each of folders)
    while (first.slice(0, length).join('/') !== each.slice(0, length).join('/')) length--;
  return first.slice(0, length).join('/');
}
