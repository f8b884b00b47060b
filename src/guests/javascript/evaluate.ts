/** Text that is no file: `node -e`, `node -p` and standard input. Its names are global. */
import type { Sys } from '../../linux/kernel/index.ts';
import { compileText } from './compiler.ts';
import { inspect, newContext } from './inspect/inspect.ts';
import { DEFAULTS } from './inspect/style.ts';
import { defineHidden, get } from './properties.ts';
import { syntaxFault } from './system/modules.ts';
import { printTo } from './system/texts.ts';
import { JsFunction, type JsObject } from './values.ts';
import type { Vm } from './vm.ts';

export function* evaluate(
  vm: Vm,
  run: JsObject,
  text: string,
  file: string,
  prints: boolean,
): Sys<void> {
  const { global, protos } = vm.realm;
  const given = (yield* vm.call(get(vm, run, 'evaluation'), run, [file])) as JsObject;
  // Modules of Node's own are there without being asked for.
  yield* vm.call(get(vm, run, 'shortcuts'), run, []);
  if (!prints && (yield* vm.call(get(vm, run, 'hasModuleSyntax'), run, [text])))
    return yield* vm.start(get(vm, run, 'moduleText'), run, [text], { below: [] });
  for (const [name, value] of given.props) defineHidden(global, name, value as JsObject);
  let compiled;
  try {
    compiled = compileText(text, { file, isPrompt: true, node: vm.node });
  } catch (error) {
    throw vm.asThrown(syntaxFault(vm, error));
  }
  const fn = new JsFunction(protos['Function']!, compiled.code, undefined);
  const work = vm.start(fn, global, [], { below: vm.lines.evaluated });
  if (!prints) return yield* work;
  // No checkpoint in there: a clone would not come back here.
  yield* vm.within(work);
  const shown =
    typeof vm.result === 'string' ? vm.result : yield* inspect(vm, newContext(DEFAULTS), vm.result);
  yield* printTo(vm, 1, `${shown}\n`);
}
