/** Regular expressions: Onigmo's syntax in that of the host (`re.c`). */
import { LinearRegExp } from '../../../lib/base/index.ts';
import { nestsTooDeeply } from '../../interpreter/pattern-depth.ts';
import { NotSimulated } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import { isLibraryFile, RubyObject, type Text, type Value } from '../values.ts';
import { natives } from './table.ts';

const CLASSES = new Map(
  Object.entries({
    alpha: 'A-Za-z\u00c0-\u024f',
    alnum: '0-9A-Za-z\u00c0-\u024f',
    digit: '0-9',
    xdigit: '0-9a-fA-F',
    upper: 'A-Z',
    lower: 'a-z',
    space: '\\s',
    blank: ' \\t',
    punct: '!-/:-@\\[-`{-~',
    word: '\\w',
  }),
);
const OUTSIDE = new Map([
  ['\\A', '^'],
  ['\\z', '$'],
  ['\\Z', '(?=\\n?$)'],
  ['^', '(?:^|(?<=\\n))'],
  ['$', '(?=\\n|$)'],
  ['\\h', '[0-9a-fA-F]'],
  ['\\e', '\\x1b'],
  ['(?-mix:', '(?:'],
]);
const PIECE = /\\[^]|\[\^?(?:\[:\w+:\]|\\[^]|[^\]\\])*\]|\(\?[-imx]+[:)]|\(\?>|[*+?]\+|[^]/g;

function translated(source: string, isSpaced: boolean): string {
  let isComment = false;
  return source.replace(PIECE, (piece) => {
    if (isSpaced && (isComment || piece === '#')) isComment = piece !== '\n';
    if (isSpaced && (isComment || /^\s$/.test(piece))) return '';
    const known = OUTSIDE.get(piece);
    if (known !== undefined) return known;
    if (/^(\\[pPGKRg]|\(\?.|[*+?]\+)|^\[.*(&&|\\p)/.test(piece))
      throw new NotSimulated(`${piece} in a regular expression`);
    if (!piece.startsWith('[')) return piece;
    return piece.replace(/\[:(\w+):\]|\\[^]/g, (whole, name = '') =>
      whole === '\\h' ? '0-9a-fA-F' : (CLASSES.get(name as string) ?? whole),
    );
  });
}

/** Of no machine: the same text always gives the same. */
const compiled = new Map<string, RegExp>();
const COMPILED_MAX = 500;

function compile(ruby: Interpreter, source: string, options: string): RegExp {
  const key = `${options}/${source}`;
  const known = compiled.get(key);
  if (known) return known;
  if (nestsTooDeeply(source)) throw new NotSimulated('very deeply nested regular expressions');
  const flags = `g${options.includes('i') ? 'i' : ''}${options.includes('m') ? 's' : ''}`;
  try {
    const made = new LinearRegExp(translated(source, options.includes('x')), flags);
    if (compiled.size >= COMPILED_MAX) compiled.clear();
    compiled.set(key, made);
    return made;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return ruby.fail('RegexpError', `invalid pattern: /${source}/`);
  }
}

const KERNEL = natives<Value>('Kernel', {
  __regexp(_, [source = null, options = null], ruby) {
    compile(ruby, ruby.string(source), ruby.string(options));
    return new RubyObject(ruby.core('Regexp')).set('@source', source).set('@__options', options);
  },
  /** Sets `$~` of who has called the method of String or Regexp that calls this. */
  __publish(_, [match = null], ruby) {
    const caller = ruby.stack.findLast(
      ({ file }) => !(isLibraryFile(file) && /\/(string|regexp)\.rb$/.test(file)),
    );
    if (caller) caller.activation.match = match;
    return match;
  },
});

const REGEXP = natives<RubyObject>('Regexp', {
  /** The first match from a place of the host's on. */
  __exec(self, [subject, from = 0], ruby) {
    const pattern = compile(
      ruby,
      ruby.string(self.get('@source')),
      ruby.string(self.get('@__options')),
    );
    pattern.lastIndex = ruby.integer(from);
    const found = pattern.exec(ruby.string(subject));
    if (!found) return null;
    const own = (text: string | undefined) =>
      text === undefined ? null : ruby.text(text, (subject as Text).isBinary);
    const named = Object.entries(found.groups ?? {}).map(
      ([name, text]) => [ruby.text(name), own(text)] as const,
    );
    return new RubyObject(ruby.core('MatchData'))
      .set('@string', subject!)
      .set('@to_a', [...found].map(own))
      .set('@named_captures', ruby.hash(named))
      .set('@__from', found.index)
      .set('@__to', found.index + found[0].length);
  },
});

export const PATTERNS = [KERNEL, REGEXP];
