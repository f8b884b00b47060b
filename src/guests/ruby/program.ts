/**
 * The `ruby` and `irb` programs and gem executables. Their command lines are parsed in library/core/main.rb.
 * Models Ruby 3.1, but where later versions word error messages differently, it follows the image's version.
 */
import { EndlessMatch } from '../../lib/base/index.ts';
import {
  onDeepStack,
  signalByName,
  sys,
  type ProcessStart,
  type Program,
  type Sys,
} from '../../linux/kernel/index.ts';
import { reportNewer } from '../names/other-versions.ts';
import { bytesOf } from './encodings.ts';
import { NotSimulated } from './errors.ts';
import { reportLocalZone } from '../interpreter/utc-only.ts';
import { Interpreter } from './interpreter.ts';
import { LOADING, loadLibrary } from './loading.ts';
import { COLLECTIONS } from './natives/collections.ts';
import { MODULES } from './natives/modules.ts';
import { NUMBERS } from './natives/numbers.ts';
import { Forever, OBJECTS } from './natives/objects.ts';
import { PATTERNS } from './natives/patterns.ts';
import { SYSTEM } from './natives/system.ts';
import { TEXTS } from './natives/texts.ts';
import { isTrue, Jump, Raised, RubyObject, Text, type Proc, type Value } from './values.ts';

const NATIVES = [
  ...OBJECTS,
  ...MODULES,
  ...NUMBERS,
  ...COLLECTIONS,
  ...TEXTS,
  ...PATTERNS,
  ...SYSTEM,
  LOADING,
];
const CORE = 'object errors enumerable array hash number range regexp string io process'.split(' ');
/** Debian 12's. */
const PACKAGED_VERSION = '3.1.2';
/** Of a server's loop, between two copies of all that it holds. */
const ROUNDS = 100;

/** What a clone of a server goes on with. */
interface Kept {
  readonly ruby: Interpreter;
  readonly round: Proc;
}

function* begin(ruby: Interpreter, { argv, env }: ProcessStart): Sys<void> {
  for (const [owner, methods] of NATIVES)
    for (const [names, native] of Object.entries(methods))
      for (const name of names.split(' '))
        ruby.addMethod(ruby.core(owner), name, { native }, 'public');
  const version = env['RUBY_VERSION'] ?? PACKAGED_VERSION;
  if (/^([12]|3\.0)\./.test(version)) yield* reportNewer(`Ruby ${version}`, 'Ruby 3.1');
  ruby.object.constants.set('RUBY_VERSION', ruby.text(version));
  ruby.object.constants.set(
    'ARGV',
    argv.map((word) => ruby.text(word)),
  );
  const settings = Object.entries(env).map(
    ([name, value]) => [ruby.text(name), ruby.text(value)] as const,
  );
  ruby.object.constants.set('ENV', ruby.hash(settings));
  for (const name of CORE) yield* loadLibrary(ruby, `core/${name}`);
  yield* sys.sigaction('PIPE', 'ignore');
  // These raise a SignalException, so `ensure` and `at_exit` run, also as PID 1.
  for (const signal of ['HUP', 'INT', 'QUIT', 'USR1', 'USR2', 'ALRM', 'TERM'] as const)
    if ((yield* sys.sigaction(signal, 'catch')) === 'ignore')
      yield* sys.sigaction(signal, 'ignore');
  yield* reportLocalZone('ruby', env);
  yield* loadLibrary(ruby, 'core/main');
}

/**
 * Calls a block again and again, until it answers false. Nothing else is on the stack, so all of it can be copied.
 */
function* repeat(kept: Kept, isResumed: boolean): Sys<void> {
  for (let i = isResumed ? 1 : 0; ; i++) {
    if (i % ROUNDS === 0) {
      yield* sys.checkpoint(kept);
      i++;
    }
    if (!isTrue(yield* kept.ruby.callBlock(kept.round, []))) return;
  }
}

/** The program, then what `at_exit` has noted. Answers an exit code, or the name of the signal that ends it. */
function* live(ruby: Interpreter, first: Sys<unknown>): Sys<Value> {
  for (let work: Sys<unknown> | undefined = first; ;) {
    try {
      if (!work) return yield* ruby.send(null, '__finish');
      yield* work;
      work = undefined;
    } catch (thrown) {
      if (thrown instanceof Forever) work = repeat({ ruby, round: thrown.round }, false);
      else if (thrown instanceof Jump)
        throw new NotSimulated(`${thrown.how} from a block whose call has ended`);
      else if (thrown instanceof Raised) {
        // One that is raised while another is told of would never end.
        if (ruby.globals.has('$__telling')) return 1;
        ruby.globals.set('$!', thrown.exception);
        work = undefined;
      } else throw thrown;
    }
  }
}

function* run(start: ProcessStart): Sys<number> {
  const kept = start.resume as Kept | undefined;
  const ruby = kept?.ruby ?? new Interpreter();
  if (!kept) ruby.stack.push(ruby.frameOf(ruby.main, '<library>', '__start'));
  try {
    const end = yield* live(ruby, kept ? repeat(kept, true) : begin(ruby, start));
    const signal = end instanceof Text ? signalByName(end.text) : undefined;
    if (signal === undefined) return typeof end === 'number' ? end : 1;
    yield* sys.sigaction(signal, 'default');
    yield* sys.kill(yield* sys.getpid(), signal);
    // Process 1 outlives that.
    return 1;
  } catch (thrown) {
    if (!(thrown instanceof NotSimulated || thrown instanceof EndlessMatch)) throw thrown;
    yield* sys.attempt(sys.write(1, unwritten(ruby)));
    const place = thrown instanceof NotSimulated && thrown.place ? `${thrown.place}: ` : '';
    const what = thrown instanceof EndlessMatch ? thrown.what : thrown.message;
    yield* sys.sayNotSimulated(`ruby: ${place}not simulated: ${what}\n`);
    return 125;
  }
}

/** What has been printed and still waits. */
function unwritten(ruby: Interpreter): Uint8Array | string {
  const output = ruby.object.constants.get('STDOUT');
  const waiting = output instanceof RubyObject ? output.get('@waiting') : null;
  return waiting instanceof Text ? bytesOf(waiting) : '';
}

export const ruby: Program = (start) => onDeepStack(run(start));
