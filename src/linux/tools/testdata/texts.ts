/**
 * A generator of unusual command lines, for fuzzing. It randomly combines valid fragments of shell, awk, sed
 * and jq programs, regular expressions, options with extreme numbers, and bytes that aren't valid UTF-8.
 */
import { RandomSource } from '../../../lib/base/index.ts';
import { TOOLS } from '../catalog.ts';

const words = (text: string): readonly string[] => text.split(' ');

const NUMBERS = words(
  '0 1 2 3 7 10 64 -1 -0 +1 007 0x1f 1e3 1e400 .5 5. 1.5 -.5 nan inf 99999999999 2147483648 ' +
    '9223372036854775808 99999999999999999999999 1k 1K 1M 1E 2b x 1x 1,2 1-3 3-1 - 5, ,5 $ 0,0',
);
const PATTERNS = words(
  'a * . ^ $ [a] [^a] [a-z] [z-a] [[:alpha:]] [[:nosuch:]] [ [] []] \\( \\) ( ) (a) (a|b) \\{2\\} {2} ' +
    '{2,1} {99999} a* a** a+? (a*)*b \\1 \\w \\ \\n .* x{0} | || (?:a) é \\b [[.a.]] [[=a=]] ^* a{,3}',
);
const NAMES = words(
  'a b ab f d/e /etc/passwd nofile / . .. - -- é 日本 \x01 \udcff % a=b +x l0 ""',
);
/** In fragments, `N`, `P`, `W` and `E` are placeholders for a number, a pattern, a word and a nested fragment. */
const AWK = [
  '1',
  'N',
  '"W"',
  '$0',
  '$1',
  '$NF',
  '$N',
  'NF',
  'NR',
  'x',
  'x[E]',
  'i++',
  '--i',
  '-E',
  '!E',
  '(E)',
  'E+E',
  'E E',
  'E%E',
  'E/E',
  'E^E',
  'E<E',
  'E~E',
  'E~/P/',
  'E?E:E',
  'E&&E',
  '(E in x)',
  'x=E',
  '$E=E',
  'NF=E',
  'length(E)',
  'substr(E,E,E)',
  'index(E,E)',
  'split(E,x,E)',
  'gsub(/P/,E)',
  'sub(E,E)',
  'match(E,/P/)',
  'sprintf("%N.Nd%s%c",E,E,E)',
  'sprintf("%*d",E,E)',
  'int(E)',
  'srand(E)',
  'log(E)',
  'strftime("%W",E)',
  'tolower(E)',
  'getline',
  '(getline x < "W")',
  '("W" | getline)',
  'f(E)',
  'FS=E',
  'RS=E',
  'CONVFMT=E',
  'system("")',
  'close(E)',
  'and(E,E)',
  'mktime(E)',
  'exp(E)',
  'OFS=E',
  'SUBSEP',
];
const SED = [
  's/P/W/',
  's/P/&&/g',
  's/P/\\1/N',
  's//W/',
  's/P/W/gp',
  's/P/W/w W',
  'y/ab/ba/',
  'p',
  'P',
  'd',
  'D',
  'n',
  'N',
  'g',
  'G',
  'h',
  'H',
  'x',
  '=',
  'l',
  'l N',
  'NE',
  'N,NE',
  '/P/E',
  '/P/,/P/E',
  '0,/P/E',
  'N~NE',
  '$!E',
  'N,+NE',
  '!E',
  '{E;E}',
  'b',
  'ba',
  ':a',
  'ta',
  'T',
  'qN',
  'Q',
  'a\\W',
  'i W',
  'c W',
  'r W',
  'R W',
  'w W',
  'z',
];
const JQ = [
  '.',
  '..',
  '.a',
  '.[]',
  '.[N]',
  '.[E]',
  '.[E:E]',
  'E|E',
  'E,E',
  'E+E',
  'E-E',
  'E*E',
  'E/E',
  'E%E',
  'E//E',
  'E==E',
  'E<E',
  'E and E',
  'E?',
  '(E)',
  '[E]',
  '{a:E}',
  '{(E):E}',
  '"W"',
  '"\\(E)"',
  'N',
  'null',
  'true',
  'map(E)',
  'select(E)',
  'length',
  'keys',
  'add',
  'any',
  'range(E)',
  'tojson',
  'fromjson',
  'tostring',
  'tonumber',
  'type',
  'sort',
  'sort_by(E)',
  'group_by(E)',
  'unique',
  'reduce E as $x (E;E)',
  '$x',
  '$ENV',
  'foreach E as [$x] (E;E;E)',
  'limit(E;E)',
  'first(E)',
  'until(E;E)',
  'if E then E else E end',
  'error',
  'try E catch E',
  'def f: E; f',
  'def f(g): g|E; f(E)',
  'E as $x|E',
  'to_entries',
  'from_entries',
  'env',
  'with_entries(E)',
  'paths',
  'del(E)',
  'E=E',
  'E|=E',
  'E+=E',
  'test("P")',
  'split(E)',
  'join(E)',
  'implode',
  'explode',
  '@csv',
  '@base64d',
  '@sh',
  'flatten(E)',
  'sub("P";E)',
  'gsub("P";E)',
  'strftime(E)',
  'todate',
  'infinite',
  'nan',
  'input',
  'walk(E)',
  'recurse(E)',
  'getpath(E)',
  'setpath(E;E)',
  'tostream',
  'index(E)',
  'ltrimstr(E)',
  'has(E)',
  'contains(E)',
  'inside(E)',
  'min_by(E)',
  'transpose',
  'scan("P")',
  'indices(E)',
];
const SHELL = [
  'echo Q',
  'printf Q Q Q',
  'printf "%N.N$xd" Q',
  'T',
  'T|T',
  'E;E',
  'E&&E',
  'E||E',
  '!E',
  '(E)',
  '{ E; }',
  'if E;then E;fi',
  'for x in Q Q;do E;done',
  'case Q in Q)E;;esac',
  'while read x;do E;done </etc/passwd',
  'f(){ E;};f Q',
  'x=Q',
  'x+=Q',
  'a=(Q Q)',
  'a[Q]=Q',
  'local x=Q',
  'declare -A a;a[Q]=Q',
  'export x=Q',
  'set Q Q',
  '[[ Q == Q ]]',
  '[[ Q =~ P ]]',
  '[ Q -eq Q ]',
  '[ Q = Q -o Q ]',
  'test Q Q Q',
  '((x=N))',
  'let x=Q',
  'eval Q',
  'shift N',
  'read -n N x <<<Q',
  'read -t N x',
  'trap Q INT',
  'trap E EXIT',
  'E &',
  'wait Q',
  'kill Q',
  'unset Q',
  'E >W',
  'E 2>&1',
  'E <W',
  'E <<W\nQ\nW\n',
  'ulimit Q',
  'umask Q',
  'getopts Q x',
  'cd W',
  'type Q',
  'set -Q',
  'shopt -s extglob',
  'declare -i x=Q',
  'mapfile -n N a <W',
  'printf -v x Q Q',
  'exec Q',
  'return N',
  'exit N',
  'pushd W',
  'history N',
  'alias W=Q',
  'command Q',
  'hash Q',
  'readonly x',
  'time E',
  'select x in Q;do E;done',
];
const EXPANSION = [
  'W',
  "'P'",
  '"Q"',
  '$x',
  '"$@"',
  '$N',
  '${x:-Q}',
  '${x:=Q}',
  '${x:+Q}',
  '${x#P}',
  '${x%%P}',
  '${x//P/Q}',
  '${x/#P/Q}',
  '${x:N:N}',
  '${#x}',
  '${!x}',
  '${x^^}',
  '${x@Q}',
  '${x@P}',
  '${x@A}',
  '${a[N]}',
  '${a[@]}',
  '${#a[@]}',
  '${!a[@]}',
  '$((N+N))',
  '$((x+=N))',
  '$((N**N))',
  '$((N/N))',
  '$((N<<N))',
  '$((N#N))',
  '$(E)',
  '`E`',
  '{N..N}',
  '{a,Q}',
  '~W',
  "$'\\xN\\u{N}'",
  "$'\\UN\\cN'",
  '<(E)',
  '@(P|P)',
  '!(P)',
  '[P]',
  '*',
  '?',
  '$?',
  '$!',
  '$-',
  '${N',
  '"${x',
  '$SECONDS',
];
/** The tools that have their own language, each with its program fragments. */
const PROGRAMS: Readonly<Record<string, readonly string[]>> = { awk: AWK, sed: SED, jq: JQ };
/** Commands that are excluded because they can shut down the node. */
const LEFT_OUT = new Set(['reboot', 'poweroff', 'halt', 'chaos']);
const TOOL_NAMES = TOOLS.map((tool) => tool.name).filter((name) => !LEFT_OUT.has(name));
const INPUTS = ["printf 'a b\\n1 2\\n'|", `printf '[1,{"a":2}]'|`, "printf '\\377\\0x'|", ''];

