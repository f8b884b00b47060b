/** Values as `print_r`, `var_dump`, `var_export` and JSON write them. */
import { formatJson } from './json.ts';
import {
  Float,
  floatText,
  INT_MIN,
  isInt,
  PhpArray,
  PhpObject,
  textOf,
  type Key,
  type Value,
} from '../values.ts';
import { define, type Php } from './define.ts';

const propsOf = (x: PhpObject): [string, string, Value][] =>
  [...x.props.keys()].map((name) => {
    const prop = x.class_.props.get(name);
    const visibility = prop?.visibility ?? 'public';
    return [name, visibility === 'private' ? `${prop!.of.name}:private` : visibility, x.get(name)!];
  });

export function printed(x: Value, indent = ''): string {
  if (x instanceof PhpArray || x instanceof PhpObject) {
    const inner = `${indent}        `;
    const items: [string, Value][] =
      x instanceof PhpArray
        ? [...x.entries.keys()].map((key) => [String(key), x.get(key)!])
        : propsOf(x).map(([name, visibility, value]) => [
            visibility === 'public' ? name : `${name}:${visibility}`,
            value,
          ]);
    const lines = items.map(
      ([key, value]) => `${indent}    [${key}] => ${printed(value, inner)}\n`,
    );
    const head = x instanceof PhpArray ? 'Array' : `${x.class_.name} Object`;
    return `${head}\n${indent}(\n${lines.join('')}${indent})\n`;
  }
  return textOf(x);
}

export function dumped(x: Value, indent = ''): string {
  if (x === null) return `${indent}NULL\n`;
  if (typeof x === 'boolean') return `${indent}bool(${x})\n`;
  if (isInt(x)) return `${indent}int(${x})\n`;
  if (x instanceof Float) return `${indent}float(${floatText(x.n, -1)})\n`;
  if (typeof x === 'string') return `${indent}string(${x.length}) "${x}"\n`;
  if (x instanceof PhpArray) {
    const items = [...x.entries.keys()].map(
      (key) =>
        `${indent}  [${isInt(key) ? key : `"${key}"`}]=>\n${dumped(x.get(key)!, `${indent}  `)}`,
    );
    return `${indent}array(${x.size}) {\n${items.join('')}${indent}}\n`;
  }
  if (x.class_.decl.kind === 'enum')
    return `${indent}enum(${x.class_.name}::${textOf(x.get('name') ?? '')})\n`;
  const props = propsOf(x).map(([name, visibility, value]) => {
    const own =
      visibility === 'public'
        ? ''
        : visibility === 'protected'
          ? ':protected'
          : `:"${visibility.replace(':private', '')}":private`;
    return `${indent}  ["${name}"${own}]=>\n${dumped(value, `${indent}  `)}`;
  });
  return `${indent}object(${x.class_.name})#${x.id} (${props.length}) {\n${props.join('')}${indent}}\n`;
}

export function exported(x: Value, indent = ''): string {
  if (x === null) return 'NULL';
  if (typeof x === 'boolean') return String(x);
  // As a literal, the smallest integer would overflow before its sign applies.
  if (x === INT_MIN) return `${INT_MIN + 1n}-1`;
  if (x instanceof Float)
    return /[.EN]/.test(floatText(x.n, -1)) ? floatText(x.n, -1) : `${floatText(x.n, -1)}.0`;
  if (typeof x === 'string') return `'${x.replace(/[\\']/g, '\\$&')}'`;
  if (x instanceof PhpArray) {
    const key = (each: Key) => (isInt(each) ? each : exported(each));
    const items = [...x.entries.keys()].map((each) => {
      const value = x.get(each)!;
      const isNested = value instanceof PhpArray || value instanceof PhpObject;
      return `${indent}  ${key(each)} => ${isNested ? `\n${indent}  ` : ''}${exported(value, `${indent}  `)},\n`;
    });
    return `array (\n${items.join('')}${indent})`;
  }
  if (x instanceof PhpObject) {
    if (x.class_.decl.kind === 'enum') return `\\${x.class_.name}::${textOf(x.get('name') ?? '')}`;
    const props = propsOf(x).map(
      ([name, , value]) =>
        `${indent}   '${name}' => ${value instanceof PhpArray || value instanceof PhpObject ? `\n${indent}  ` : ''}${exported(value, `${indent}  `)},\n`,
    );
    return x.class_.name === 'stdClass'
      ? `(object) array(\n${props.join('')}${indent})`
      : `\\${x.class_.name}::__set_state(array(\n${props.join('')}${indent}))`;
  }
  return textOf(x);
}

const shows = (php: Php, text: string, isAnswer: Value | undefined): Value => {
  if (isAnswer === true) return text;
  php.echo(text);
  return true;
};

export const SHOWN = define({
  'print_r/1': (php, [x, answers]) => shows(php, printed(x!), answers),
  'var_dump/1': (php, args) => {
    for (const each of args) php.echo(dumped(each));
    return null;
  },
  'var_export/1': (php, [x, answers]) => {
    const found = shows(php, exported(x!), answers);
    return answers === true ? found : null;
  },
  ...formatJson,
});
