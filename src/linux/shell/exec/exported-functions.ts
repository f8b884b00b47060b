/**
 * Functions that bash hands on to other bashes: variables of the environment that no name can be typed
 * for, with the function as their value. Models bash `variables.c: initialize_shell_variables`.
 */
import type { Sys } from '../../kernel';
import { printFunction, type Node } from '../syntax';
import type { Shell } from './shell';

const variableOf = (name: string): string => `BASH_FUNC_${name}%%`;

/** `() {  echo a;⏎ echo b⏎}`: its text, one blank deep for each level. */
function asValue(name: string, body: Node): string {
  const text = printFunction(name, body, ' ').trimEnd();
  return `() ${text.slice(text.indexOf('\n') + 1).replace(/^\{ ?\n/, '{ ')}`;
}

export function exportFunction(sh: Shell, name: string, on: boolean): void {
  const body = sh.functions.get(name);
  if (on && body) {
    sh.vars.replace(variableOf(name), { value: asValue(name, body), exported: true });
  } else sh.vars.unset(variableOf(name));
}

/** An exported function that is defined anew stays exported. */
export function noteFunction(sh: Shell, name: string): void {
  if (sh.vars.raw(variableOf(name))) exportFunction(sh, name, sh.functions.has(name));
}

/** `unset -f`. */
export function removeFunction(sh: Shell, name: string): void {
  sh.functions.delete(name);
  noteFunction(sh, name);
}

export function* importFunctions(sh: Shell, env: Readonly<Record<string, string>>): Sys<void> {
  for (const [key, value] of Object.entries(env)) {
    const name = /^BASH_FUNC_(.+)%%$/.exec(key)?.[1];
    if (name === undefined || !value.startsWith('() {')) continue;
    yield* sh.interp.runText(sh, `${name} ${value}`);
    exportFunction(sh, name, true);
  }
}
