/** Programs, settings, and the script itself. */
import { textOfBytes, english } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../../linux/kernel/index.ts';
import { ANY_ARGUMENTS } from '../calls.ts';
import { Exit } from '../errors.ts';
import { report } from '../ignored-options.ts';
import { noConstant } from '../missing-names.ts';
import { fromBytes, toBytes } from '../texts.ts';
import { arrayOf, kept, PhpArray, PhpObject, record, textOf, wholeOf } from '../values.ts';
import { define, type Php } from './define.ts';
import { reportWholePage } from './requests.ts';
import { show } from './streams.ts';

/** With `isShown`, the command's output is printed as it arrives, and only its last line is returned. */
function* run(
  php: Php,
  command: string,
  isShown = false,
): Sys<{ readonly text: string; readonly code: number }> {
  const [read, write] = yield* sys.pipe();
  const fds = [
    [0, 0],
    [1, write],
    [2, 2],
  ] as const;
  const pid = yield* sys.attempt(
    sys.spawn({
      path: '/bin/sh',
      argv: ['sh', '-c', fromBytes(command)],
      env: php.environment,
      fds,
    }),
  );
  yield* sys.close(write);
  let text = isShown ? '' : textOfBytes(yield* sys.readAll(read, { isHeld: true }));
  for (let bytes; isShown && (bytes = yield* sys.read(read)).length > 0;) {
    const more = textOfBytes(bytes);
    yield* show(php, more);
    text += more;
    text = text.slice(text.trimEnd().lastIndexOf('\n') + 1);
  }
  yield* sys.close(read);
  if (pid instanceof SysError) return { text: '', code: 127 };
  return { text, code: (yield* sys.waitpid(pid)).exitCode ?? -1 };
}
/** Reports a setting that has no effect, unless it's the default. */
function* ignore(setting: string, isDefault: boolean): Sys<true> {
  if (!isDefault) yield* report([setting]);
  return true;
}

