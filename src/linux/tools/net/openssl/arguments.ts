/** Options, files and passphrases for openssl commands (`apps/lib/apps.c`, `apps/lib/opt.c`). */
import { decodeUtf8, encodeUtf8, RandomStream, toHex } from '../../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { readPrivateKey, type PrivateKey } from '../../../../lib/pki/index.ts';
import { ToolExit, type Context } from '../../tool.ts';

export interface Arguments {
  readonly flags: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/**
 * Parses an openssl command's options, which all have a single dash. `flags` lists the options without a
 * value and `valued` those with one, separated by spaces.
 */
export function* readArguments(tool: Context, flags: string, valued: string): Sys<Arguments> {
  const [name = '', ...words] = tool.args;
  const given = new Set<string>();
  const values = new Map<string, string>();
  while (words[0]?.startsWith('-') && words[0] !== '-') {
    const option = words.shift()!.replace(/^--?/, '');
    if (valued.split(' ').includes(option)) {
      const value = words.shift();
      if (value === undefined)
        return yield* complain(tool, `${name}: Option -${option} needs a value`);
      values.set(option, value);
    } else if (!flags.split(' ').includes(option))
      return yield* complain(tool, `${name}: Unknown option or cipher: ${option}`);
    given.add(option);
  }
  return { flags: given, values, operands: words };
}

function* complain(tool: Context, text: string): Sys<never> {
  yield* tool.say(`${text}\n${tool.args[0]}: Use -help for summary.\n`);
  throw new ToolExit(1);
}

/** Prints an error message and exits the command. */
export function* fail(tool: Context, text: string, status = 1): Sys<never> {
  yield* tool.flush();
  yield* tool.say(`${text}\n`);
  throw new ToolExit(status);
}

/** Reads a file or stdin, and exits on failure. `what` names the expected contents in the error message. */
export function* loadText(tool: Context, path: string | undefined, what: string): Sys<string> {
  if (path === undefined) return decodeUtf8(yield* sys.readAll(0, { isHeld: true }));
  const bytes = yield* sys.attempt(sys.readFile(path));
  if (bytes instanceof SysError)
    return yield* fail(tool, `Could not open file or uri for loading ${what} from ${path}`);
  return decodeUtf8(bytes);
}

/** Writes to `-out` or stdout. Private keys are readable only by their owner. */
export function* store(args: Arguments, tool: Context, text: string, mode = 0o644): Sys<void> {
  yield* storeAt(tool, args.values.get('out'), text, mode);
}

export function* storeAt(
  tool: Context,
  path: string | undefined,
  text: string,
  mode: number,
): Sys<void> {
  if (path === undefined) return yield* tool.print(text);
  const done = yield* sys.attempt(sys.writeFile(path, encodeUtf8(text), mode));
  if (done instanceof SysError) {
    yield* fail(tool, `Can't open "${path}" for writing, No such file or directory`);
  }
}

/** Reads a passphrase from `pass:...`, `env:...` or `file:...`, or prompts the user by default. */
export function* passphrase(
  tool: Context,
  source: string | undefined,
  prompt: string,
): Sys<string> {
  if (source === undefined) return yield* ask(tool, prompt, true);
  const [, kind, rest = ''] = /^(\w+):(.*)$/s.exec(source) ?? [];
  if (kind === 'pass') return rest;
  if (kind === 'env') return tool.env[rest] ?? '';
  if (kind === 'file') return (yield* loadText(tool, rest, 'password')).split('\n')[0]!;
  return yield* fail(tool, `Invalid password argument, missing ':' within the first 4 chars`);
}

/** Reads one line from the terminal. Secrets are not echoed. */
export function* ask(tool: Context, prompt: string, secret: boolean): Sys<string> {
  yield* tool.flush();
  yield* tool.say(prompt);
  const onTerminal = yield* sys.isatty(0);
  const before = onTerminal && secret ? yield* sys.tcgetattr(0) : undefined;
  if (before) yield* sys.tcsetattr(0, { ...before, echo: false });
  let line = '';
  for (;;) {
    const byte = yield* sys.read(0, 1);
    if (byte.length === 0 || byte[0] === 10) break;
    line += String.fromCharCode(byte[0]!);
  }
  if (before) {
    yield* sys.tcsetattr(0, before);
    yield* tool.say('\n');
  }
  return line;
}

/** Loads a private key from a file, decrypting it if necessary. */
export function* loadKey(
  tool: Context,
  path: string,
  source: string | undefined,
  what = 'private key',
): Sys<PrivateKey> {
  const text = yield* loadText(tool, path, what);
  let key = readPrivateKey(text);
  if (key === 'encrypted')
    key = readPrivateKey(text, yield* passphrase(tool, source, `Enter pass phrase for ${path}:`));
  if (typeof key !== 'string') return key;
  return yield* fail(tool, `Could not read ${what} from ${path}`);
}

/** Returns a random stream for keys and serial numbers, using the node's random source. */
export function* randomStream(): Sys<RandomStream> {
  return new RandomStream(0, toHex(yield* sys.random(32)));
}

export function* nowMs(): Sys<number> {
  return Math.floor((yield* sys.clock()).unixUs / 1_000_000) * 1000;
}
