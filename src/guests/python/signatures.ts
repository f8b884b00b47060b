/**
 * What built-in functions say to arguments that they cannot take, in CPython's words (`Python/getargs.c`,
 * `Objects/call.c`). A function looks at nothing itself that its line here has asked for.
 */
import { wordTable } from '../../lib/base/index.ts';
import type { Value } from './values.ts';

/**
 * By type or module: name, sign, arguments. `=`: counted as functions count them that C calls directly;
 * `:` as `PyArg_ParseTuple` does; `-`: neither says its type. A letter an argument, behind `|` those that may be
 * left out: a an attribute's name, p a path, o anything, s text, u text (said without a name), b bytes, i a size,
 * n an int, r a number, . any more.
 */
const TABLE: Readonly<Record<string, string>> = wordTable({
  '': `
    abs=o all=o any=o ascii=o bin=o callable=o chr=n hash=o hex=o id=o len=o oct=o ord=o repr=o
    isinstance=oo issubclass=oo hasattr=oa setattr=oao delattr=oa divmod=oo getattr=oa|o next=o|o
    iter=o|o sorted-o sum:o|o reversed-o format-o|s round:o|o pow:oo|o
  `,
  str: `
    capitalize= casefold= isalnum= isalpha= isascii= isdecimal= isdigit= isidentifier= islower=
    isnumeric= isprintable= isspace= istitle= isupper= lower= swapcase= title= upper= center=i|o
    ljust=i|o rjust=i|o zfill=i expandtabs:|i join=o partition=u rpartition=u removeprefix=s
    removesuffix=s replace=ss|i strip=|o lstrip=|o rstrip=|o startswith:o|oo endswith:o|oo
    find:u|oo rfind:u|oo index:u|oo rindex:u|oo count:u|oo translate=o format_map=o split:|oi
    rsplit:|oi splitlines:|o encode:|ss
  `,
  bytes: `
    isdigit= lower= upper= center=i|b ljust=i|b rjust=i|b join=o partition=b rpartition=b
    removeprefix=b removesuffix=b replace=bb|i strip=|o lstrip=|o rstrip=|o startswith:o|oo
    endswith:o|oo find:o|oo rfind:o|oo index:o|oo rindex:o|oo count:o|oo split:|oi rsplit:|oi
    decode:|ss fromhex=s
  `,
  list: `
    append=o clear= copy= count=o extend=o insert=io index=o|ii pop=|i remove=o reverse= sort:
  `,
  tuple: 'count=o index=o|ii',
  dict: `
    clear= copy= items= keys= values= popitem= get=o|o pop=o|o setdefault=o|o fromkeys=o|o
    update=|o
  `,
  set: `
    add=o clear= copy= discard=o isdisjoint=o issubset=o issuperset=o pop= remove=o
    symmetric_difference=o symmetric_difference_update=o
  `,
  frozenset: 'copy= isdisjoint=o issubset=o issuperset=o symmetric_difference=o',
  int: 'bit_length= to_bytes:|is from_bytes:o|s bit_count=',
  float: 'is_integer=',
  math: `
    sqrt=r floor=o ceil=o trunc=o fabs=r sin=r cos=r tan=r atan=r atan2=rr exp=r log=r|r log2=r
    log10=r pow=rr radians=r degrees=r isnan=r isinf=r isfinite=r gcd=. factorial=n isqrt=n
    copysign=rr lcm=. perm=n|o comb=nn modf=r fsum=o prod:o dist=oo
  `,
  _clock: 'sleep=o',
  os: `urandom=n chdir:p mkdir:p|n rmdir:p remove:p unlink:p rename:pp replace:pp symlink:pp|o readlink:p
    chmod:pn kill:nn`,
  random: `
    getrandbits=n seed:|oo randint:nn randrange:n|nn choice=o shuffle=o sample:on uniform:rr
    choices:o|o
  `,
});

export interface Signature {
  /** With its type, as some complaints have it. */
  readonly full: string;
  readonly name: string;
  readonly letters: string;
  readonly least: number;
  readonly sign: string | undefined;
  /** Any value will do for each. */
  readonly isFree: boolean;
}