export const SYSTEM = define(
  {
    'shell_exec/1': function* (php, [x]) {
      const { text } = yield* run(php, textOf(x!));
      return text === '' ? null : text;
    },
    'exec&1&2/1': function* (php, [x], refs) {
      const { text, code } = yield* run(php, textOf(x!));
      const lines = text.replace(/\n$/, '').split('\n');
      if (refs[1]) for (const line of text === '' ? [] : lines) php.arrayIn(refs[1]).push(line);
      if (refs[2]) refs[2].v = code;
      return lines.at(-1) ?? '';
    },
    'system&1/1 passthru&1/1': function* (php, [x], refs) {
      const { text, code } = yield* run(php, textOf(x!), true);
      if (refs[1]) refs[1].v = code;
      return text.trimEnd().split('\n').at(-1) ?? '';
    },
    getenv: (php, [name]) =>
      name === undefined
        ? record(
            Object.fromEntries(
              Object.entries(php.environment).map(([key, value]) => [toBytes(key), toBytes(value)]),
            ),
          )
        : Object.hasOwn(php.environment, textOf(name))
          ? toBytes(php.environment[textOf(name)]!)
          : false,
    'putenv/1': (php, [x]) => {
      const [name = '', value = ''] = textOf(x!).split(/=(.*)/s);
      php.environment = { ...php.environment, [name]: value };
      return true;
    },
    gethostname: function* () { return (yield* sys.uname()).nodename; }, // prettier-ignore
    php_uname: function* (_p, [mode = 'a']) {
      const { nodename, release, version } = yield* sys.uname();
      return (
        { s: 'Linux', n: nodename, r: release, v: version, m: 'x86_64' }[textOf(mode)] ??
        `Linux ${nodename} ${release} ${version} x86_64`
      );
    },
    'gethostbyname/1': function* (_p, [x]) {
      const found = yield* sys.attempt(sys.resolve(fromBytes(textOf(x!))));
      return found instanceof SysError ? x! : (found.addresses[0] ?? x!);
    },
    getmypid: () => sys.getpid(),
    'sleep/1': function* (php, [x]) {
      // Unlike Apache and php-fpm, PHP's own server has no buffer.
      if (php.sapi === 'cli-server' && php.output[0] !== '') yield* reportWholePage();
      yield* sys.sleep(wholeOf(x!) * 1e6);
      php.nowUs = (yield* sys.clock()).unixUs;
      return 0;
    },
    'usleep/1': function* (php, [x]) {
      yield* sys.sleep(wholeOf(x!));
      php.nowUs = (yield* sys.clock()).unixUs;
      return null;
    },

    'define/2': (php, [name, value]) => {
      php.constants.set(textOf(name!), kept(value!));
      return true;
    },
    'defined/1': (php, [name]) => php.constants.has(textOf(name!)),
    'constant/1': function* (php, [name]) {
      const [of = '', own] = textOf(name!).split('::');
      if (own === undefined) return php.constants.get(of) ?? (yield* noConstant(php, of));
      return yield* php.classConstant((yield* php.classNamed(of))!, own);
    },
    'function_exists/1': (php, [x]) =>
      php.functions.has(textOf(x!).toLowerCase()) ||
      php.nativeNamed(textOf(x!).toLowerCase()) !== undefined,
    'class_exists/1 interface_exists/1 enum_exists/1 trait_exists/1': function* (php, [x]) {
      return (yield* php.classNamed(textOf(x!))) !== undefined;
    },
    'method_exists/2': function* (php, [x, name]) {
      const class_ = x instanceof PhpObject ? x.class_ : yield* php.classNamed(textOf(x!));
      return class_?.methods.has(textOf(name!).toLowerCase()) === true;
    },
    'property_exists/2': function* (php, [x, name]) {
      const class_ = x instanceof PhpObject ? x.class_ : yield* php.classNamed(textOf(x!));
      return (
        class_?.props.has(textOf(name!)) === true ||
        (x instanceof PhpObject && x.props.has(textOf(name!)))
      );
    },
    get_parent_class: (php, [x]) =>
      (x instanceof PhpObject ? x.class_ : php.classes.get(textOf(x ?? '').toLowerCase()))?.parent
        ?.name ?? false,
    'is_a/2 is_subclass_of/2': function* (php, [x, name]) {
      const class_ = x instanceof PhpObject ? x.class_ : yield* php.classNamed(textOf(x!));
      return class_?.kinds.has(textOf(name!).toLowerCase()) === true;
    },
    'get_class_methods/1': function* (php, [x]) {
      const class_ = x instanceof PhpObject ? x.class_ : yield* php.classNamed(textOf(x!));
      return arrayOf([...(class_?.methods.values() ?? [])].map(({ decl }) => decl.name));
    },
    'spl_object_id/1': (_p, [x]) => (x as PhpObject).id,
    'spl_object_hash/1': (_p, [x]) => String((x as PhpObject).id).padStart(32, '0'),
    'call_user_func/1': function* (php, [fn, ...args]) {
      return yield* php.callValue(fn!, ANY_ARGUMENTS(args));
    },
    'call_user_func_array/2': function* (php, [fn, args]) {
      const named = new Map(
        [...(args as PhpArray).entries.keys()].flatMap((key) =>
          typeof key === 'string' ? [[key, (args as PhpArray).get(key)!] as const] : [],
        ),
      );
      const values = [...(args as PhpArray).entries.keys()]
        .filter((key) => typeof key === 'number')
        .map((key) => (args as PhpArray).get(key)!);
      return yield* php.callValue(fn!, { values, refs: [], named });
    },
    spl_autoload_register: (php, [fn]) => (fn === undefined ? true : php.loaders.push(fn) > 0),
    'register_shutdown_function/1': (php, [fn, ...args]) => {
      php.atEnd.push({ fn: fn!, args });
      return null;
    },
    set_error_handler: (php, [fn]) => {
      const before = php.onError;
      php.onError = fn ?? null;
      return before;
    },
    set_exception_handler: (php, [fn]) => {
      const before = php.onException;
      php.onException = fn ?? null;
      return before;
    },
    'restore_error_handler restore_exception_handler': () => true,
    'trigger_error/1 user_error/1': function* (php, [text, level = 1024]) {
      const kind =
        { 256: 'Fatal error', 512: 'Warning', 8192: 'Deprecated', 16384: 'Deprecated' }[
          wholeOf(level)
        ] ?? 'Notice';
      if (kind === 'Fatal error') {
        php.tell(kind, textOf(text!), php.file, php.line);
        throw new Exit(255);
      }
      php.complain(kind as 'Notice', textOf(text!));
      return true;
    },
    'error_log/1': function* (php, [text]) {
      yield* php.log(textOf(text!));
      return true;
    },
    error_reporting: (php, [level]) => {
      const before = php.level;
      if (level !== undefined && level !== null) php.level = wholeOf(level);
      return before;
    },
    'date_default_timezone_set/1': (_php, [zone]) =>
      ignore('date_default_timezone_set()', /^(Etc\/)?(UTC|GMT)$/.test(textOf(zone!))),
    'set_time_limit/1': (_php, [seconds]) => ignore('set_time_limit()', wholeOf(seconds!) === 0),
    'setlocale/2': (_php, [, name]) =>
      ignore('setlocale()', /^(C|0|en_US.*|)$/.test(textOf(name!))),
    *'ini_set/2'(php, [name, value]) {
      yield* ignore(
        english`the setting ${textOf(name!)}`,
        /^(display_(startup_)?errors|memory_limit)$/.test(textOf(name!)),
      );
      const before = php.settings.get(textOf(name!));
      php.settings.set(textOf(name!), textOf(value!));
      return before ?? false;
    },
    'ini_get/1': (php, [name]) => php.settings.get(textOf(name!)) ?? false,
    'ignore_user_abort gc_enable opcache_reset libxml_use_internal_errors assert': () => true,
    gc_collect_cycles: () => 0,
    'memory_get_usage memory_get_peak_usage': (php) => Math.max(2_097_152, php.pace.heap.bytes),
    error_get_last: () => null,
    phpversion: (php, [x]) =>
      x === undefined || php.extensions.includes(textOf(x).toLowerCase()) ? php.version : false,
    'version_compare/2': (_p, [a, b, op]) => {
      const found = versions(textOf(a!), textOf(b!));
      if (op === undefined) return found;
      return (
        (
          {
            '<': found < 0,
            lt: found < 0,
            '<=': found <= 0,
            le: found <= 0,
            '>': found > 0,
            gt: found > 0,
            '>=': found >= 0,
            ge: found >= 0,
            '==': found === 0,
            eq: found === 0,
            '!=': found !== 0,
            ne: found !== 0,
          } as Record<string, boolean>
        )[textOf(op)] ?? null
      );
    },
    php_sapi_name: (php) => php.sapi,
    'extension_loaded/1': (php, [x]) => php.extensions.includes(textOf(x!).toLowerCase()),
    get_loaded_extensions: (php) => arrayOf(php.extensions),
    'password_hash/1': (php, [x]) => {
      const salt = Array.from(
        { length: 22 },
        () => './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'[php.chance() % 64],
      ).join('');
      return `$2y$10$${salt}${php.mixed(salt, textOf(x!))}`;
    },
    'password_verify/2': (php, [x, hash]) => {
      const [, salt = '', rest = ''] = /^\$2y\$\d\d\$(.{22})(.{31})$/.exec(textOf(hash!)) ?? [];
      return salt !== '' && php.mixed(salt, textOf(x!)) === rest;
    },
    'password_get_info password_needs_rehash': () => false,
    debug_backtrace: (php) =>
      arrayOf(
        php.calls.map(({ name, file, line }) => record({ file, line, function: name })).reverse(),
      ),
    'drydock\\ignored/1': (_php, [what]) => ignore(textOf(what!), false),
    *stream_context_create(php, [options]) {
      for (const [wrapper, given] of options instanceof PhpArray ? options.entries : [])
        for (const key of given instanceof PhpArray ? given.entries.keys() : []) {
          const name = `${wrapper}.${key}`;
          yield* ignore(
            `the context option ${name}`,
            /^http\.(method|header|content|timeout)$/.test(name),
          );
        }
      const object = php.bare(php.classes.get('resource')!);
      object.held = { http: options instanceof PhpArray ? options.get('http') : undefined };
      return object;
    },
    phpinfo: (php) => {
      php.echo(php.information());
      return true;
    },
  },
  { mayWait: true },
);

function versions(a: string, b: string): number {
  const parts = (text: string) =>
    text
      .replace(/[-_+]/g, '.')
      .replace(/(\d)([a-z])/gi, '$1.$2')
      .split('.');
  const x = parts(a);
  const y = parts(b);
  for (let i = 0; i < Math.max(x.length, y.length); i++) {
    const m = Number(x[i] ?? 0);
    const n = Number(y[i] ?? 0);
    const found = (Number.isNaN(m) ? -1 : m) - (Number.isNaN(n) ? -1 : n);
    if (found !== 0) return Math.sign(found);
  }
  return 0;
}
