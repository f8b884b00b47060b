/**
 * The program `python3`: its command line, `-c`, `-m`, a script, standard input, and the prompt.
 * Models CPython 3.10 (`Modules/main.c`) on a machine of our own, see vm.ts. Not modelled is named:
 * modules of the library that are missing, complex numbers.
 */
import { finalize } from './finalizers.ts';
import { plain } from './classes.ts';
import { traceObjects } from './trace-objects.ts';
import { decodeUtf8, encodeUtf8, EndlessMatch } from '../../lib/base/index.ts';
import {
  SysError,
  onDeepStack,
  sys,
  type ProcessStart,
  type Program,
  type Sys,
} from '../../linux/kernel/index.ts';
import './special-methods.ts';
import './string-methods.ts';
import { reportMissing } from '../names/missing-name.ts';
import { asyncNames } from './async-names.ts';
import { builtInNames } from './builtins.ts';
import { invoke } from './calling.ts';
import { decodeText } from './encodings.ts';
import { Frame } from './frame.ts';
import { compileFile, importModule, sourceToRun, withoutMark } from './importing.ts';
import { installMakers } from './makers.ts';
import { groupNames } from './groups.ts';
import { matchNames } from './match-tests.ts';
import { closeFiles, fileNames } from './modules/files.ts';
import './modules/index.ts';
import { closeOutput, openStreams, printTo } from './output.ts';
import { readOptions, type Options } from './options.ts';
import { pip } from './pip.ts';
import { prompt } from './prompt.ts';
import { str } from './text.ts';
import { makeEnvironments, siteOf } from './sites.ts';
import { schedule } from './threads.ts';
import { isError, tracebackText } from './traceback.ts';
import { missingModule, notModelled } from './unmodelled.ts';
import {
  NotSimulated,
  PyList,
  PyModule,
  PyTuple,
  PyObject,
  type Value,
  PyFunction,
} from './values.ts';
import { Vm } from './vm.ts';
import { WARM_UP } from './warm-up.ts';

installMakers();
/** Death by SIGINT as a shell tells it. */
const INTERRUPTED = 130;
const NOT_SIMULATED = 125;

export const python: Program = (start) => onDeepStack(program(start));

function* program(start: ProcessStart): Sys<number> {
  const kept = start.resume as Vm | undefined;
  if (kept) return yield* finish(kept, kept.run(0));
  const copied = start.image as Vm | undefined;
  if (copied) return yield* finish(copied, goOnAsChild(copied));
  const version = start.env['PYTHON_VERSION'] ?? '3.10.5';
  const options = readOptions(start.argv, version);
  if ('answer' in options) {
    if (options.code === NOT_SIMULATED) yield* sys.recordNotSimulated(options.answer);
    yield* sys.write(options.code === 0 ? 1 : 2, options.answer);
    return options.code;
  }
  const { kind, text, argv } = options;
  if (kind === 'module' && /^(pip|pip3|ensurepip)$/.test(text))
    return text === 'ensurepip' ? 0 : yield* pip(start, argv.slice(1));
  if (kind === 'module' && /^(venv|virtualenv)$/.test(text))
    return yield* makeEnvironments(argv.slice(1), version);
  const vm = new Vm(options.argv, start.env);
  vm.builtins = new Map([
    ...builtInNames(),
    ...fileNames(),
    ...matchNames(),
    ...asyncNames(),
    ...groupNames(),
  ]);
  const unbuffered = options.unbuffered || (start.env['PYTHONUNBUFFERED'] ?? '') !== '';
  yield* openStreams(vm, unbuffered);
  yield* sys.sigaction('INT', 'catch');
  yield* sys.sigaction('PIPE', 'ignore');
  const { folders, prefix } = yield* siteOf(start, version);
  vm.prefix = prefix;
  return yield* finish(vm, begin(vm, options, folders));
}

/** A copy of a program that forked: there `os.fork()` answers 0. Only the thread that forked remains. */
function goOnAsChild(vm: Vm): Sys<Value> {
  vm.threads = [vm.thread];
  vm.round = [];
  vm.waiting.push(0);
  return vm.run(0);
}

