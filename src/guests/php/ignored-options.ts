/**
 * Notices about arguments that PHP's built-ins accept here but don't implement. They are found without a list: an
 * argument that a function never reads can't have an effect. Flags need a table, because one argument holds many.
 */
import { wordTable, english } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import type { Arguments, Native, NativeFunction } from './native.ts';
import type { FunctionDecl } from './tree.ts';
import { PhpObject, textOf, truthOf, type Value } from './values.ts';

/** By function: the position of its flags, and the bits that are implemented or harmless. */
const FLAGS: Readonly<Record<string, readonly [at: number, bits: number]>> = wordTable({
  json_encode: [1, 16 | 32 | 64 | 128 | 256 | 1024 | 4_194_304],
  json_decode: [3, 1 | 2 | 4_194_304],
  preg_match: [3, 256],
  preg_match_all: [3, 1 | 2],
  preg_split: [3, 1 | 2],
  file: [1, 2 | 4],
  flock: [1, 3 | 4],
  file_put_contents: [2, 2 | 8],
});
/** Unread arguments that ask for what happens anyway, as `function=value`. */
const HARMLESS =
  /^(html\w+=(3|11|35|43|51|59|1)|password_hash=2y|http_build_query=&|spl_autoload_register=1|set_error_handler=32767|(fflush|fsync|set_file_buffer|fgets|memory_get_\w+|\w+->(query|prepare))=.*|[\w>:-]+=(utf-?8(mb4)?|UTC))$/is;

/**
 * How many arguments `run` takes from its list. Destructuring the list closes the probe before the body starts.
 */
export function argumentsRead(run: Native): number {
  if (run.length < 2) return 0;
  let count = 0;
  const probe = {
    [Symbol.iterator]: () => probe,
    next: () => ({ value: null, done: ++count > 16 }),
    return: () => {
      throw probe;
    },
  };
  try {
    run(undefined as never, probe as never, []);
  } catch (thrown) {
    if (thrown === probe) return count;
  }
  return Infinity;
}

function isQuiet(name: string, value: Value): boolean {
  // Most optional arguments are off by default.
  if (value === null || (!truthOf(value) && !/^(html|nl2br)/.test(name))) return true;
  const plain = value instanceof PhpObject ? value.get('timezone') : value;
  return HARMLESS.test(`${name}=${typeof plain === 'object' ? '' : textOf(plain ?? '')}`);
}

export function ignoredByNative(name: string, native: NativeFunction, values: Value[]): string[] {
  const found: string[] = [];
  for (let i = native.most; i < values.length; i++)
    if (!native.refs.includes(i) && !isQuiet(name, values[i]!))
      found.push(english`argument ${i + 1} of ${name}()`);
  const [at, bits] = FLAGS[name] ?? [1, -1];
  const flags = values[at];
  if (typeof flags !== 'number') return found;
  const left = /^[ak]?r?sort$/.test(name) && flags > 2 ? flags : flags & ~bits;
  return left === 0 ? found : [...found, english`the flag ${left} of ${name}()`];
}

const mentions = (node: unknown, name: string): boolean =>
  node === name ||
  (typeof node === 'object' && node !== null && Object.values(node).some((x) => mentions(x, name)));

/** For a method of the library that is written in PHP. */
export function ignoredByMethod(
  name: string,
  { params, body }: FunctionDecl,
  given: Arguments,
): string[] {
  if (params.at(-1)?.isRest) return [];
  return [...given.values.entries(), ...given.named].flatMap(([key, value]) => {
    const param = typeof key === 'number' ? params[key] : params.find((p) => p.name === key);
    if (isQuiet(name, value) || (param && (param.visibility ?? mentions(body, param.name))))
      return [];
    return [`argument ${typeof key === 'number' ? key + 1 : `$${key}`} of ${name}()`];
  });
}

/** Each request has its own interpreter, so the node remembers what a web server has already logged. */
export function* report(ignored: readonly string[]): Sys<void> {
  for (const text of ignored.map((what) => english`${what} has no effect`))
    if (yield* sys.notice('php', text))
      yield* sys.attempt(sys.sayNotSimulated(`php: not simulated: ${text}\n`));
}
