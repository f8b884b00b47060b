/**
 * The words of an httpd configuration (`server/config.c`, `server/util.c`). Some directives count while the
 * file is read: `Include`, `LoadModule`, `Define`, `ServerRoot`, and sections like `<IfModule>`.
 */
import { LinearRegExp } from '../../../lib/base/index.ts';
import { SysError, errnoText, sys, type Sys } from '../../../linux/kernel/index.ts';

export interface Place {
  readonly file: string;
  readonly line: number;
}
export interface Directive extends Place {
  /** As it was written; a section's begins with `<`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[] | undefined;
}

/** A configuration that httpd refuses, in the words that it prints. */
export class ConfigFault extends Error {
  /** The message without its place, if the real server would accept the configuration. */
  get notSimulated(): string | undefined {
    return /not simulated: .*/s.exec(this.message)?.[0];
  }
}

/** Of a directive that was read and then not understood. */
export const faultAt = (message: string, { file, line }: Place): ConfigFault =>
  new ConfigFault(`AH00526: Syntax error on line ${line} of ${file}:\n${message}`);

/** Of the reading itself; includes put their own place before it. */
class ReadingFault extends Error {}
const readingAt = (message: string, { file, line }: Place) =>
  new ReadingFault(`Syntax error on line ${line} of ${file}: ${message}`);

export interface Reading {
  readonly directives: readonly Directive[];
  /** Modules in the order they were loaded: "env", "mpm_event". */
  readonly modules: readonly string[];
  readonly serverRoot: string;
  readonly warnings: readonly string[];
}

/** Words as `ap_getword_conf` takes them: quotes hold blanks, and a backslash before a quote goes away. */
export function wordsOf(text: string): string[] {
  const found: string[] = [];
  for (const [, double, single, bare] of text.matchAll(
    /"((?:\\.|[^"\\])*)(?:"|$)|'((?:\\.|[^'\\])*)(?:'|$)|(\S+)/g,
  )) {
    if (double !== undefined) found.push(double.replace(/\\(["\\])/g, '$1'));
    else if (single !== undefined) found.push(single.replace(/\\(['\\])/g, '$1'));
    else found.push(bare!);
  }
  return found;
}

interface Frame extends Place {
  readonly name: string;
  readonly args: readonly string[];
  /** Where its directives go; sections like `<IfModule>` hand them to the one around them. */
  readonly list: Directive[];
  readonly isCondition: boolean;
}

/** Sections may stand in sections, and files name files, so far. */
const SECTIONS_MAX = 100;
const FILES_MAX = 128;
const CONDITIONS = /^<(IfModule|IfDefine|IfVersion|IfFile)$/i;
const BUILT_IN = ['core', 'so', 'http'];

export class ConfigReader {
  public serverRoot: string;
  private readonly env: Readonly<Record<string, string>>;
  private readonly version: string;
  readonly modules: string[] = [...BUILT_IN];
  readonly warnings: string[] = [];
  private readonly defines: Map<string, string>;
  private files = 0;

  constructor(
    serverRoot: string,
    defines: readonly string[],
    env: Readonly<Record<string, string>>,
    version: string,
  ) {
    this.serverRoot = serverRoot;
    this.env = env;
    this.version = version;
    this.defines = new Map(defines.map((one) => [one, '']));
  }

  *read(file: string): Sys<Reading> {
    const directives: Directive[] = [];
    try {
      yield* this.file(file, directives);
    } catch (error) {
      if (error instanceof ReadingFault) throw new ConfigFault(`httpd: ${error.message}`);
      throw error;
    }
    const { modules, serverRoot, warnings } = this;
    return { directives, modules, serverRoot, warnings };
  }

  path(name: string): string {
    return name.startsWith('/') ? name : `${this.serverRoot}/${name}`;
  }

  private *file(file: string, list: Directive[]): Sys<void> {
    const text = yield* sys.attempt(sys.readText(file));
    if (text instanceof SysError) {
      throw new ReadingFault(`Could not open configuration file ${file}: ${errnoText(text.errno)}`);
    }
    if (++this.files > FILES_MAX)
      throw new ReadingFault(
        `Exceeded maximum include depth of ${FILES_MAX}, There appears to be a recursion.`,
      );
    yield* this.lines(file, text, list);
    this.files--;
  }

  private *lines(file: string, text: string, list: Directive[]): Sys<void> {
    const frames: Frame[] = [];
    const lines = text.split(/\r?\n/);
    for (let at = 0; at < lines.length; at++) {
      let line = lines[at]!;
      while (/(^|[^\\])\\$/.test(line) && at + 1 < lines.length)
        line = line.slice(0, -1) + lines[++at]!;
      line = line.trim();
      if (line === '' || line.startsWith('#')) continue;
      const place = { file, line: at + 1 };
      line = this.withVariables(line);
      const top = frames.at(-1);
      if (line.startsWith('</')) {
        closeSection(line, top, place);
        frames.pop();
        continue;
      }
      const into = top?.list ?? list;
      if (line.startsWith('<')) {
        const frame = this.open(line, into, place);
        if (frame.isCondition && !(yield* this.holds(frame, place)))
          at = skipSection(lines, at, frame);
        else frames.push(frame);
        if (frames.length > SECTIONS_MAX)
          throw faultAt('not simulated: httpd: very deeply nested sections', place);
      } else yield* this.directive(line, into, place);
    }
    const open = frames.at(-1);
    if (!open) return;
    throw readingAt(
      open.isCondition
        ? `Expected </${open.name.slice(1)}> before end of configuration`
        : `${file}:${open.line}: ${open.name}> was not closed.`,
      open,
    );
  }

  private withVariables(line: string): string {
    return line.replace(/\$\{([^}:]+)\}/g, (all, name: string) => {
      const value = this.defines.get(name) ?? this.env[name];
      if (value === undefined) this.warnings.push(`AH00111: Config variable ${all} is not defined`);
      return value ?? all;
    });
  }

  private open(line: string, into: Directive[], place: Place): Frame {
    const [, name = '<', rest = ''] = /^(<[^\s>]*)\s*(.*)$/s.exec(line)!;
    const end = rest.lastIndexOf('>');
    const args = wordsOf(end < 0 ? rest : rest.slice(0, end));
    const isCondition = CONDITIONS.test(name);
    const list: Directive[] = isCondition ? into : [];
    if (!isCondition) into.push({ name, args, block: list, ...place });
    return { name, args, list, isCondition, ...place };
  }

  private *holds({ name, args }: Frame, place: Place): Sys<boolean> {
    const isNot = args[0]?.startsWith('!') ?? false;
    const what = (args[0] ?? '').slice(isNot ? 1 : 0);
    const word = name.slice(3).toLowerCase();
    if (word === 'define') return this.defines.has(what) !== isNot;
    if (word === 'file') return (yield* sys.exists(this.path(what))) !== isNot;
    if (word === 'module')
      return this.modules.includes(what.replace(/^mod_|_module$|\.c$/g, '')) !== isNot;
    return versionFits(this.version, args, place);
  }

  private *directive(line: string, into: Directive[], place: Place): Sys<void> {
    const [, name = '', rest = ''] = /^(\S+)\s*(.*)$/s.exec(line)!;
    const args = wordsOf(rest);
    switch (name.toLowerCase()) {
      case 'include':
      case 'includeoptional':
        return yield* this.include(args, name.length > 7, into, place);
      case 'loadmodule':
        return yield* this.loadModule(args, place);
      case 'define': {
        if (args.length < 1 || args.length > 2) throw readingAt(DEFINE, place);
        this.defines.set(args[0]!, args[1] ?? '');
        return;
      }
      case 'undefine':
        this.defines.delete(args[0] ?? '');
        return;
      case 'serverroot': {
        const root = (args[0] ?? '').replace(/(.)\/$/, '$1');
        const stat = yield* sys.attempt(sys.stat(root));
        if (stat instanceof SysError || stat.type !== 'dir')
          throw readingAt('ServerRoot must be a valid directory', place);
        this.serverRoot = root;
        return;
      }
      default:
        into.push({ name, args, block: undefined, ...place });
    }
  }

  private *include(
    args: readonly string[],
    isOptional: boolean,
    into: Directive[],
    place: Place,
  ): Sys<void> {
    const files = yield* this.filesOf(this.path(args[0] ?? ''), isOptional, place);
    for (const file of files) {
      try {
        yield* this.file(file, into);
      } catch (error) {
        if (error instanceof ReadingFault) throw readingAt(error.message, place);
        throw error;
      }
    }
  }

  /** A folder stands for all that lies in it; `*` and `?` for anything within one name. */
  private *filesOf(path: string, isOptional: boolean, place: Place): Sys<string[]> {
    const stat = yield* sys.attempt(sys.stat(path));
    const isFolder = !(stat instanceof SysError) && stat.type === 'dir';
    const slash = path.lastIndexOf('/');
    const folder = isFolder ? path : path.slice(0, slash);
    const pattern = isFolder ? '*' : path.slice(slash + 1);
    if (!/[*?[]/.test(pattern)) return isOptional && stat instanceof SysError ? [] : [path];
    const entries = yield* sys.attempt(sys.readdir(folder));
    if (entries instanceof SysError) {
      if (isOptional) return [];
      const why = `Could not open directory ${folder}: ${errnoText(entries.errno)}`;
      throw readingAt(`Include/IncludeOptional: ${why}`, place);
    }
    const name = wildcard(pattern);
    const found = entries.map((entry) => entry.name).filter((one) => name.test(one));
    if (found.length === 0 && !isOptional && !isFolder) {
      const why = `No matches for the wildcard '${pattern}' in '${folder}', failing`;
      throw readingAt(`Include/IncludeOptional: ${why}`, place);
    }
    return found.sort().map((one) => `${folder}/${one}`);
  }

  private *loadModule(args: readonly string[], place: Place): Sys<void> {
    const [symbol = '', file = ''] = args;
    if (args.length !== 2) throw readingAt(LOAD_MODULE, place);
    const path = file.includes('/') ? this.path(file) : file;
    if (!(yield* sys.exists(path))) {
      const why = `${path}: cannot open shared object file: No such file or directory`;
      throw readingAt(`Cannot load ${file} into server: ${why}`, place);
    }
    const name = /([^/]+)\.so$/.exec(path)?.[1]?.replace(/^mod_|^lib/, '') ?? '';
    if (symbol !== `${name}_module`) {
      const why = `${path}: undefined symbol: ${symbol}`;
      throw readingAt(
        `Can't locate API module structure \`${symbol}' in file ${path}: ${why}`,
        place,
      );
    }
    if (this.modules.includes(name))
      this.warnings.push(`AH01574: module ${symbol} is already loaded, skipping`);
    else this.modules.push(name);
  }
}

const LOAD_MODULE =
  'LoadModule takes two arguments, a module name and the name of a shared object file to load it from';
const DEFINE =
  'Define takes 1-2 arguments, Define a variable, optionally to a value.  Same as passing -D to the command line.';

function closeSection(line: string, open: Frame | undefined, place: Place): void {
  const name = /^<\/([^\s>]*)/.exec(line)![1]!;
  if (!open) throw readingAt(`</${name}> without matching <${name}> section`, place);
  if (name.toLowerCase() !== open.name.slice(1).toLowerCase())
    throw readingAt(`Expected </${open.name.slice(1)}> but saw </${name}>`, place);
}

/** Over a section that does not count; answers the number of its last line. */
function skipSection(lines: readonly string[], from: number, open: Frame): number {
  const names = [open.name.slice(1)];
  for (let at = from + 1; at < lines.length; at++) {
    const [, slash, name] = /^\s*<(\/?)([^\s>]+)/.exec(lines[at]!) ?? [];
    if (name === undefined) continue;
    if (slash === '') names.push(name);
    else {
      const last = names.pop()!;
      if (last.toLowerCase() !== name.toLowerCase())
        throw readingAt(`Expected </${last}> but saw </${name}>`, open);
    }
    if (names.length === 0) return at;
  }
  throw readingAt(`Expected </${open.name.slice(1)}> before end of configuration`, open);
}

/** `<IfVersion >= 2.4>` */
function versionFits(version: string, args: readonly string[], place: Place): boolean {
  const [operator, wanted] = args.length > 1 ? args : ['=', args[0]];
  const parts = (text: string) => text.split('.').map(Number);
  const own = parts(version);
  const other = parts(wanted ?? '');
  const order = own.map((part, i) => Math.sign(part - (other[i] ?? 0))).find((one) => one !== 0);
  const sign = order ?? 0;
  const isNot = operator!.startsWith('!');
  const fits = { '=': sign === 0, '==': sign === 0, '>': sign > 0, '>=': sign >= 0 } as const;
  const less = { '<': sign < 0, '<=': sign <= 0 } as const;
  const all: Readonly<Record<string, boolean>> = { ...fits, ...less };
  const key = operator!.slice(isNot ? 1 : 0);
  if (!Object.hasOwn(all, key)) throw faultAt(`unrecognized operator '${operator}'`, place);
  return all[key] !== isNot;
}

/** Shell patterns of one name, or with `crosses` of whole paths. */
export function wildcard(pattern: string, crosses = false): RegExp {
  const any = crosses ? '.' : '[^/]';
  const source = pattern
    .replace(/[.+^$(){}|\\]/g, '\\$&')
    .replace(/\[!/g, '[^')
    .replaceAll('*', `${any}*`)
    .replaceAll('?', any);
  return new LinearRegExp(`^${source}$`);
}
