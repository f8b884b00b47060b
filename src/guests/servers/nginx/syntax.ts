/** The words of an nginx configuration (`src/core/ngx_conf_file.c`): directives, blocks, includes. */
import type { FatalReason } from '../../../api/index.ts';
import { Nesting, memoized, wordTable } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { numberedError } from '../privileges.ts';

/** A configuration that nginx refuses; the message ends with the place. */
export class ConfigFault extends Error {
  readonly reason: FatalReason | null;

  /** `reason` is null if the configuration is fine, and a name lookup failed. */
  constructor(
    message: string,
    reason: FatalReason | null = { kind: 'config-invalid', path: '', line: 0, message },
  ) {
    super(message);
    this.reason = reason;
  }
}

export interface Place {
  readonly file: string;
  readonly line: number;
}
/** Its place is where it ends: nginx names that line. */
export interface Directive extends Place {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[] | undefined;
}

export function faultAt(
  message: string,
  { file, line }: Place,
  reason: FatalReason | null = { kind: 'config-invalid', path: file, line, message },
): ConfigFault {
  return new ConfigFault(
    `${message} in ${file === COMMAND_LINE ? file : `${file}:${line}`}`,
    reason,
  );
}

interface Word extends Place {
  /** A quoted word may be `;` without ending anything. */
  readonly kind: 'word' | '{' | '}' | ';';
  readonly text: string;
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({ t: '\t', r: '\r', n: '\n' });
const unescaped = (text: string) =>
  text.replace(/\\(["'\\trn])/g, (_all, c: string) => ESCAPES[c] ?? c);
const isBlank = (letter: string | undefined) => letter !== undefined && ' \t\r\n'.includes(letter);

/** Letter by letter, as `ngx_conf_read_token` does. */
function words(file: string, text: string): Word[] {
  const found: Word[] = [];
  let line = 1;
  const end = () =>
    faultAt('unexpected end of file, expecting ";" or "}"', {
      file,
      line: text.split('\n').length,
    });
  for (let at = 0; at < text.length;) {
    const letter = text[at]!;
    if (isBlank(letter)) {
      if (letter === '\n') line++;
      at++;
    } else if (letter === '#') {
      while (at < text.length && text[at] !== '\n') at++;
    } else if (letter === ';' || letter === '{' || letter === '}') {
      found.push({ kind: letter, text: letter, file, line });
      at++;
    } else if (letter === '"' || letter === "'") {
      const begin = ++at;
      for (; text[at] !== letter; at++) {
        if (at >= text.length) throw end();
        if (text[at] === '\\') at++;
        if (text[at] === '\n') line++;
      }
      found.push({ kind: 'word', text: unescaped(text.slice(begin, at++)), file, line });
      const next = text[at];
      // Between a quoted word and the next one there has to be something.
      if (next !== undefined && !isBlank(next) && !');{'.includes(next))
        throw faultAt(`unexpected "${next}"`, { file, line });
    } else {
      const begin = at;
      for (; at < text.length && !isBlank(text[at]) && text[at] !== ';'; at++) {
        if (text[at] === '\\') at++;
        else if (text[at] === '{' && text[at - 1] !== '$') break;
      }
      found.push({ kind: 'word', text: unescaped(text.slice(begin, at)), file, line });
    }
  }
  return found;
}

/** Files that an include names; `*` stands for anything within one name. */
function* filesOf(pattern: string): Sys<string[]> {
  const path = pattern.startsWith('/') ? pattern : `/etc/nginx/${pattern}`;
  if (!path.includes('*')) return [path];
  const slash = path.lastIndexOf('/');
  const folder = path.slice(0, slash);
  const parts = path.slice(slash + 1).split('*');
  const name = new RegExp(
    `^${parts.map((p) => p.replace(/[.+?^$()[\]{}|\\]/g, '\\$&')).join('.*')}$`,
  );
  const entries = yield* sys.attempt(sys.readdir(folder));
  if (entries instanceof SysError) return [];
  const fitting = entries.filter((entry) => name.test(entry.name) && !entry.name.startsWith('.'));
  return fitting.map((entry) => `${folder}/${entry.name}`).sort();
}

/** Files may name themselves, and blocks may hold blocks, so far. */
const FILES_MAX = 50;
const BLOCKS_MAX = 100;

export function* readFile(file: string, from?: Place, depth = 0): Sys<readonly Directive[]> {
  const text = yield* sys.attempt(sys.readText(file));
  if (text instanceof SysError || depth > FILES_MAX) {
    const why = text instanceof SysError ? numberedError(text) : '24: Too many open files';
    const message = `open() "${file}" failed (${why})`;
    const reason =
      text instanceof SysError
        ? ({ kind: 'file-failed', path: file, errno: text.errno } as const)
        : undefined;
    throw from ? faultAt(message, from, reason) : new ConfigFault(message, reason);
  }
  return yield* parse(file, text, depth);
}

/** The file name of directives that come from `nginx -g`. */
export const COMMAND_LINE = 'command line';

/** Cached, because all replicas of a service read the same files. */
const wordsIn = memoized(16, (file: string) => memoized(4, (text: string) => words(file, text)));

/** The directives of the files that include no others, such as mime.types, by their words. */
const parsed = new WeakMap<readonly Word[], readonly Directive[]>();

export function* parse(file: string, text: string, depth = 0): Sys<readonly Directive[]> {
  const list = wordsIn(file)(text);
  const known = parsed.get(list);
  if (known) return known;
  const parser = new Parser(list, { file, line: text.split('\n').length }, depth);
  const directives = yield* parser.block(false);
  if (list.every((word) => word.text !== 'include')) parsed.set(list, directives);
  return directives;
}

class Parser {
  private readonly list: readonly Word[];
  private readonly end: Place;
  private readonly depth: number;
  private at = 0;
  private readonly nesting = new Nesting(BLOCKS_MAX, () =>
    faultAt('not simulated: very deeply nested blocks', this.list[this.at - 1]!),
  );

  constructor(list: readonly Word[], end: Place, depth: number) {
    this.list = list;
    this.end = end;
    this.depth = depth;
  }

  *block(inner: boolean): Sys<Directive[]> {
    this.nesting.enter();
    try {
      return yield* this.directives(inner);
    } finally {
      this.nesting.leave();
    }
  }

  private *directives(inner: boolean): Sys<Directive[]> {
    const found: Directive[] = [];
    for (;;) {
      const word = this.list[this.at++];
      if (!word) {
        if (inner) throw faultAt('unexpected end of file, expecting "}"', this.end);
        return found;
      }
      if (word.kind === '}' && inner) return found;
      if (word.kind !== 'word') throw faultAt(`unexpected "${word.text}"`, word);
      const directive = yield* this.directive(word);
      if (directive.name === 'include') {
        if (directive.args.length !== 1)
          throw faultAt('invalid number of arguments in "include" directive', directive);
        for (const file of yield* filesOf(directive.args[0]!))
          for (const one of yield* readFile(file, directive, this.depth + 1)) found.push(one);
      } else found.push(directive);
    }
  }

  private *directive(name: Word): Sys<Directive> {
    const args: string[] = [];
    for (;;) {
      const word = this.list[this.at++];
      if (!word) throw faultAt('unexpected end of file, expecting ";" or "}"', this.end);
      const { file, line } = word;
      if (word.kind === 'word') args.push(word.text);
      else if (word.kind === ';') return { name: name.text, args, block: undefined, file, line };
      else if (word.kind === '}') throw faultAt('unexpected "}"', word);
      else return { name: name.text, args, block: yield* this.block(true), file, line };
    }
  }
}