/** Returns the single-letter options in a tool's synopsis. */
function optionLetters(name: string): readonly string[] {
  const usage = TOOLS.find((tool) => tool.name === name)?.usage ?? '';
  const found = [...usage.matchAll(/-([A-Za-z0-9])\b/g)].map((match) => match[1]!);
  return found.length > 0 ? found : ['a', 'n', 'r', 'f'];
}

/** Generates command lines. The same seed always produces the same lines. */
export class OddTexts {
  private readonly random;

  constructor(seed: number) {
    this.random = new RandomSource(seed).stream('texts');
  }

  private pick(list: readonly string[]): string {
    return list[this.random.below(list.length)]!;
  }

  /** Picks a fragment and fills in its placeholders. From depth 4 on, it picks only the three simplest fragments. */
  private filled(pieces: readonly string[], depth = 0): string {
    const piece = this.pick(depth < 4 ? pieces : pieces.slice(0, 3));
    return piece.replace(/[ENPQTW]/g, (mark) => {
      if (mark === 'E') return this.filled(pieces === EXPANSION ? SHELL : pieces, depth + 1);
      if (mark === 'Q') return this.filled(EXPANSION, depth + 1);
      if (mark === 'T') return this.tool();
      return this.pick(mark === 'N' ? NUMBERS : mark === 'P' ? PATTERNS : NAMES);
    });
  }

