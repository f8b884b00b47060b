/** Errors that a program can catch, but that the real Node would not have thrown. */
import { absentFunction } from './absent-functions.ts';
import { get } from './properties.ts';
import { JsError, type Value } from './values.ts';
import type { Vm } from './vm.ts';

const MARK = 'not simulated: ';

/**
 * What is not simulated, for an exception that is passing the top frame. Packages probe for features while they
 * load, so then it counts only once it reaches the program's own code.
 */
export function refusalIn(vm: Vm, error: Value): string | undefined {
  const message = error instanceof JsError ? get(vm, error, 'message') : undefined;
  if (typeof message !== 'string') return undefined;
  const what = message.startsWith(MARK) ? message.slice(MARK.length) : absentFunction(message);
  return what === undefined || isLoadingPackage(vm) ? undefined : what;
}

function isLoadingPackage({ frames }: Vm): boolean {
  const caller = frames.findLast(({ code }) => !code.source.isLibrary);
  return (
    caller?.code.source.file.includes('/node_modules/') === true &&
    frames.some(({ code }) => code.source.isLibrary && code.name === '_compile')
  );
}
