/**
 * Functions that bash exports to child bash processes. Each is the value of an environment variable whose
 * name is not a valid identifier. Models bash `variables.c: initialize_shell_variables`.
 */
import type { Sys } from '../../kernel/index.ts';
import { printFunction, type Node } from '../syntax/index.ts';
import type { Shell } from './shell.ts';

const variableOf = (name: string): string => `BASH_FUNC_${name}%%`;

/** A function's exported text, indented one space per level: `() {  echo a;⏎ echo b⏎}`. */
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

/** Updates an exported function's environment variable after the function is redefined or removed. */
export function noteFunction(sh: Shell, name: string): void {
  if (sh.vars.raw(variableOf(name))) exportFunction(sh, name, sh.functions.has(name));
}

/** Removes a function (`unset -f`). */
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