const SIGNATURES = new Map<string, Signature>();
for (const [home, list] of Object.entries(TABLE))
  for (const [, name = '', sign, given = ''] of list.matchAll(/(\w+)([=:-])(\S*)/g)) {
    const full = home === '' ? name : `${home}.${name}`;
    const [needed = ''] = given.split('|');
    const least = needed === '.' ? 0 : needed.length;
    const letters = given.replace('|', '');
    const isFree = /^o*$/.test(letters);
    SIGNATURES.set(full, { full, name, letters, least, sign, isFree });
  }

/** Undefined where anything goes. `home`: the type or module that it belongs to. */
export const signatureOf = (name: string, home?: string): Signature | undefined =>
  SIGNATURES.get(home === undefined ? name : `${home}.${name}`);

const many = (count: number) => `${count} argument${count === 1 ? '' : 's'}`;

/** What is wrong with so many. Names may stand for those that are lacking. */
function wrongCount(signature: Signature, given: number, named: number): string | undefined {
  const { full, name, letters, least, sign } = signature;
  const most = letters === '.' ? Infinity : letters.length;
  if (given + named >= least && given <= most) return undefined;
  if (most === 0 && sign === '=') return `${full}() takes no arguments (${given} given)`;
  if (name === 'sort') return 'sort() takes no positional arguments';
  if (most === 1 && least === 1 && sign === '=')
    return `${full}() takes exactly one argument (${given} given)`;
  const bound = given < least ? least : most;
  const which = least === most ? '' : given < least ? 'at least ' : 'at most ';
  if (sign === ':') return `${name}() takes ${which || 'exactly '}${many(bound)} (${given} given)`;
  return `${name} expected ${which}${many(bound)}, got ${given}`;
}

/** The kinds of values that complaints tell apart. */
export interface Kinds {
  isText(v: Value): boolean;
  isBytes(v: Value): boolean;
  isPath(v: Value): boolean;
  isWhole(v: Value): boolean;
  isReal(v: Value): boolean;
  nameOf(v: Value): string;
}

function wrongValue(signature: Signature, at: number, v: Value, kinds: Kinds): string | undefined {
  const { name, letters } = signature;
  const letter = letters === '.' ? 'n' : letters[at];
  const found = kinds.nameOf(v);
  const place = letters.length === 1 ? '' : ` ${at + 1}`;
  switch (letter) {
    case 's':
      return kinds.isText(v) ? undefined : `${name}() argument${place} must be str, not ${found}`;
    case 'u':
      return kinds.isText(v) ? undefined : `must be str, not ${found}`;
    case 'b':
      return kinds.isBytes(v)
        ? undefined
        : `a bytes-like object is required, not '${kinds.nameOf(v)}'`;
    case 'a':
      return kinds.isText(v) ? undefined : `attribute name must be string, not '${found}'`;
    case 'p':
      return kinds.isPath(v)
        ? undefined
        : `${name}: path should be string, bytes or os.PathLike, not ${found}`;
    case 'i':
    case 'n':
      return kinds.isWhole(v) ? undefined : `'${found}' object cannot be interpreted as an integer`;
    case 'r':
      return kinds.isReal(v) ? undefined : `must be real number, not ${found}`;
    default:
      return undefined;
  }
}

/** The complaint about these arguments, if there is one. */
export function complaint(
  signature: Signature,
  args: readonly Value[],
  named: number,
  kinds: Kinds,
): string | undefined {
  const wrong = wrongCount(signature, args.length, named);
  if (wrong !== undefined) return wrong;
  for (const [i, v] of args.entries()) {
    const one = wrongValue(signature, i, v, kinds);
    if (one !== undefined) return one;
  }
  return undefined;
}

/** Sizes that no machine has: these are refused before anything is made. */
export const isTooLarge = ({ letters }: Signature, args: readonly Value[]): boolean =>
  args.some((v, i) => letters[i] === 'i' && typeof v === 'bigint');