function* begin(vm: Vm, options: Options, sites: readonly string[]): Sys<unknown> {
  const main = new PyModule(
    '__main__',
    new Map<string, Value>([
      ['__name__', '__main__'],
      ['__doc__', null],
      ['__package__', null],
      ['__loader__', null],
      ['__spec__', null],
    ]),
  );
  vm.modules.set('__main__', main);
  vm.modules.set('builtins', new PyModule('builtins', vm.builtins));
  main.names.set('__builtins__', vm.modules.get('builtins')!);
  const { kind, text } = options;
  vm.bottom = new Frame(compileFile('pass', '<start>'), main.names, main.names, undefined);
  vm.push(new Frame(WARM_UP, new Map([['__name__', 'start']]), undefined));
  yield* vm.run(0);
  vm.push(vm.bottom);
  const sysModule = yield* importModule(vm, 'sys');
  const folder = kind === 'file' ? text.replace(/[^/]*$/, '').replace(/(?<=.)\/$/, '') : '';
  const first = folder !== '' && folder.startsWith('/') ? folder : yield* absolute(folder);
  const path = vm.environment['PYTHONPATH']?.split(':').filter((each) => each !== '') ?? [];
  const own = kind === 'file' || kind === 'module' ? first : '';
  sysModule.names.set('path', new PyList([own, ...path, vm.library, ...sites]));
  vm.frames.length = 0;
  if (kind === 'prompt' || (kind === 'stdin' && (yield* sys.isatty(0))))
    return yield* prompt(vm, main, options.version);
  if (kind === 'module') return yield* runAsMain(vm, main, text);
  if (kind === 'command') return yield* runText(vm, main, text, '<string>');
  if (kind === 'stdin') {
    const source = withoutMark(decodeUtf8(yield* sys.readAll(0, { isHeld: true })));
    return yield* runText(vm, main, source, '<stdin>');
  }
  const source = yield* script(text);
  // Since 3.9 the script is known by its whole path.
  const file = text.startsWith('/') ? text : yield* absolute(text);
  main.names.set('__file__', file);
  return yield* runText(vm, main, source, vm.minor < 9 ? text : file);
}

function* absolute(folder: string): Sys<string> {
  const cwd = yield* sys.getcwd();
  return folder === '' ? cwd : `${cwd === '/' ? '' : cwd}/${folder}`;
}

/** Cannot be read: Python's own words, before anything runs. */
class NoScript extends Error {
  readonly code: number;

  constructor(message: string, code = 2) {
    super(message);
    this.code = code;
  }
}

/** `# -*- coding: latin-1 -*-`, on one of the first two lines. */
const CODING = /^[ \t\f]*#.*?coding[:=][ \t]*([-\w.]+)/m;

/** A source is UTF-8 unless it says otherwise. */
function sourceText(bytes: Uint8Array, file: string): string {
  const text = decodeUtf8(bytes);
  const coding = CODING.exec(text.split('\n', 2).join('\n'))?.[1];
  if (coding !== undefined && !/^utf-?8/i.test(coding))
    return decodeText(bytes, [coding, undefined, new Map()]);
  const again = encodeUtf8(text);
  const wrong =
    again.length === bytes.length && !text.includes('\ufffd')
      ? -1
      : bytes.findIndex((byte, i) => byte !== again[i]);
  if (wrong < 0) return withoutMark(text);
  const code = bytes[wrong]!.toString(16).padStart(2, '0');
  const line = bytes.subarray(0, wrong).filter((byte) => byte === 10).length + 1;
  const why = `Non-UTF-8 code starting with '\\x${code}' in file ${file} on line ${line}, but no encoding declared`;
  throw new NoScript(`SyntaxError: ${why}; see https://peps.python.org/pep-0263/ for details\n`, 1);
}

function* script(path: string): Sys<string> {
  const result = yield* sys.attemptExcept(sys.readFile(path), 'EINTR');
  if (!(result instanceof SysError))
    return sourceText(result, path.startsWith('/') ? path : yield* absolute(path));
  yield* sys.evidence({ kind: 'file-failed', path, errno: result.errno });
  const cwd = yield* sys.getcwd();
  const full = path.startsWith('/') ? path : `${cwd === '/' ? '' : cwd}/${path}`;
  if (result.errno === 'EISDIR') {
    throw new NoScript(`/usr/local/bin/python: can't find '__main__' module in '${full}'\n`);
  }
  const [number, text] =
    result.errno === 'EACCES' ? [13, 'Permission denied'] : [2, 'No such file or directory'];
  throw new NoScript(`python: can't open file '${full}': [Errno ${number}] ${text}\n`);
}
function* runText(vm: Vm, main: PyModule, text: string, file: string): Sys<unknown> {
  const code = compileFile(vm.note(text), file, false, vm.minor);
  main.names.set('__doc__', code.doc);
  vm.push(new Frame(code, main.names, main.names));
  return yield* vm.run(0);
}

