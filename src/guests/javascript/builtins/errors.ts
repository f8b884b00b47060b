/** Error and the errors of the language (ECMA-262, 20.5), with V8's `captureStackTrace`. */
import type { Sys } from '../../../linux/kernel/index.ts';
import { textOf } from '../conversions.ts';
import { callSites, captureStack, headline } from '../errors.ts';
import { arrayOf, collect } from '../iteration.ts';
import { defineHidden, get } from '../properties.ts';
import { install, native, natives, protoFor, type } from '../realm.ts';
import {
  JsError,
  JsFunction,
  JsObject,
  isCallable,
  type Native,
  type Run,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** Says that a program's `prepareStackTrace` is at work: errors that it makes itself are not shown to it. */
const PREPARING = 'preparing';

/** Gives an object its `stack`: the text, or what `Error.prepareStackTrace` makes of it. */
function* capture(vm: Vm, error: JsObject, until?: Value): Sys<void> {
  captureStack(vm, error, until);
  const type = get(vm, vm.realm.protos['Error']!, 'constructor') as JsObject;
  const prepare = get(vm, type, 'prepareStackTrace');
  if (!isCallable(prepare) || vm.held.has(PREPARING)) return;
  vm.held.set(PREPARING, true);
  try {
    const sites = arrayOf(vm, callSites(vm, until));
    const made = yield* vm.call(prepare, type, [error, sites]);
    if (error instanceof JsError) error.trace = undefined;
    defineHidden(error, 'stack', made);
  } finally {
    vm.held.delete(PREPARING);
  }
}

const NAMES = [
  'Error',
  'TypeError',
  'RangeError',
  'SyntaxError',
  'ReferenceError',
  'EvalError',
  'URIError',
  'AggregateError',
] as const;

function maker(name: string): Native {
  const isAggregate = name === 'AggregateError';
  function* make(vm: Vm, _self: Value, args: readonly Value[], newTarget?: JsObject): Sys<Value> {
    const [message, options] = isAggregate ? args.slice(1) : args;
    const made = new JsError(protoFor(vm, newTarget, name));
    if (message !== undefined) defineHidden(made, 'message', yield* textOf(vm, message));
    if (options instanceof JsObject && (yield* vm.has(options, 'cause')))
      defineHidden(made, 'cause', yield* vm.get(options, 'cause'));
    if (isAggregate) defineHidden(made, 'errors', arrayOf(vm, yield* collect(vm, args[0])));
    yield* capture(vm, made, newTarget instanceof JsFunction ? newTarget : undefined);
    return made;
  }
  return native(name, 1, make, true, true);
}

const MAKERS = NAMES.map(maker);

const STATICS = natives(
  {},
  {
    *'captureStackTrace/2'(vm, _self, [target, until]) {
      if (target instanceof JsObject) yield* capture(vm, target, until);
      return undefined;
    },
  },
);
/** Of what `prepareStackTrace` is given. */
const SITE = natives({
  ...Object.fromEntries(
    [
      'FileName',
      'LineNumber',
      'ColumnNumber',
      'FunctionName',
      'MethodName',
      'TypeName',
      'This',
      'Function',
      'EvalOrigin',
      'ScriptNameOrSourceURL',
    ].map((name): [string, Run] => {
      const key = `\0${name === 'ScriptNameOrSourceURL' ? 'FileName' : name}`;
      return [`get${name}/0`, (_vm, self) => (self as JsObject).props.get(key) as Value];
    }),
  ),
  ...Object.fromEntries(
    ['isNative', 'isEval', 'isAsync', 'isPromiseAll'].map((name): [string, Run] => [
      `${name}/0`,
      () => false,
    ]),
  ),
  'isToplevel/0': (_vm, self) => (self as JsObject).props.get('\0TypeName') === null,
  'isConstructor/0': (_vm, self) =>
    String((self as JsObject).props.get('\0text') as string).startsWith('new '),
  'toString/0': (_vm, self) => (self as JsObject).props.get('\0text') as string,
});
const METHODS = natives({
  'toString/0': (vm, self) => headline(vm, self as JsObject),
});

export function installErrors(vm: Vm): void {
  const { protos } = vm.realm;
  protos['CallSite'] = new JsObject(protos['Object']!);
  install(vm, protos['CallSite'], SITE);
  for (const make of MAKERS) {
    const isFirst = make.name === 'Error';
    const made = type(vm, make, isFirst ? {} : { parent: 'Error' });
    if (isFirst) {
      install(vm, made, STATICS);
      made.props.set('stackTraceLimit', 10);
      install(vm, protos['Error']!, METHODS);
    }
    defineHidden(protos[make.name]!, 'name', make.name);
    defineHidden(protos[make.name]!, 'message', '');
  }
}
