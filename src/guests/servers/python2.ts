/**
 * The program `python2`. Of Python 2 that runs which means the same in Python 3, as the applications of
 * Docker's older lessons do; a script with anything else says so instead of giving wrong answers.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { python } from '../python/index.ts';

/** What means something else, or nothing, in Python 3. */
const ONLY_OLD: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/^\s*print(?!\s*[(=.])\b/m, 'the print statement'],
  [/^\s*except\s+[^:\n]+,\s*\w+\s*:/m, 'except with a comma'],
  [/^\s*exec\s+["'\w]/m, 'the exec statement'],
  [/\b(raw_input|xrange|unicode|basestring|unichr|reduce|reload)\s*\(/, 'old built-in functions'],
  [/\.(iteritems|iterkeys|itervalues|has_key)\s*\(/, 'old methods of dictionaries'],
  [/\b(urllib2|httplib|ConfigParser|Queue|StringIO|SocketServer|BaseHTTPServer)\b/, 'old modules'],
  [/(?<![/:'"<])\/(?![/>'"=])(?=\s*[\w(])/, 'division'],
];

export function* python2(start: ProcessStart): Sys<number> {
  if (start.resume !== undefined) return yield* python(start);
  const file = start.argv.slice(1).find((arg) => !arg.startsWith('-'));
  const isFile = file !== undefined && !start.argv.includes('-c') && !start.argv.includes('-m');
  const asksVersion = start.argv.some((arg) => arg === '-V' || arg === '--version');
  if (!isFile && !asksVersion) return yield* refuse('anything but scripts');
  if (isFile) {
    const code = withoutTexts(yield* textOf(file));
    const old = ONLY_OLD.find(([pattern]) => pattern.test(code));
    if (old) return yield* refuse(old[1]);
  }
  return yield* python(start);
}

function* refuse(what: string): Sys<number> {
  yield* sys.sayNotSimulated(`not simulated: Python 2: ${what}\n`);
  return 125;
}

/** A file that is not there is python's own affair. */
function* textOf(path: string): Sys<string> {
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError ? '' : text;
}

/** Strings and comments say nothing of the language. */
function withoutTexts(source: string): string {
  return source.replace(
    /("""|''')[\s\S]*?\1|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|#[^\n]*/g,
    (text) => (text.startsWith('#') ? '' : '""'),
  );
}
