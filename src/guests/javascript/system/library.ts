/** What Node's library needs of the machine itself: its own texts, its errors, who is called how. */
import { parseExpressionAt } from 'acorn';
import { zoneOf } from '../../../linux/kernel/index.ts';
import { invoke, tail } from '../calls.ts';
import { captureStack, commonLines, newError, stackOf } from '../errors.ts';
import type { Frame } from '../frame.ts';
import { arrayOf } from '../iteration.ts';
import { localZone, namedZone } from '../local-zone.ts';
import { hideNewer } from '../newer-names.ts';
import { natives } from '../realm.ts';
import {
  JsArray,
  JsError,
  JsFunction,
  JsObject,
  Thrown,
  type JsPromise,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** Where an `error` event was emitted that nobody listened for. */
export const EMITTED = '\0emitted';

/** Lines that two traces have in common are told once. */
function withoutCommon(own: string[], other: readonly string[]): string[] {
  const found = commonLines(own, other);
  const words = '    [... lines matching original stack trace ...]';
  if (found) own.splice(found.at + 1, found.length - 2, words);
  return own;
}

/** The program's frame nearest to the top. */
const callerOf = (vm: Vm): Frame | undefined =>
  vm.frames.findLast(({ code }) => !code.source.isLibrary);

export const LIBRARY = natives({
  /** A value that our own code needs to know. */
  hold: (vm, _self, [name, value]) => void vm.held.set(name as string, value),
  /** Hides what is newer than this Node in a module, or without a name, in the global object. */
  hideNewer: (vm, _self, [version, root, name]) =>
    void (
      root instanceof JsObject && hideNewer(vm, version as string, root, name as string | undefined)
    ),
  /** [state, value] of a promise, whose failure then counts as handled. */
  outcome: (vm, _self, [given]) => {
    const promise = given as JsPromise;
    promise.handled = true;
    vm.handledLate(promise);
    return arrayOf(vm, [promise.state, promise.value]);
  },
  /** [name, rule] of a time zone, or of the process's own. */
  zone: (vm, _self, [name]) => {
    const zone = typeof name === 'string' ? namedZone(name) : localZone(vm);
    return zone && arrayOf(vm, [zone.name, zone.rule]);
  },
  /** [minutes east of UTC, abbreviation] */
  zoneAt: (vm, _self, [rule, time]) => {
    const { seconds, name } = zoneOf(rule as string, Number(time) * 1000);
    return arrayOf(vm, [seconds / 60, name]);
  },
  bufferType: (vm, _self, [proto]) => {
    vm.realm.protos['Buffer'] = proto as JsObject;
    return undefined;
  },
  setImporter: (vm, _self, [importer, metadata]) => {
    vm.realm.importer = importer;
    vm.realm.metadata = metadata;
    return undefined;
  },
  emitted: (vm, _self, [error, lines, name]) => {
    if (!(error instanceof JsError)) return undefined;
    const trace = String(stackOf(vm, error) as string)
      .split('\n')
      .slice(1);
    const own = (error.props.get('\0at') as JsArray | undefined) ?? (lines as JsArray);
    const on = name === '' ? '' : ` on ${String(name as string)} instance`;
    const shown = withoutCommon([...(own.items as string[])], trace).join('\n');
    error.props.set(EMITTED, `\nEmitted 'error' event${on} at:\n${shown}`);
    const text = "      throw er; // Unhandled 'error' event\n      ^\n";
    error.arrow = vm.lines.places['!event']! + text;
    return undefined;
  },
  /** The error of a server that cannot listen comes from the loop. */
  emittedAt: (vm, _self, [error, isStream]) => {
    const lines = [
      ...(isStream === true
        ? [
            '    at emitErrorNT (node:internal/streams/destroy:151:8)',
            '    at emitErrorCloseNT (node:internal/streams/destroy:116:3)',
          ]
        : ['    at emitErrorNT (node:net:1851:8)']),
      '    at process.processTicksAndRejections (node:internal/process/task_queues:82:21)',
    ];
    if (error instanceof JsError) error.props.set('\0at', arrayOf(vm, lines));
    return undefined;
  },
  /** Node's own text above an error. */
  arrow: (_vm, _self, [error, text]) => {
    if (error instanceof JsError) error.arrow = text as string;
    return error;
  },
  /** The text of the call that the program is at, for what `assert` says. */
  callText: (vm, _self, [fallback]) => {
    const frame = callerOf(vm);
    if (!frame) return fallback;
    const { text } = frame.code.source;
    const before = /[\w$.]*$/.exec(text.slice(0, frame.place))?.[0].length ?? 0;
    try {
      const start = frame.place - before;
      const { end } = parseExpressionAt(text, start, { ecmaVersion: 2023 });
      return text.slice(start, end);
    } catch {
      return fallback;
    }
  },
  /** Runs the text of a module, whose trace shows how it came to be loaded. */
  runModule: (vm, _self, [fn, self, args, how]) => {
    const work = invoke(vm, fn, self, (args as JsArray).items);
    if (fn instanceof JsFunction)
      vm.frame.below = how === 'main' ? vm.lines.main : vm.lines.required;
    return tail(vm, work);
  },
  missingModule: (vm, _self, [name, stack]) => {
    const files = (stack as JsArray).items;
    const list = files.length === 0 ? '' : `\nRequire stack:\n- ${files.join('\n- ')}`;
    const error = newError(vm, 'Error', `Cannot find module '${String(name as string)}'${list}`);
    const { missing, main } = vm.lines;
    captureStack(
      vm,
      error,
      undefined,
      files.length === 0 ? [...missing.slice(0, 2), ...main.slice(-2)] : missing,
    );
    error.arrow = vm.lines.places['!module']!;
    error.props.set('code', 'MODULE_NOT_FOUND');
    error.props.set('requireStack', stack as Value);
    throw new Thrown(error);
  },
});
