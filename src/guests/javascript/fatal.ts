/** What Node prints when a program ends by an exception (`lib/internal/process/execution.js`). */
import type { FatalReason } from '../../api/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { UnhandledRejection } from './event-loop.ts';
import { newError, stackOf } from './errors.ts';
import { inspect, newContext } from './inspect/inspect.ts';
import { DEFAULTS } from './inspect/style.ts';
import { lackedName } from './not-simulated.ts';
import { defineHidden, get } from './properties.ts';
import { EMITTED } from './system/library.ts';
import { printTo } from './system/texts.ts';
import { JsError, JsObject, type Value } from './values.ts';
import type { Vm } from './vm.ts';

/** Undefined where the program has a listener for it, and goes on. */
export function* fatal(vm: Vm, error: unknown): Sys<number | undefined> {
  const thrown = vm.asThrown(error);
  const isRejection = thrown instanceof UnhandledRejection;
  vm.settle();
  const value = isRejection ? yield* rejected(vm, thrown.value) : thrown.value;
  const arrow = isRejection || isOwn(value) ? arrowOf(value) : vm.thrownAt;
  const { hooks } = vm.loop;
  if (hooks) {
    const origin = isRejection ? 'unhandledRejection' : 'uncaughtException';
    if (yield* vm.call(get(vm, hooks, 'uncaught'), undefined, [value, origin])) return undefined;
  }
  const absent = value instanceof JsError ? yield* lackedName(vm, value) : undefined;
  if (absent !== undefined) {
    const message = `node: not simulated: ${absent}\n`;
    yield* sys.recordNotSimulated(message);
    yield* printTo(vm, 2, message);
    return 125;
  }
  if (value instanceof JsError) yield* sys.evidence(reasonOf(vm, value));
  // Node names its version since 17.
  const version = vm.node < 1700 ? '' : `\nNode.js v${String(vm.held.get('version') as string)}\n`;
  yield* printTo(vm, 2, `${yield* report(vm, value, arrow)}${version}`);
  const process = get(vm, vm.realm.global, 'process');
  if (hooks && process instanceof JsObject) {
    yield* vm.set(process, 'exitCode', 1);
    return Number(yield* vm.call(get(vm, hooks, 'exit'), undefined, [])) || 1;
  }
  return 1;
}

function reasonOf(vm: Vm, error: JsError): FatalReason {
  const [type = '', message = '', code = '', path = ''] = ['name', 'message', 'code', 'path'].map(
    (key) => {
      const value = get(vm, error, key);
      return typeof value === 'string' ? value.split('\n')[0]!.slice(0, 200) : '';
    },
  );
  // Node has no property for the module's name.
  const name = code.endsWith('MODULE_NOT_FOUND') && message.split("'")[1];
  if (name) return { kind: 'module-missing', language: 'node', name };
  if (path && /^E[A-Z]+$/.test(code)) return { kind: 'file-failed', path, errno: code };
  const isPlain =
    /^(Type|Reference|Syntax|Range)?Error$/.test(type) && !code && !error.props.has('cause');
  return { kind: 'exception', type, message, isPlain };
}

/** Thrown by Node itself: shows its own text. */
const isOwn = (v: Value): boolean => v instanceof JsError && /^(?:node:|undefined:)/.test(v.arrow);
const arrowOf = (v: Value): string => (v instanceof JsError ? v.arrow : '');

function* report(vm: Vm, value: Value, arrow: string): Sys<string> {
  const context = newContext(DEFAULTS);
  if (!(value instanceof JsError)) {
    const shown = yield* inspect(vm, context, value);
    const text = typeof value === 'string' ? value : shown;
    const hint = '(Use `node --trace-uncaught ...` to show where the exception was thrown)\n';
    return `${arrow === '' ? '' : `\n${arrow}`}${text}\n${value instanceof JsObject ? '' : hint}`;
  }
  const emitted = value.props.get(EMITTED);
  if (typeof emitted === 'string')
    defineHidden(value, 'stack', `${String(stackOf(vm, value) as string)}${emitted}`);
  return `${arrow}${arrow === '' ? '' : '\n'}${yield* inspect(vm, context, value)}\n`;
}

const REASON =
  'This error originated either by throwing inside of an async function without a catch block, or ' +
  'by rejecting a promise which was not handled with .catch(). The promise rejected with the reason ';

/** A reason that is no error is put into one. */
function* rejected(vm: Vm, reason: Value): Sys<Value> {
  if (reason instanceof JsError) return reason;
  const shown = yield* inspect(vm, newContext({ ...DEFAULTS, depth: 0 }), reason);
  const text = typeof reason === 'string' ? reason : shown;
  const error = newError(vm, 'Error', `${REASON}"${text}".`);
  defineHidden(error, 'name', 'UnhandledPromiseRejection');
  defineHidden(error, 'stack', `UnhandledPromiseRejection: ${REASON}"${text}".`);
  error.props.set('code', 'ERR_UNHANDLED_REJECTION');
  const { places } = vm.lines;
  error.arrow = `${places['!rejection']!}            triggerUncaughtException(err, true /* fromPromise */);\n            ^\n`;
  return error;
}
