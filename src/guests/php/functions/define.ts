/**
 * How functions of PHP are listed: `name`, `name&0` where it writes to its first argument,
 * `name/2` for two at least.
 */
import { argumentsRead } from '../ignored-options.ts';
import { Interpreter } from '../interpreter.ts';
import type { Native, NativeFunction } from '../native.ts';

export type Table = Readonly<Record<string, Native>>;
export type Php = Interpreter;

export function define(table: Table, { mayWait = false } = {}): [string, NativeFunction][] {
  return Object.entries(table).flatMap(([names, run]) =>
    names.split(' ').map((word): [string, NativeFunction] => {
      const [, name = '', places = '', least = ''] =
        /^(\w[\w\\]*)((?:&\d*)*)(?:\/(\d))?$/.exec(word) ?? [];
      const refs = places
        .split('&')
        .slice(1)
        .map((place) => (place === '' ? -1 : Number(place)));
      return [name, { run, refs, least: Number(least), most: argumentsRead(run), mayWait }];
    }),
  );
}
