/** Functions, classes and constants that the real image's PHP has, and those that it is too old for. */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { reportMissing } from '../names/missing-name.ts';
import { lackedBy } from '../names/name-list.ts';
import ADDED from '../names/php-added.json' with { type: 'json' };
import type { Classes } from './classes.ts';
import type { PhpClass } from './values.ts';

export const NOT_SIMULATED = 'not simulated: ';

/** The functions that a version of PHP is too old for. */
export function newerFunctions(version: string | undefined): ReadonlySet<string> {
  const names = version === undefined ? [] : Object.values(lackedBy(ADDED, version)).flat();
  return new Set(names.filter((name) => name.endsWith('()')).map((name) => name.slice(0, -2)));
}

/** Throws PHP's own error, `text`, unless the real PHP has `name`, which is the list's spelling of `shown`. */
function* failOn(
  php: Classes,
  owners: readonly string[],
  name: string,
  shown: string,
  text: string,
): Sys<never> {
  const missing = { owners: owners.map((owner) => [owner, shown] as const), name };
  const isReal = yield* reportMissing('php', php.environment['PHP_VERSION'], missing);
  if (isReal) yield* sys.recordNotSimulated(`php: ${NOT_SIMULATED}${shown}`);
  return php.fail('Error', isReal ? NOT_SIMULATED + shown : text);
}

/** In a namespace, functions and constants fall back to the global ones. */
const globalName = (name: string) => name.slice(name.lastIndexOf('\\') + 1);

export function noFunction(php: Classes, name: string): Sys<never> {
  const shown = `${globalName(name)}()`;
  return failOn(
    php,
    php.extensions,
    shown.toLowerCase(),
    shown,
    `Call to undefined function ${name}()`,
  );
}

export const noConstant = (php: Classes, name: string): Sys<never> =>
  failOn(php, php.extensions, globalName(name), globalName(name), `Undefined constant "${name}"`);

export const noClass = (php: Classes, name: string, kind = 'Class'): Sys<never> =>
  failOn(
    php,
    php.extensions,
    name.replace(/^\\/, '').toLowerCase(),
    name,
    `${kind} "${name}" not found`,
  );

/** A method's name ends in `()`. */
export function noMember(php: Classes, class_: PhpClass, name: string): Sys<never> {
  const isMethod = name.endsWith('()');
  const shown = `${class_.name}::${name}`;
  const owners: string[] = [];
  for (let at: PhpClass | undefined = class_; at; at = at.parent)
    if (php.isBuiltIn(at.name.toLowerCase())) owners.push(`${at.name.toLowerCase()}::`);
  const text = `${isMethod ? 'Call to undefined method' : 'Undefined constant'} ${shown}`;
  return failOn(php, owners, isMethod ? name.toLowerCase() : name, shown, text);
}
