/** Conditions behind requirements (PEP 508): `; python_version < "3.8" and extra == "test"`. */
import { isIn } from './packages/index-of.ts';

const TOKEN =
  /\s*(?:(["'])(.*?)\1|([()])|(===|~=|==|!=|<=|>=|<|>)|(not\s+in|in|and|or)\b|([\w.]+))/y;

type Token = readonly [kind: 'text' | 'sign' | 'word' | 'name', text: string];

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  TOKEN.lastIndex = 0;
  for (let found = TOKEN.exec(text); found; found = TOKEN.exec(text)) {
    const [, , quoted, bracket, sign, word, name = ''] = found;
    if (quoted !== undefined) tokens.push(['text', quoted]);
    else if (bracket !== undefined) tokens.push(['word', bracket]);
    else if (sign !== undefined) tokens.push(['sign', sign]);
    else if (word !== undefined)
      tokens.push([word.endsWith('in') ? 'sign' : 'word', word.replace(/\s+/, ' ')]);
    else tokens.push(['name', name]);
  }
  return tokens;
}

function holds(left: string, sign: string, right: string, isVersion: boolean): boolean {
  if (sign === 'in') return right.includes(left);
  if (sign === 'not in') return !right.includes(left);
  if (isVersion) return isIn(left, `${sign}${right}`);
  if (sign === '==' || sign === '===') return left === right;
  if (sign === '!=') return left !== right;
  return sign.startsWith('<') ? left < right : left > right;
}

/** `short`: Python's version, such as 3.10. One that nobody can read holds. */
export function markerHolds(marker: string, short: string, extras: readonly string[] = []) {
  const values: Readonly<Record<string, string>> = {
    python_version: short,
    python_full_version: `${short}.0`,
    implementation_version: `${short}.0`,
    implementation_name: 'cpython',
    platform_python_implementation: 'CPython',
    os_name: 'posix',
    sys_platform: 'linux',
    platform_system: 'Linux',
    platform_machine: 'x86_64',
  };
  const tokens = tokensOf(marker);
  let at = 0;
  const isNext = (word: string) => tokens[at]?.[0] === 'word' && tokens[at]![1] === word;
  const either = (): boolean => {
    let found = both();
    for (; isNext('or');) {
      at++;
      found = both() || found;
    }
    return found;
  };
  const both = (): boolean => {
    let found = one();
    for (; isNext('and');) {
      at++;
      found = one() && found;
    }
    return found;
  };
  const one = (): boolean => {
    if (isNext('(')) {
      at++;
      const found = either();
      at++;
      return found;
    }
    const [left, sign, right] = tokens.slice(at, (at += 3));
    if (!left || !sign || !right) return true;
    const names = [left, right].flatMap(([kind, text]) => (kind === 'name' ? [text] : []));
    const valueOf = ([kind, text]: Token) => (kind === 'name' ? (values[text] ?? '') : text);
    if (names.includes('extra')) {
      const wanted = left[0] === 'name' ? right[1] : left[1];
      return extras.includes(wanted) === (sign[1] !== '!=');
    }
    const isVersion = names.some((name) => name.endsWith('_version'));
    return holds(valueOf(left), sign[1], valueOf(right), isVersion);
  };
  return either();
}
