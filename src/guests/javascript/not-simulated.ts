/** Errors that a program can catch, but that the real Node would not have thrown. */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { reportMissing } from '../names/missing-name.ts';
import { missingNameOf, suspectIn } from './missing-names.ts';
import { get } from './properties.ts';
import { JsError, type Value } from './values.ts';
import type { Vm } from './vm.ts';

const MARK = 'not simulated: ';
const MAX_CHECKED = 200;

/**
 * The exception that is passing the top frame, if it may be due to Drydock. Packages probe for features while they
 * load, so then it counts only once it reaches the program's own code.
 */
export function refusalIn(vm: Vm, error: Value): JsError | undefined {
  if (!(error instanceof JsError)) return undefined;
  const message = get(vm, error, 'message');
  if (typeof message !== 'string') return undefined;
  error.suspect ??= suspectIn(vm, message) ?? false;
  const isNew =
    error.suspect !== false &&
    !vm.checked.has(message + error.suspect.name) &&
    vm.checked.size < MAX_CHECKED;
  return (isNew || message.startsWith(MARK)) && !isLoadingPackage(vm) ? error : undefined;
}

/** The name that an error is due to, if the real Node has it. Raises the notice. */
export function* lackedName(vm: Vm, { suspect }: JsError): Sys<string | undefined> {
  if (!suspect) return undefined;
  const missing = missingNameOf(vm, suspect);
  return yield* vm.wait(() => reportMissing('node', vm.imageVersion, missing));
}

export function* recordRefusal(vm: Vm, error: JsError): Sys<void> {
  const message = get(vm, error, 'message') as string;
  if (error.suspect) vm.checked.add(message + error.suspect.name);
  const isMarked = String(message).startsWith(MARK);
  const what = isMarked ? message.slice(MARK.length) : yield* lackedName(vm, error);
  if (what !== undefined) yield* sys.recordNotSimulated(`node: not simulated: ${what}`);
}

function isLoadingPackage({ frames }: Vm): boolean {
  const caller = frames.findLast(({ code }) => !code.source.isLibrary);
  return (
    caller?.code.source.file.includes('/node_modules/') === true &&
    frames.some(({ code }) => code.source.isLibrary && code.name === '_compile')
  );
}
