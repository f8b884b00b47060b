/**
 * The program `node`: its command line, `-e`, `-p`, a script, standard input and the prompt. Models
 * Node 18 to 21 (`lib/internal/main`) on a machine of our own, see vm.ts.
 */
import { decodeUtf8, EndlessMatch, english } from '../../lib/base/index.ts';
import {
  SysError,
  onDeepStack,
  sys,
  type ProcessStart,
  type Program,
  type Sys,
} from '../../linux/kernel/index.ts';
import { isRerun, rerun } from '../builders/rerun.ts';
import { reportIgnored } from '../interpreter/ignored.ts';
import { reportMissing } from '../names/missing-name.ts';
import { installLanguage } from './builtins/index.ts';
import { Exit, runLoop } from './event-loop.ts';
import { fatal } from './fatal.ts';
import { AbsentName, NotSimulated } from './fault.ts';
import { HeapFull, abortOnFullHeap } from './heap-size.ts';
import { PRELUDE, SOURCES, UNKNOWN_MODULES } from './library/index.ts';
import { systemZone } from './local-zone.ts';
import { newerModules } from './newer-names.ts';
import { versionNumber } from './newer-syntax.ts';
import { nodeLines } from './node-lines.ts';
import { readOptions, type Answer, type Options } from './options.ts';
import { prompt } from './prompt.ts';
import { get } from './properties.ts';
import { functionOf } from './realm.ts';
import { evaluate } from './evaluate.ts';
import { FILES } from './system/files.ts';
import { LIBRARY } from './system/library.ts';
import { MODULES, libraryCode } from './system/modules.ts';
import { NETWORK } from './system/network.ts';
import { PROCESSES } from './system/processes.ts';
import { TEXTS } from './system/texts.ts';
import { ZIPS } from './system/zips.ts';
import { arrayOf } from './iteration.ts';
import { JsFunction, JsObject, Thrown, type Value } from './values.ts';
import { Vm } from './vm.ts';

const NOT_SIMULATED = 125;

export const node: Program = (start) => onDeepStack(program(start));

function* program(start: ProcessStart): Sys<number> {
  if (isRerun(start.resume)) return yield* rerun(start.resume, start);
  const kept = start.resume as Vm | undefined;
  if (kept) return yield* finish(kept, undefined);
  const version = start.env['NODE_VERSION'] ?? '20.9.0';
  const options = readOptions(start.argv, version, start.env['NODE_OPTIONS']);
  if ('answer' in options) return yield* answer(options, start.env['NODE_VERSION']);
  if (options.task === 'watch') {
    const own = start.argv.length - options.argv.length;
    const argv = start.argv.filter(
      (arg, i) => i >= own || !(arg.startsWith('--watch') || start.argv[i - 1] === '--watch-path'),
    );
    const paths = options.watchedPaths ?? [];
    const followsImports = paths.length === 0;
    const folders = followsImports ? [options.text, ...options.envFiles] : paths;
    return yield* rerun(
      {
        name: 'node',
        argv,
        folders,
        endings: followsImports ? [] : ['*'],
        ignored: [],
        followsImports,
      },
      start,
    );
  }
  if (options.inspector !== undefined)
    yield* sys.sayNotSimulated('node: not simulated: --inspect: no debugger can attach\n');
  for (const flag of options.ignored) yield* reportIgnored('node', `the option ${flag}`);
  const vm = new Vm();
  vm.heapLimitBytes = options.heapLimitBytes;
  vm.lines = nodeLines(version);
  vm.held.set('version', version);
  vm.imageVersion = start.env['NODE_VERSION'];
  vm.node = versionNumber(version);
  installLanguage(vm);
  return yield* finish(vm, () => begin(vm, options, start.env, version));
}

function* answer(
  { answer: text, code, unknown }: Answer,
  version: string | undefined,
): Sys<number> {
  if (unknown !== undefined) {
    const name = unknown.replaceAll('_', '-').replace(/^--(no-)?/, '');
    if (yield* reportMissing('node', version, { owners: [['options', `node ${unknown}`]], name }))
      return yield* answer(
        { answer: `node: not simulated: ${unknown}\n`, code: NOT_SIMULATED },
        version,
      );
  }
  if (code === NOT_SIMULATED) yield* sys.recordNotSimulated(text);
  yield* sys.write(code === 0 ? 1 : 2, text);
  return code;
}

function record(vm: Vm, fields: Readonly<Record<string, Value>>): JsObject {
  const made = new JsObject(vm.realm.protos['Object']!);
  for (const [name, value] of Object.entries(fields)) made.props.set(name, value);
  return made;
}

/** Runs text of the library, which has nothing to wait for. */
export function* runLibrary(
  vm: Vm,
  name: string,
  text: string,
  given: Readonly<Record<string, Value>>,
) {
  const code = libraryCode(text, name, Object.keys(given));
  const fn = new JsFunction(vm.realm.protos['Function']!, code, undefined);
  return yield* vm.call(fn, undefined, Object.values(given));
}

