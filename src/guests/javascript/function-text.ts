/** What `String(fn)` is: its own text, or that it is native. */
import { fail } from './fault.ts';
import { functionName } from './properties.ts';
import { JsFunction, JsObject, isCallable, type Value } from './values.ts';

export function sourceText(fn: Value): string {
  if (!(fn instanceof JsObject) || !isCallable(fn))
    return fail('TypeError', 'Function.prototype.toString requires that this be a Function');
  if (!(fn instanceof JsFunction) || fn.code.source.isLibrary)
    return `function ${functionName(fn)}() { [native code] }`;
  const [start, end] = fn.span ?? [fn.code.start, fn.code.end];
  return fn.code.source.text.slice(start, end);
}
