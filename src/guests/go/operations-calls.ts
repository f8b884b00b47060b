/** Calls that are not plain ones, and what goes with them: `go`, `defer`, panics. */
import { ownBytes } from './heap-size.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import type { Entered } from './call-any.ts';
import type { Func } from './code.ts';
import { Frame } from './goroutine.ts';
import type { Handlers } from './handler.ts';
import { methodOf } from './dispatch.ts';
import { copyOf } from './layout.ts';
import type { Struct } from './type.ts';
import { OVER, PARKED, type Outcome, type Vm } from './vm.ts';
import { Closure, GoPanic, Iface, nilDereference, RuntimeError } from './values.ts';
import { printed } from './print.ts';
import { STRING } from './type.ts';
import { sys } from '../../linux/kernel/index.ts';

/** Calls a function with what lies in a frame's registers from `base` on, where its results go too. */
export function callFunc(vm: Vm, frame: Frame, fn: Func, args: unknown[], into: number): Outcome {
  const { native } = fn;
  const { registers } = frame;
  if (!native) {
    const called = vm.frameOf(fn);
    for (const [i, arg] of args.entries()) called.registers[i] = arg;
    called.into = into;
    vm.push(vm.current, called);
    return undefined;
  }
  const give = (result: unknown) => {
    if (fn.results === 1) registers[into] = result;
    else for (let i = 0; i < fn.results; i++) registers[into + i] = (result as unknown[])[i];
  };
  if (native.plain) {
    give((native.plain as (...all: unknown[]) => unknown)(vm, ...args));
    return undefined;
  }
  if (native.enters) {
    const inner = (native.enters as (...all: unknown[]) => Entered)(vm, ...args);
    return callFunc(vm, frame, inner.fn, inner.args, into);
  }
  if (native.parks)
    return (native.parks as (...all: unknown[]) => boolean)(vm, ...args) ? undefined : PARKED;
  const work = (native.waits as (...all: unknown[]) => Sys<unknown>)(vm, ...args);
  return (function* (): Sys<typeof PARKED | void> {
    const result = yield* work;
    if (result === PARKED) return PARKED;
    give(result);
    return undefined;
  })();
}

/** Calls what a function value stands for. */
export function callClosure(
  vm: Vm,
  frame: Frame,
  closure: Closure | null,
  args: unknown[],
  into: number,
): Outcome {
  if (closure === null) throw nilDereference();
  const { fn, free, self, body } = closure;
  if (body) {
    const { home, pc } = body;
    const inner = new Frame(home.fn, home.code, home.registers);
    inner.pc = pc;
    inner.into = into;
    inner.home = home.home ?? home;
    for (const [i, arg] of args.entries()) home.registers[body.into + i] = arg;
    vm.push(vm.current, inner);
    return undefined;
  }
  return callFunc(vm, frame, fn, self ? [self[0], ...args, ...free] : [...args, ...free], into);
}

export const CALLS: Handlers = {
  CALLC(vm, frame, a, b, c) {
    const { registers } = frame;
    return callClosure(vm, frame, registers[a] as Closure | null, registers.slice(b, b + c), b);
  },
  CALLI(vm, frame, a, b, c) {
    const { registers, code } = frame;
    const name = code.data[c] as string;
    const [fn, receiver] = methodOf(vm.program, registers[a] as Iface | null, name);
    const args = registers.slice(a, a + b);
    args[0] = receiver;
    return callFunc(vm, frame, fn, args, a);
  },
  WAITS(vm, frame, a, b, c) {
    return callFunc(vm, frame, frame.code.data[c] as Func, frame.registers.slice(a, a + b), a);
  },
  CLOSURE(_vm, { registers, code }, a, b, c, d) {
    registers[a] = new Closure(code.data[d] as Func, registers.slice(b, b + c));
    return undefined;
  },
  BIND(_vm, { registers, code }, a, b, c) {
    registers[a] = new Closure(code.data[c] as Func, [], [registers[b]]);
    return undefined;
  },
  BINDI(vm, { registers, code }, a, b, c) {
    const name = code.data[c] as string;
    const [fn, receiver] = methodOf(vm.program, registers[b] as Iface | null, name);
    registers[a] = new Closure(fn, [], [receiver]);
    return undefined;
  },
  BODY(_vm, frame, a, b, c) {
    const { fn, registers } = frame;
    registers[a] = new Closure(fn, [], undefined, { home: frame, pc: c, into: b });
    return undefined;
  },
  JUMPTO(_vm, frame, a, b) {
    frame.pc = (frame.registers[a] as number) || b;
    return undefined;
  },
  GO(vm, { registers }, a, b) {
    const closure = registers[a] as Closure | null;
    if (closure === null) throw new GoPanic(new Iface(STRING, 'go of nil func value'));
    vm.start(closure, registers.slice(a + 1, a + 1 + b)).work = { ...vm.current.work };
    return undefined;
  },
  DEFER(_vm, frame, a, b) {
    const { registers } = frame;
    const own = frame.home ?? frame;
    (own.defers ??= []).push({
      fn: registers[a] as Closure | null,
      args: registers.slice(a + 1, a + 1 + b),
    });
    return undefined;
  },
  /** Runs what was deferred, one after the other; comes back here after each. */
  LEAVE(vm, frame) {
    const { unwinding } = frame;
    if (unwinding) {
      frame.unwinding = undefined;
      if (!unwinding.recovered) {
        vm.unwind(unwinding, vm.current.frames);
        return vm.current.frames.length === 0 ? OVER : undefined;
      }
    }
    const next = frame.defers?.pop();
    if (!next) return undefined;
    frame.pc -= 5;
    vm.callDeferred(next.fn, next.args, undefined);
    return undefined;
  },
  PANIC(_vm, { registers }, a) {
    const value = registers[a] as Iface | null;
    if (value === null)
      throw new RuntimeError(
        'panic called with nil argument (use GODEBUG=panicnil=1 to disable)',
        '',
      );
    throw new GoPanic(value);
  },
  RECOVER(_vm, frame, a) {
    const { panicking } = frame;
    const found = panicking && !panicking.recovered && !panicking.isExit;
    if (found) panicking.recovered = true;
    frame.registers[a] = found ? panicking.value : null;
    return undefined;
  },
  PRINT(_vm, { registers }, a, b, c) {
    const parts = registers.slice(a, a + b).map((each) => printed(each as Iface | null));
    const text = c === 1 ? `${parts.join(' ')}\n` : parts.join('');
    return (function* (): Sys<void> {
      yield* sys.write(2, text);
    })();
  },
  COPY(vm, { registers, code }, a, b, c) {
    if (registers[b] === null) throw nilDereference();
    registers[a] = copyOf(code.data[c] as Struct, registers[b]);
    vm.pace.allocate(ownBytes(registers[a]));
    return undefined;
  },
};
