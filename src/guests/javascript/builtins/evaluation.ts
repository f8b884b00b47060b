/** `eval`, which sees the names around it where it is called by its own; `new Function`; URI functions. */
import { wordTable } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { textOf } from '../conversions.ts';
import { compileText } from '../compiler.ts';
import { fail } from '../fault.ts';
import type { Frame } from '../frame.ts';
import { defineHidden } from '../properties.ts';
import { functionOf, install, native, natives } from '../realm.ts';
import { namesOf } from '../scopes.ts';
import { JsFunction, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

/** The value of a text's last statement. */
function* evaluate(vm: Vm, text: string, around?: Frame): Sys<Value> {
  const names = around && { names: namesOf(around.scope) };
  // Text that a package evaluates is the package's own.
  const node = vm.frame.code.source.file.includes('/node_modules/') ? Infinity : vm.node;
  const { code } = compileText(text, { file: '<anonymous>', isPrompt: true, node, ...names });
  const before = vm.result;
  vm.result = undefined;
  const fn = new JsFunction(vm.realm.protos['Function']!, code, around?.scope);
  yield* vm.call(fn, around?.self, []);
  const { result } = vm;
  vm.result = before;
  return result;
}

/** The function that calls `eval` by that name; `(0, eval)(text)` sees global names alone. */
function caller({ frame }: Vm): Frame | undefined {
  const call = frame.code.args[frame.at - 1];
  return Array.isArray(call) && call[1] === 'eval' ? frame : undefined;
}

const URI: Readonly<Record<string, (text: string) => string>> = wordTable({
  encodeURIComponent,
  decodeURIComponent,
  encodeURI,
  decodeURI,
  escape: (text) =>
    text.replace(/[^\w@*+\-./]/g, (char) => {
      const code = char.charCodeAt(0);
      const hex = code.toString(16).toUpperCase();
      return code < 256 ? `%${hex.padStart(2, '0')}` : `%u${hex.padStart(4, '0')}`;
    }),
  unescape: (text) =>
    text.replace(/%u([\da-f]{4})|%([\da-f]{2})/gi, (_all, long: string, short: string) =>
      String.fromCharCode(parseInt(long ?? short, 16)),
    ),
});
const URI_FUNCTIONS = Object.entries(URI).map(([name, fn]) =>
  native(
    name,
    1,
    function* (vm, _self, [v]) {
      const text = yield* textOf(vm, v);
      try {
        return fn(text);
      } catch {
        return fail('URIError', 'URI malformed');
      }
    },
    true,
  ),
);

const GLOBALS = natives(
  {},
  {
    *'eval/1'(vm, _self, [v]) {
      return typeof v === 'string' ? yield* evaluate(vm, v, caller(vm)) : v;
    },
  },
);
const FUNCTION = native(
  'Function',
  1,
  function* (vm, _self, args) {
    const texts: string[] = [];
    for (const arg of args) texts.push(yield* textOf(vm, arg));
    const body = texts.pop() ?? '';
    return yield* evaluate(vm, `(function anonymous(${texts.join(',')}\n) {\n${body}\n})`);
  },
  true,
  true,
);

export function installEvaluation(vm: Vm): void {
  const { global, protos } = vm.realm;
  install(vm, global, GLOBALS);
  for (const each of URI_FUNCTIONS) defineHidden(global, each.name, functionOf(vm, each));
  const made = functionOf(vm, FUNCTION);
  made.props.set('prototype', protos['Function']!);
  defineHidden(protos['Function']!, 'constructor', made);
  defineHidden(global, 'Function', made);
}