  private program(name: string): string {
    const piece = this.filled(PROGRAMS[name]!);
    if (name !== 'awk') return piece;
    const loop = this.random.below(3) === 0 ? 'for(i=0;i<3;i++)' : '';
    return `function f(a){return a} BEGIN{${loop}print ${piece}} {print ${this.filled(AWK)}}`;
  }

  private argument(name: string): string {
    const quote = (text: string) => `'${text.replaceAll("'", '')}'`;
    const letter = `-${this.pick(optionLetters(name))}`;
    const texts = Array.from({ length: 1 + this.random.below(3) }, () => this.pick(PATTERNS));
    switch (this.random.below(6)) {
      case 0:
        return letter;
      case 1:
        return letter + quote(this.pick(NUMBERS));
      case 2:
        return `${letter} ${quote(this.pick(NUMBERS))}`;
      case 3:
        return quote(this.pick(NUMBERS));
      case 4:
        return quote(this.pick(NAMES));
      default:
        return quote(texts.join(''));
    }
  }

  private tool(): string {
    const name = this.pick(this.random.below(3) === 0 ? Object.keys(PROGRAMS) : TOOL_NAMES);
    const rest = Array.from({ length: this.random.below(5) }, () => this.argument(name));
    if (PROGRAMS[name]) rest.splice(0, 1, `'${this.program(name).replaceAll("'", '')}'`);
    return `${this.pick(INPUTS)} timeout 2 ${name} ${rest.join(' ')}`;
  }

  /** Returns a random shell command line. */
  line(): string {
    return this.random.below(2) === 0 ? this.filled(SHELL) : this.tool();
  }
}
