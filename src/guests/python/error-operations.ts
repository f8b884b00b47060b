/** Instructions that raise, catch and clean up: `raise`, `except`, `with`. */
import { traceObjects } from './trace-objects.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { methodOf } from './attributes.ts';
import { instanceOf, invoke } from './calling.ts';
import { BASE_EXCEPTION, raised, typeError, typeOf } from './classes.ts';
import type { OpName } from './code.ts';
import type { Frame } from './frame.ts';
import { NO_VALUE, type Handler, type Work } from './handler.ts';
import { truth } from './iteration.ts';
import { PyClass, PyObject, PyTuple, Raised, isSubclass, type Value } from './values.ts';
import type { Vm } from './vm.ts';

export const ERROR_OPERATIONS: Partial<Record<OpName, Handler>> = {
  RAISE: (vm, f, arg) => {
    const value = f.pop();
    if (arg === 'again') throw new Raised(value as PyObject, true);
    if (arg === true) return raise(vm, value);
    const handled = vm.handledNow();
    if (!handled) throw raised('RuntimeError', 'No active exception to reraise');
    throw new Raised(handled, true);
  },
  RAISE_FROM: (vm, f) => {
    const [value, cause] = f.take(2) as [Value, Value];
    return raise(vm, value, cause);
  },
  RERAISE: (_vm, f) => {
    const value = f.pop() as PyObject;
    f.handled = f.handled!.outer;
    throw new Raised(value, true);
  },
  /** exception type -> exception bool */
  MATCHES: (_vm, f) => {
    const type = f.pop();
    const { type: actual } = f.top() as PyObject;
    const types = type instanceof PyTuple ? type.items : [type];
    if (!types.every((each) => each instanceof PyClass && isSubclass(each, BASE_EXCEPTION)))
      throw typeError('catching classes that do not inherit from BaseException is not allowed');
    f.push(types.some((each) => isSubclass(actual, each as PyClass)));
    return undefined;
  },
  ENTER: (vm, f) => enter(vm, f, f.pop()),
  LEAVE: (vm, f) => leave(vm, f.pop()),
  CATCH: (vm, f) => caught(vm, f),
};

function* raise(vm: Vm, value: Value, cause?: Value): Sys<Value> {
  const error = yield* instanceOf(vm, value);
  if (cause !== undefined) {
    error.names.set('__cause__', cause === null ? null : yield* instanceOf(vm, cause));
    error.names.set('__suppress_context__', true);
  }
  throw new Raised(error);
}

function enter(vm: Vm, f: Frame, manager: Value): Work {
  const open = methodOf(manager, '__enter__');
  const exit = methodOf(manager, '__exit__');
  if (open === undefined || exit === undefined) {
    const what = `'${typeOf(manager).name}' object does not support the context manager protocol`;
    if (vm.minor < 11)
      throw raised('AttributeError', open === undefined ? '__enter__' : '__exit__');
    throw typeError(
      exit === undefined && open !== undefined ? `${what} (missed __exit__ method)` : what,
    );
  }
  f.push(exit);
  return invoke(vm, open, []);
}

function* leave(vm: Vm, exit: Value): Sys<Value> {
  yield* vm.call(exit, [null, null, null]);
  return NO_VALUE;
}

/** exit, entered, exception -> the same and whether the manager swallowed it */
function* caught(vm: Vm, f: Frame): Sys<Value> {
  const error = f.top() as PyObject;
  const exit = f.stack[f.sp - 3]!;
  return yield* truth(vm, yield* vm.call(exit, [error.type, error, traceObjects(error.trace)]));
}
