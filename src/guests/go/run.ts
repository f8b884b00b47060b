/** Runs what `go build` made, to its end (`runtime.main`). */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { reportIgnored } from '../interpreter/ignored.ts';
import { readOwn } from './binary.ts';
import { makeProgram, type Build } from './compile.ts';
import { Exit } from './exit.ts';
import { StartWriter } from './generate.ts';
import type { Goroutine } from './goroutine.ts';
import { panicText } from './print.ts';
import type { Program } from './program.ts';
import { NotSimulated } from './not-simulated.ts';
import { installHandlers } from './signals.ts';
import { steps } from './steps.ts';
import { Closure, FatalError, GoPanic, type Iface } from './values.ts';
import { Uncaught, Vm } from './vm.ts';

const NOT_SIMULATED = 125;
const CRASHED = 2;
/** Programs that were started lately: the same text gives the same program. */
const KEPT = 8;
const made = new Map<string, Program>();

function programOf(text: string): { readonly program: Program; readonly build: Build } {
  const build = JSON.parse(text) as Build;
  let program = made.get(text);
  if (!program) {
    program = makeProgram(build);
    program.load('runtime');
    program.load(build.main);
    made.set(text, program);
    if (made.size > KEPT) made.delete(made.keys().next().value!);
  }
  return { program, build };
}

interface Kept {
  readonly vm: Vm;
  readonly main: Goroutine;
}

export function* goProgram(start: ProcessStart): Sys<number> {
  const kept = start.resume as Vm | undefined;
  if (kept) return yield* finish({ vm: kept, main: kept.main! });
  try {
    const { program, build } = programOf(yield* readOwn());
    for (const [subject, what] of build.ignored ?? []) yield* reportIgnored(subject, what);
    if (/^\d/.test(start.env['GOMEMLIMIT'] ?? '')) yield* reportIgnored('go', 'GOMEMLIMIT');
    const fn = new StartWriter(program).write(program.startsOfAll(build));
    const vm = new Vm(program, start.argv, start.env);
    const seed = yield* sys.random(4);
    vm.seed = new DataView(seed.slice().buffer).getUint32(0) || 1;
    vm.startedUs = (yield* sys.clock()).monotonicUs;
    yield* installHandlers();
    const main = vm.start(new Closure(fn, []), []);
    vm.main = main;
    return yield* finish({ vm, main });
  } catch (error) {
    return yield* refused(error);
  }
}

function* refused(error: unknown): Sys<number> {
  if (!(error instanceof NotSimulated)) throw error;
  yield* sys.sayNotSimulated(`go: not simulated: ${error.message}\n`);
  return NOT_SIMULATED;
}

function* finish({ vm, main }: Kept): Sys<number> {
  try {
    yield* vm.run(steps, main);
    return 0;
  } catch (error) {
    if (error instanceof Exit) return error.code;
    if (error instanceof FatalError) {
      yield* sys.write(2, error.text);
      return error.code;
    }
    if (error instanceof Uncaught) return yield* crash(vm, error);
    if (error instanceof SysError) throw error;
    return yield* refused(error);
  }
}

/** What the value of a panic says of itself, by its own method. */
function* described(vm: Vm, value: Iface | null): Sys<string> {
  const fn = vm.program.library('runtime', 'describe');
  const asked = vm.start(new Closure(fn, []), [value]);
  vm.keepResults(asked, 2);
  try {
    yield* vm.run(steps, asked);
  } catch (error) {
    if (!(error instanceof Uncaught) && !(error instanceof GoPanic)) throw error;
  }
  const [text, isOwn] = vm.results as [string, boolean];
  return isOwn ? text : panicText(value);
}

function* crash(vm: Vm, { panicking }: Uncaught): Sys<number> {
  const chain = [panicking];
  for (let at = panicking.before; at; at = at.before) chain.unshift(at);
  let text = '';
  for (const [i, each] of chain.entries()) {
    const own = yield* described(vm, each.value);
    text += `${i > 0 ? '\t' : ''}panic: ${own}${each.recovered ? ' [recovered]' : ''}\n`;
  }
  if (text.includes('nil pointer dereference'))
    text += '[signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x48f4a2]\n';
  yield* sys.write(2, `${text}\n${panicking.trace}`);
  return CRASHED;
}