/** What Node's library finds in its `$`. */
function bindings(vm: Vm, options: Options, env: ProcessStart['env'], version: string): JsObject {
  const made = new JsObject(vm.realm.protos['Object']!);
  for (const each of [
    ...FILES,
    ...LIBRARY,
    ...MODULES,
    ...NETWORK,
    ...PROCESSES,
    ...TEXTS,
    ...ZIPS,
  ])
    made.props.set(each.name, functionOf(vm, each));
  const core = Object.keys(SOURCES).filter((name) => !name.startsWith('_') && name !== 'bootstrap');
  const texts = (items: readonly string[]) => arrayOf(vm, [...items]);
  const versions = { node: version, v8: '11.3.244.8-node.16', uv: '1.46.0', modules: '115' };
  made.props.set('sources', record(vm, SOURCES));
  made.props.set('coreNames', texts(core.sort()));
  made.props.set('known', texts(UNKNOWN_MODULES));
  made.props.set('newerModules', texts(newerModules(version)));
  made.props.set(
    'start',
    record(vm, {
      versions: record(vm, versions),
      argv: texts(['/usr/local/bin/node', ...options.argv]),
      execArgv: texts(options.flags),
      env: record(vm, env),
      envFiles: texts(options.envFiles),
      optionalEnvFiles: texts(options.optionalEnvFiles),
      node: versionNumber(version),
      required: texts(options.required),
      typescript: options.typescript,
      task: options.task,
      maxHeaderSize: options.maxHeaderSize,
    }),
  );
  return made;
}

/** Node's library, before any program. */
export function* boot(
  vm: Vm,
  options: Options,
  env: ProcessStart['env'],
  version: string,
): Sys<JsObject> {
  yield* runLibrary(vm, 'native', PRELUDE, {});
  const $ = bindings(vm, options, env, version);
  const made = yield* runLibrary(vm, 'node:bootstrap', SOURCES['bootstrap']!, { $ });
  vm.realm.global.props.delete('$describe');
  vm.loop.hooks = get(vm, made as JsObject, 'hooks') as JsObject;
  return made as JsObject;
}

function* begin(vm: Vm, options: Options, env: ProcessStart['env'], version: string): Sys<void> {
  yield* sys.sigaction('PIPE', 'ignore');
  // Real Node starts its inspector, and keeps running.
  yield* sys.sigaction('USR1', 'ignore');
  vm.held.set('zone', yield* systemZone());
  const parts = yield* boot(vm, options, env, version);
  const run = get(vm, parts, 'run') as JsObject;
  const { kind, text } = options;
  if (options.inspector !== undefined)
    yield* vm.call(get(vm, run, 'inspect'), undefined, [options.inspector]);
  if (options.required.length + options.envFiles.length > 0)
    yield* vm.call(get(vm, run, 'prepare'), undefined, []);
  if (kind === 'file') yield* vm.start(get(vm, run, 'main'), run, [text], { below: [] });
  else if (kind === 'text') yield* evaluate(vm, run, text, '[eval]', options.prints);
  else if (yield* sys.isatty(0)) yield* prompt(vm, parts, version);
  else
    yield* evaluate(
      vm,
      run,
      decodeUtf8(yield* sys.readAll(0, { isHeld: true })),
      '[stdin]',
      options.prints,
    );
}

/** The exit code of a program whose handler of exceptions throws one itself. */
const HANDLER_FAILED = 7;

function* ending(vm: Vm, error: unknown): Sys<number | undefined> {
  try {
    return yield* fatal(vm, error);
  } catch (again) {
    if (again instanceof Exit) return again.code;
    if (again instanceof HeapFull) return yield* abortOnFullHeap();
    if (!(again instanceof Thrown)) throw again;
    vm.loop.hooks = undefined;
    yield* fatal(vm, again);
    return HANDLER_FAILED;
  }
}

/** Runs to the end, and says what became of it. `first` is undefined in a clone. */
function* finish(vm: Vm, first: (() => Sys<void>) | undefined): Sys<number> {
  let next = first;
  for (;;) {
    try {
      if (next) yield* next();
      next = undefined;
      yield* runLoop(vm);
      const code = yield* vm.call(get(vm, vm.loop.hooks!, 'exit'), undefined, []);
      return Number(code) & 255;
    } catch (error) {
      next = undefined;
      if (error instanceof Exit) return error.code;
      if (error instanceof HeapFull) return yield* abortOnFullHeap();
      if (error instanceof AbsentName)
        yield* sys.notice(error.message, english`Drydock doesn't simulate this.`);
      if (error instanceof NotSimulated || error instanceof EndlessMatch) {
        const what = error instanceof EndlessMatch ? error.what : error.message;
        yield* sys.sayNotSimulated(`node: not simulated: ${what}\n`);
        return NOT_SIMULATED;
      }
      if (error instanceof SysError) throw error;
      const code = yield* ending(vm, error);
      if (code !== undefined) return code;
    }
  }
}
