/** Errors as `util.inspect` shows them: their trace, with the class in its first line. */
import type { Sys } from '../../../linux/kernel/index.ts';
import { commonLines, headline, stackOf } from '../errors.ts';
import { get, ownProperty } from '../properties.ts';
import { ABSENT } from '../absent.ts';
import { JsArray, JsError, type Key } from '../values.ts';
import type { Vm } from '../vm.ts';
import type { Context } from './style.ts';

export function* errorText(
  vm: Vm,
  c: Context,
  error: JsError,
  { name: constructor, tag }: { readonly name: string | null; readonly tag: string },
  keys: Key[],
): Sys<string> {
  const given = stackOf(vm, error);
  let text = typeof given === 'string' && given !== '' ? given : headline(vm, error);
  for (const key of ['name', 'message', 'stack']) {
    const at = keys.indexOf(key);
    if (at >= 0 && text.includes(String(get(vm, error, key)))) keys.splice(at, 1);
  }
  for (const key of ['cause', 'errors']) {
    const there = ownProperty(vm, error, key) !== ABSENT && !keys.includes(key);
    if (there && (key === 'cause' || get(vm, error, key) instanceof JsArray)) keys.push(key);
  }
  const name = String(get(vm, error, 'name') ?? 'Error');
  text = withClass(text, name, constructor, tag);
  const cause = get(vm, error, 'cause');
  if (cause instanceof JsError) text = withoutCause(text, String(stackOf(vm, cause) as string));
  const message = String(get(vm, error, 'message') ?? '');
  const from = message === '' ? -1 : text.indexOf(message);
  if (!text.includes('\n    at', from < 0 ? 0 : from + message.length)) text = `[${text}]`;
  return c.indent === 0 ? text : text.replaceAll('\n', `\n${' '.repeat(c.indent)}`);
}

/** Lines that the cause has, too, are told there. */
function withoutCause(text: string, other: string): string {
  const at = text.indexOf('\n    at');
  const from = other.indexOf('\n    at');
  if (at < 0 || from < 0) return text;
  const lines = text.slice(at + 1).split('\n');
  const found = commonLines(lines, other.slice(from + 1).split('\n'));
  if (!found) return text;
  const skipped = found.length - 2;
  lines.splice(found.at + 1, skipped, `    ... ${skipped} lines matching cause stack trace ...`);
  return `${text.slice(0, at)}\n${lines.join('\n')}`;
}

/** "MyError: text" instead of "Error: text", where the class did not say so itself. */
function withClass(text: string, name: string, constructor: string | null, tag: string): string {
  const isUsual =
    constructor === null ||
    (name.endsWith('Error') &&
      text.startsWith(name) &&
      /^(?:$|:|\n)/.test(text.slice(name.length)));
  if (!isUsual) return text;
  const full = `${constructor ?? '[Error: null prototype]'}${tag !== '' && tag !== constructor ? ` [${tag}]` : ''}`;
  if (full === name) return text;
  const rest = text.slice(name.length);
  return full.includes(name) ? `${full}${rest}` : `${full} [${name}]${rest}`;
}