/** `python -m name`: its source runs as `__main__`. */
function* runAsMain(vm: Vm, main: PyModule, name: string): Sys<unknown> {
  const found = yield* sourceToRun(vm, name);
  if (!found) {
    if (yield* reportMissing('python', vm.environment['PYTHON_VERSION'], missingModule(name)))
      throw new NotSimulated(`the module ${name}`);
    yield* sys.evidence({ kind: 'module-missing', language: 'python', name });
    throw new NoScript(`/usr/local/bin/python: No module named ${name}\n`, 1);
  }
  const [text, file] = found;
  main.names.set('__file__', file);
  // Its own package, for what it imports from beside it.
  const isPackage = file.endsWith('/__main__.py');
  main.names.set('__package__', isPackage ? name : name.split('.').slice(0, -1).join('.'));
  return yield* runText(vm, main, text, file);
}

/** Runs to the end, and says what became of it. */
function* finish(vm: Vm, run: Sys<unknown>): Sys<number> {
  let code: number;
  try {
    code = yield* schedule(vm, (main) => mainThread(vm, main), run);
  } catch (error) {
    code = yield* ended(vm, error);
  }
  yield* sys.attempt(closeFiles(vm));
  return (yield* closeOutput(vm)) ? code : 120;
}

const AT_END = [
  ['threading', '_shutdown'],
  ['atexit', '_run_exitfuncs'],
] as const;

/** The program, and then the threads that it does not leave behind. */
function* mainThread(vm: Vm, run: Sys<unknown>): Sys<number> {
  const { ending } = vm;
  for (let part: Sys<unknown> | undefined = run; part; part = nextHandler(vm)) {
    try {
      yield* part;
    } catch (error) {
      ending.code = yield* ended(vm, error);
    }
  }
  yield* finalize(vm);
  return ending.code;
}

/** Not a nested call, so that checkpoints continue while the main thread waits for the others. */
function nextHandler(vm: Vm): Sys<Value> | undefined {
  for (const [module, name] of AT_END.slice(vm.ending.handlers)) {
    vm.ending.handlers++;
    const handler = vm.modules.get(module)?.names.get(name);
    if (handler === undefined) continue;
    vm.frames.length = 0;
    return vm.enter(() => invoke(vm, handler, []));
  }
  return undefined;
}

function* ended(vm: Vm, error: unknown): Sys<number> {
  if (error instanceof NoScript) {
    yield* sys.write(2, error.message);
    return error.code;
  }
  if (error instanceof NotSimulated || error instanceof EndlessMatch) {
    const what = error instanceof EndlessMatch ? error.what : error.message;
    yield* sys.sayNotSimulated(`python: not simulated: ${what}\n`);
    return NOT_SIMULATED;
  }
  const thrown = vm.asRaised(error);
  const { value } = thrown;
  // The program may have given up because it detected a missing feature.
  const context = value.names.get('__context__');
  if (context instanceof PyObject) yield* notModelled(vm, context);
  if (value.type.name === 'SystemExit') return yield* exitCode(vm, value);
  yield* closeOutput(vm);
  const hook = vm.modules.get('sys')?.names.get('excepthook');
  if (hook instanceof PyFunction) yield* tellHook(vm, hook, value);
  else yield* printTo(vm, 'stderr', yield* tracebackText(vm, value));
  const missing = yield* notModelled(vm, value);
  if (missing !== undefined) {
    yield* sys.sayNotSimulated(`python: not simulated: ${missing}\n`);
    return NOT_SIMULATED;
  }
  return isError(value) || value.type.name !== 'KeyboardInterrupt' ? 1 : INTERRUPTED;
}

function* tellHook(vm: Vm, hook: Value, error: PyObject): Sys<void> {
  try {
    yield* vm.call(hook, [error.type, error, traceObjects(error.trace)]);
  } catch (thrown) {
    const own = yield* tracebackText(vm, vm.asRaised(thrown).value);
    const first = yield* tracebackText(vm, error);
    yield* printTo(
      vm,
      'stderr',
      `Error in sys.excepthook:\n${own}\nOriginal exception was:\n${first}`,
    );
  }
}

function* exitCode(vm: Vm, value: PyObject): Sys<number> {
  const args = value.names.get('args');
  const first = args instanceof PyTuple ? args.items[0] : undefined;
  const code = plain(value.names.get('code') ?? first ?? null);
  if (code === null) return 0;
  if (typeof code === 'number') return code & 255;
  if (typeof code === 'boolean') return code ? 1 : 0;
  yield* closeOutput(vm);
  yield* printTo(vm, 'stderr', `${yield* str(vm, code)}\n`);
  return 1;
}
