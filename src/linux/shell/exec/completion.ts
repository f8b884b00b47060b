/**
 * Tab completion candidates: commands, files, variables, users, and for `docker` the output of `docker
 * __complete`. Models bash `bashline.c: attempt_shell_completion` and BusyBox `lineedit.c:
 * build_match_prefix, complete_cmd_dir_file`.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import type { Candidate, Completer, Completion } from '../edit/index.ts';
import { builtinNames } from '../builtins/index.ts';
import { keywordsOf } from '../builtins/lookup.ts';
import { isDirectory, listDirectory } from './glob.ts';
import { homeOf, moveHigh } from './expand.ts';
import type { Shell } from './shell.ts';
import { locate, spawnFile } from './spawning.ts';
import { compareText } from './variables.ts';
import { waitResult } from './waiting.ts';

/** The word before the cursor, with its quotes removed. */
interface Typed {
  readonly start: number;
  readonly quote: Completion['quote'];
  readonly text: string;
  /** The preceding words of the same command. */
  readonly before: readonly string[];
  /** True if the word is in command position: only assignments precede it. */
  readonly command: boolean;
}

function takeWord(line: string, at: number): Typed {
  let before: string[] = [];
  let text = '';
  let start = 0;
  let open = false;
  let quote: Completion['quote'] = '';
  let afterRedirect = false;
  const finish = (next: number) => {
    if (open) {
      if (!afterRedirect) before.push(text);
      afterRedirect = false;
    }
    text = '';
    open = false;
    start = next;
  };
  for (let i = 0; i < at; i++) {
    const ch = line[i]!;
    if (quote !== '') {
      if (ch === quote) quote = '';
      else if (ch === '\\' && quote === '"' && i + 1 < at) text += line[++i]!;
      else text += ch;
      continue;
    }
    if (ch === '"' || ch === "'") {
      quote = ch;
      open = true;
      if (text === '') start = i + 1;
    } else if (ch === '\\' && i + 1 < at) {
      if (!open) start = i;
      open = true;
      text += line[++i]!;
    } else if (/\s/.test(ch)) finish(i + 1);
    else if (/[;&|()`]/.test(ch)) {
      finish(i + 1);
      before = [];
    } else if (ch === '<' || ch === '>') {
      finish(i + 1);
      afterRedirect = true;
    } else {
      if (!open) start = i;
      open = true;
      text += ch;
    }
  }
  if (!open) start = at;
  const command =
    !afterRedirect &&
    before.every((w) => /^\w+=/.test(w) || /^(if|then|else|do|while|until|!|time|\{)$/.test(w));
  return { start, quote, text, before, command };
}

/**
 * Narrows the word being completed to the part after its last `=` (in bash, `=` or `:`), so that
 * `--file=na` completes `na`. ash completes that part as a command name if the whole word is in command
 * position.
 */
function behindBreak(sh: Shell, typed: Typed, line: string, at: number): Typed {
  const { start, text, quote } = typed;
  const cut = text.search(sh.isBash ? /[=:][^=:]*$/ : /=[^=]*$/) + 1;
  // Don't split a word with quotes or backslashes: offsets in its unquoted text don't match the line.
  if (cut === 0 || quote !== '' || line.slice(start, at) !== text) return typed;
  return {
    ...typed,
    start: start + cut,
    text: text.slice(cut),
    command: typed.command && !sh.isBash,
  };
}

function* fileCandidates(
  sh: Shell,
  text: string,
  keep: 'all' | 'dirs' | 'commands',
): Sys<Candidate[]> {
  const cut = text.lastIndexOf('/') + 1;
  const shownDir = text.slice(0, cut);
  const prefix = text.slice(cut);
  let dir = shownDir;
  const tilde = /^~([^/]*)\//.exec(dir);
  if (tilde) {
    const home = yield* homeOf(sh, tilde[1]!);
    if (home !== undefined) dir = home + dir.slice(tilde[0].length - 1);
  }
  const out: Candidate[] = [];
  for (const entry of yield* listDirectory(dir === '' ? '.' : dir)) {
    const { name } = entry;
    if (!name.startsWith(prefix) || name === '.' || name === '..') continue;
    if (name.startsWith('.') && !prefix.startsWith('.')) continue;
    const folder =
      entry.type === 'dir' || (entry.type === 'symlink' && (yield* isDirectory(dir + name)));
    if (keep === 'dirs' && !folder) continue;
    if (keep === 'commands' && !folder && !(yield* isExecutable(dir + name))) continue;
    out.push({
      text: shownDir + name,
      display: folder ? `${name}/` : name,
      suffix: folder ? '/' : ' ',
    });
  }
  return out;
}

function* isExecutable(path: string): Sys<boolean> {
  const error = yield* sys.attempt(sys.access(path, { execute: true }));
  return !(error instanceof SysError);
}

function* commandCandidates(sh: Shell, text: string): Sys<Candidate[]> {
  if (text.includes('/')) return yield* fileCandidates(sh, text, 'commands');
  const names = new Set<string>(builtinNames(sh));
  if (sh.isBash) {
    for (const name of keywordsOf(sh)) names.add(name);
    for (const name of sh.functions.keys()) names.add(name);
  }
  for (const name of sh.aliases.keys()) names.add(name);
  for (const dir of (sh.vars.get('PATH') ?? '').split(':')) {
    for (const entry of yield* listDirectory(dir)) if (entry.type !== 'dir') names.add(entry.name);
  }
  return [...names]
    .filter((name) => name.startsWith(text))
    .map((name) => ({ text: name, display: name, suffix: ' ' as const }));
}

function* variableCandidates(sh: Shell, text: string): Sys<Candidate[]> {
  const brace = text.startsWith('${') ? '${' : '$';
  const prefix = text.slice(brace.length);
  const out: Candidate[] = [];
  for (const name of sh.vars.names().filter((n) => n.startsWith(prefix))) {
    const whole = `${brace}${name}${brace === '${' ? '}' : ''}`;
    const value = sh.vars.get(name) ?? '';
    const suffix = value !== '' && (yield* isDirectory(value)) ? '/' : ' ';
    out.push({ text: whole, display: whole, suffix, verbatim: true });
  }
  return out;
}

/**
 * Runs `docker __complete WORDS...`, which prints one candidate per line, optionally followed by a tab and a
 * description.
 */
function* dockerCandidates(
  sh: Shell,
  before: readonly string[],
  text: string,
): Sys<Candidate[] | undefined> {
  const found = yield* locate(sh, 'docker');
  if (found.kind !== 'file') return undefined;
  const [readEnd, writeEnd] = yield* sys.pipe();
  const high = yield* moveHigh(readEnd);
  const argv = ['docker', '__complete', ...before.slice(1), text];
  const nothing = yield* sys.open('/dev/null', { read: true, write: true });
  const fds: [number, number][] = [
    [0, nothing],
    [1, writeEnd],
    [2, nothing],
  ];
  const pid = yield* spawnFile(sh, found.path, argv, sh.vars.environment(), { fds, pgid: 0 });
  yield* sys.close(writeEnd);
  yield* sys.close(nothing);
  const answer = decodeUtf8(yield* sys.readAll(high));
  yield* sys.close(high);
  yield* waitResult(sh, pid, false);
  const names = answer
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith(':'))
    .map((line) => line.split('\t')[0]!)
    .filter((name) => name.startsWith(text));
  if (names.length === 0) return undefined;
  return names.map((name) => ({
    text: name,
    display: name,
    suffix: name.endsWith('=') ? '' : ' ',
  }));
}

/** Returns the commands that `chaos help` lists. */
function* chaosCandidates(text: string): Sys<Candidate[]> {
  const names = (yield* sys.chaos('help')).text.match(/^ {2}[a-z-]+/gm) ?? [];
  return names
    .map((name) => name.trim())
    .filter((name) => name.startsWith(text))
    .map((name) => ({ text: name, display: name, suffix: ' ' }));
}

function* candidatesFor(sh: Shell, typed: Typed): Sys<Candidate[]> {
  const { text } = typed;
  if (sh.isBash && /^\$\{?\w*$/.test(text) && typed.quote !== "'")
    return yield* variableCandidates(sh, text);
  if (typed.command && !(sh.isBash && text === '' && typed.before.length === 0)) {
    return yield* commandCandidates(sh, text);
  }
  const program = typed.before[0];
  if (typed.before.join() === 'chaos' && (yield* locate(sh, 'chaos')).kind === 'file')
    return yield* chaosCandidates(text);
  if (program === 'docker') {
    const answers = yield* dockerCandidates(sh, typed.before, text);
    if (answers) return answers;
  }
  if (sh.isBash && /^~[^/]*$/.test(text) && text !== '~') return [];
  const dirsOnly = program === 'cd' && !sh.isBash;
  return yield* fileCandidates(sh, text, dirsOnly ? 'dirs' : 'all');
}

export function completerFor(sh: Shell): Completer {
  return {
    *complete(line: string, at: number): Sys<Completion> {
      const whole = takeWord(line, at);
      const typed = whole.before[0] === 'docker' ? whole : behindBreak(sh, whole, line, at);
      const list = yield* candidatesFor(sh, typed);
      const candidates = list.sort((a, b) => compareText(a.text, b.text));
      return { start: typed.start, quote: typed.quote, candidates };
    },
  };
}
