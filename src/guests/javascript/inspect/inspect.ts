/** `util.inspect`: any value as text, as Node 20 shows it. */
import type { Sys } from '../../../linux/kernel/index.ts';
import { tooDeep } from '../fault.ts';
import { ABSENT } from '../absent.ts';
import { bytesItem } from '../byte-items.ts';
import { className } from '../conversions.ts';
import { isHidden } from '../keys.ts';
import {
  findProperty,
  functionName,
  get,
  isEnumerable,
  ownKeys,
  ownProperty,
} from '../properties.ts';
import {
  EMPTY,
  JsArguments,
  JsArray,
  JsBox,
  JsBuffer,
  JsBytes,
  JsDate,
  JsError,
  JsFunction,
  JsIterator,
  JsMap,
  JsObject,
  JsPromise,
  JsProxy,
  JsRegExp,
  Slot,
  isCallable,
  type Key,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';
import { errorText } from './errors.ts';
import { colored, layOut, quote, type Context, type InspectOptions } from './style.ts';

/** Symbol.for('nodejs.util.inspect.custom') */
export const CUSTOM = Symbol.for('nodejs.util.inspect.custom');

export function newContext(options: InspectOptions): Context {
  return { options, above: [], circular: new Map(), indent: 0, deepest: 0 };
}

export function primitiveText(c: Context, v: Value): string {
  switch (typeof v) {
    case 'string':
      return stringText(c, v);
    case 'number':
      return colored(c, Object.is(v, -0) ? '-0' : String(v), 'number');
    case 'bigint':
      return colored(c, `${v}n`, 'bigint');
    case 'boolean':
      return colored(c, String(v), 'boolean');
    case 'symbol':
      return colored(c, v.toString(), 'symbol');
    default:
      return v === null ? colored(c, 'null', 'null') : colored(c, 'undefined', 'undefined');
  }
}

const more = (count: number, what: string) => `... ${count} more ${what}${count > 1 ? 's' : ''}`;

function stringText(c: Context, v: string): string {
  const { maxStringLength, breakLength } = c.options;
  const text = v.slice(0, maxStringLength);
  const rest = v.length > maxStringLength ? more(v.length - maxStringLength, 'character') : '';
  if (text.length <= 16 || text.length <= breakLength - c.indent - 4)
    return colored(c, quote(text), 'string') + rest;
  const lines = text.split(/(?<=\n)/).map((line) => colored(c, quote(line), 'string'));
  return lines.join(` +\n${' '.repeat(c.indent + 2)}`) + rest;
}

/** Name of the constructor; null for an object without any prototype. */
function constructorName(vm: Vm, v: JsObject): string | null {
  for (let o: JsObject | null = v; o; o = o.proto) {
    const found = ownProperty(vm, o, 'constructor');
    const made = found instanceof Slot ? found.value : found;
    if (!isCallable(made as Value)) continue;
    const name = functionName(made as JsObject);
    if (name !== '') return name;
  }
  return v.proto === null ? null : className(vm, v);
}

interface About {
  readonly name: string | null;
  readonly tag: string;
}

/** "Foo(2) [tag] " */
function prefix({ name, tag }: About, fallback: string, size = ''): string {
  if (name === null)
    return `[${fallback}${size}: null prototype] ${tag !== '' && fallback !== tag ? `[${tag}] ` : ''}`;
  return `${name}${size} ${tag !== '' && name !== tag ? `[${tag}] ` : ''}`;
}

function tagOf(vm: Vm, v: JsObject): string {
  const found = findProperty(vm, v, Symbol.toStringTag);
  const tag = found instanceof Slot ? found.value : found;
  const own = ownProperty(vm, v, Symbol.toStringTag) !== ABSENT;
  return typeof tag === 'string' && !(own && isEnumerable(vm, v, Symbol.toStringTag)) ? tag : '';
}

export function* inspect(vm: Vm, c: Context, v: Value, depth = 0): Sys<string> {
  if (!(v instanceof JsObject)) return primitiveText(c, v);
  const shown = v instanceof JsProxy ? v.target : v;
  if (c.options.customInspect) {
    const custom = get(vm, shown, CUSTOM);
    if (isCallable(custom)) {
      const made = yield* callCustom(vm, c, shown, custom, depth);
      if (made !== undefined) return made;
    }
  }
  if (c.above.includes(shown)) {
    const number = c.circular.get(shown) ?? c.circular.size + 1;
    c.circular.set(shown, number);
    return colored(c, `[Circular *${number}]`, 'special');
  }
  return yield* objectText(vm, c, shown, depth);
}

function* callCustom(vm: Vm, c: Context, v: JsObject, custom: JsObject, depth: number) {
  const options = new JsObject(vm.realm.protos['Object']!);
  for (const [name, value] of Object.entries(c.options)) options.props.set(name, value as Value);
  const left = c.options.depth - depth;
  options.props.set('depth', left);
  const made = yield* vm.call(custom, v, [left, options, vm.held.get('inspect') as Value]);
  if (made === v) return undefined;
  if (typeof made !== 'string') return yield* inspect(vm, c, made, depth);
  return made.replaceAll('\n', `\n${' '.repeat(c.indent)}`);
}

/** What stands before the braces or instead of them, and what is between. */
interface Look {
  base?: string;
  open: string;
  close: string;
  isArray?: boolean;
  /** Texts of what is no property. */
  items?: (depth: number) => Sys<string[]>;
  /** All that there is to say if it has no properties. */
  whole?: string;
  size?: number;
}

/** Objects within objects, however many are asked for. */
const DEPTH_MAX = 200;

function* objectText(vm: Vm, c: Context, v: JsObject, depth: number): Sys<string> {
  const about = { name: constructorName(vm, v), tag: tagOf(vm, v) };
  const keys = keysOf(vm, c, v);
  const look = yield* lookOf(vm, c, v, about, keys);
  if (keys.length === 0 && look.whole !== undefined) return look.whole;
  if (depth > c.options.depth) {
    const name = prefix(about, v instanceof JsArray ? 'Array' : 'Object').slice(0, -1);
    return colored(c, about.name === null ? name : `[${name}]`, 'special');
  }
  c.above.push(v);
  if (depth > DEPTH_MAX) throw tooDeep();
  c.deepest = depth + 1;
  const parts = look.items ? yield* look.items(depth + 1) : [];
  const own: string[] = [];
  for (const key of keys) own.push(yield* propertyText(vm, c, v, key, depth + 1));
  if (c.options.sorted) own.sort();
  parts.push(...own);
  c.above.pop();
  const number = c.circular.get(v);
  const mark = number === undefined ? '' : colored(c, `<ref *${number}>`, 'special');
  const base = [mark, look.base ?? ''].filter((text) => text !== '').join(' ');
  const list = v instanceof JsArray ? v.items : v instanceof JsBytes ? [0] : [];
  return layOut(c, parts, {
    base,
    open: look.open,
    close: look.close,
    isArray: look.isArray === true,
    hasMore: (look.size ?? 0) > c.options.maxArrayLength,
    allNumbers:
      list.every((item) => typeof item === 'number' || typeof item === 'bigint') &&
      own.length === 0,
    depth: depth + 1,
  });
}

function keysOf(vm: Vm, c: Context, v: JsObject): Key[] {
  const isList =
    (v instanceof JsArray && !(v instanceof JsArguments)) ||
    v instanceof JsBytes ||
    (v instanceof JsBox && typeof v.value === 'string');
  return ownKeys(vm, v).filter((key) => {
    if (isHidden(key) || (isList && typeof key === 'string' && /^\d+$/.test(key))) return false;
    return c.options.showHidden || isEnumerable(vm, v, key);
  });
}

function* lookOf(vm: Vm, c: Context, v: JsObject, about: About, keys: Key[]): Sys<Look> {
  const braces = (open: string): Look => ({ open: `${open}{`, close: '}' });
  if (v instanceof JsArguments) return { ...braces('[Arguments] '), whole: '[Arguments] {}' };
  if (v instanceof JsArray) {
    const plain = about.name === 'Array' && about.tag === '';
    return listLook(vm, c, v, plain ? '' : prefix(about, 'Array', `(${v.items.length})`));
  }
  if (v instanceof JsBytes) return bytesLook(c, v, prefix(about, v.kind, `(${v.length})`));
  if (v instanceof JsMap) return mapLook(vm, c, v, about);
  if (isCallable(v)) {
    const base = functionText(v, about);
    return { ...braces(''), base, whole: colored(c, base, 'special') };
  }
  if (v instanceof JsError) {
    const base = yield* errorText(vm, c, v, about, keys);
    return { ...braces(''), base, whole: base };
  }
  const simple = simpleText(vm, v, about);
  if (simple !== undefined) {
    const [base, style] = simple;
    return { ...braces(''), base, whole: colored(c, base, style) };
  }
  if (v instanceof JsPromise) {
    return { ...braces(prefix(about, 'Promise')), items: (depth) => promiseItems(vm, c, v, depth) };
  }
  if (v instanceof JsBuffer) {
    return { ...braces(prefix(about, 'ArrayBuffer')), items: () => contents(c, v) };
  }
  if (v instanceof JsIterator)
    return {
      ...braces(`Object [${about.tag || 'Array Iterator'}] `),
      whole: 'Object [Array Iterator] {}',
    };
  const open = about.name === 'Object' && about.tag === '' ? '' : prefix(about, 'Object');
  return { ...braces(open), whole: `${open}{}` };
}

function simpleText(vm: Vm, v: JsObject, about: About) {
  if (v instanceof JsRegExp) {
    const own = prefix(about, 'RegExp');
    return [`${own === 'RegExp ' ? '' : own}/${v.source}/${v.flags}`, 'regexp'] as const;
  }
  if (v instanceof JsDate) {
    const own = prefix(about, 'Date');
    const text = Number.isNaN(v.time) ? 'Invalid Date' : new Date(v.time).toISOString();
    return [`${own === 'Date ' ? '' : own}${text}`, 'date'] as const;
  }
  if (!(v instanceof JsBox)) return undefined;
  const type = className(vm, v);
  const value = typeof v.value === 'string' ? quote(v.value) : String(v.value);
  return [`[${type}: ${value}${typeof v.value === 'bigint' ? 'n' : ''}]`, 'string'] as const;
}

function functionText(v: JsObject, { name, tag }: About): string {
  const own = functionName(v);
  if (v instanceof JsFunction && /constructor|derived/.test(v.code.kind)) {
    const above = v.proto ? functionName(v.proto) : '';
    const more_ = `${name !== 'Function' && name !== null ? ` [${name}]` : ''}${tag !== '' && name !== tag ? ` [${tag}]` : ''}`;
    return `[class ${own === '' ? '(anonymous)' : own}${more_}${above === '' ? '' : ` extends ${above}`}]`;
  }
  const code = v instanceof JsFunction ? v.code : undefined;
  const type = `${code?.isAsync === true ? 'Async' : ''}${code?.generates === true ? 'Generator' : ''}Function`;
  const ending = name !== type && name !== null ? ` ${name}` : '';
  const tagged = tag !== '' && name !== tag ? ` [${tag}]` : '';
  return `[${type}${name === null ? ' (null prototype)' : ''}${own === '' ? ' (anonymous)' : `: ${own}`}]${ending}${tagged}`;
}

function listLook(vm: Vm, c: Context, v: JsArray, open: string): Look {
  return {
    open: `${open}[`,
    close: ']',
    isArray: true,
    size: v.items.length,
    ...(v.items.length === 0 ? { whole: `${open}[]` } : {}),
    *items(depth) {
      const { maxArrayLength } = c.options;
      const parts: string[] = [];
      let gap = 0;
      const closeGap = () => {
        if (gap > 0)
          parts.push(colored(c, `<${gap} empty item${gap > 1 ? 's' : ''}>`, 'undefined'));
        gap = 0;
      };
      let at = 0;
      c.indent += 2;
      for (; at < v.items.length && parts.length < maxArrayLength; at++) {
        const item = v.items[at];
        if (item === EMPTY) {
          gap++;
          continue;
        }
        closeGap();
        if (parts.length < maxArrayLength) parts.push(yield* inspect(vm, c, item, depth));
      }
      closeGap();
      c.indent -= 2;
      if (at < v.items.length) parts.push(more(v.items.length - at, 'item'));
      return parts;
    },
  };
}

function bytesLook(c: Context, v: JsBytes, open: string): Look {
  return {
    open: `${open}[`,
    close: ']',
    isArray: true,
    size: v.length,
    ...(v.length === 0 ? { whole: `${open}[]` } : {}),
    *items() {
      const count = Math.min(v.length, c.options.maxArrayLength);
      const parts = Array.from({ length: count }, (_, i) => primitiveText(c, bytesItem(v, i)));
      if (v.length > count) parts.push(more(v.length - count, 'item'));
      return parts;
    },
  };
}

function mapLook(vm: Vm, c: Context, v: JsMap, about: About): Look {
  if (v.kind.startsWith('Weak'))
    return {
      open: `${prefix(about, v.kind)}{`,
      close: '}',
      *items() {
        return [colored(c, '<items unknown>', 'special')];
      },
    };
  const open = prefix(about, v.kind, `(${v.entries.size})`);
  return {
    open: `${open}{`,
    close: '}',
    ...(v.entries.size === 0 ? { whole: `${open}{}` } : {}),
    *items(depth) {
      const parts: string[] = [];
      c.indent += 2;
      for (const { key, value } of v.entries.values()) {
        if (parts.length >= c.options.maxArrayLength) break;
        const first = yield* inspect(vm, c, key, depth);
        parts.push(v.kind === 'Set' ? first : `${first} => ${yield* inspect(vm, c, value, depth)}`);
      }
      c.indent -= 2;
      const left = v.entries.size - parts.length;
      if (left > 0) parts.push(more(left, 'item'));
      return parts;
    },
  };
}

function* promiseItems(vm: Vm, c: Context, v: JsPromise, depth: number): Sys<string[]> {
  if (v.state === 'pending') return [colored(c, '<pending>', 'special')];
  c.indent += 2;
  const text = yield* inspect(vm, c, v.value, depth);
  c.indent -= 2;
  return [v.state === 'rejected' ? `${colored(c, '<rejected>', 'special')} ${text}` : text];
}

function* contents(c: Context, v: JsBuffer): Sys<string[]> {
  const { bytes } = v.memory;
  const hex = [...bytes.subarray(0, c.options.maxArrayLength)].map((byte) =>
    byte.toString(16).padStart(2, '0'),
  );
  const left = bytes.length - hex.length;
  const rest = left > 0 ? ` ... ${left} more byte${left > 1 ? 's' : ''}` : '';
  return [
    `${colored(c, '[Uint8Contents]', 'special')}: <${hex.join(' ')}${rest}>`,
    `byteLength: ${primitiveText(c, bytes.length)}`,
  ];
}

function* propertyText(vm: Vm, c: Context, v: JsObject, key: Key, depth: number): Sys<string> {
  const found = ownProperty(vm, v, key);
  let text: string;
  if (found instanceof Slot && found.isAccessor) {
    const kinds = [found.get ? 'Getter' : '', found.set ? 'Setter' : ''].filter(
      (kind) => kind !== '',
    );
    text = colored(c, `[${kinds.join('/')}]`, 'special');
  } else {
    c.indent += 2;
    text = yield* inspect(vm, c, get(vm, v, key), depth);
    c.indent -= 2;
  }
  if (typeof key === 'symbol') return `[${colored(c, key.toString(), 'symbol')}]: ${text}`;
  if (key === '__proto__') return `['__proto__']: ${text}`;
  if (found instanceof Slot && !found.enumerable) return `[${key}]: ${text}`;
  const name = /^[a-zA-Z_][a-zA-Z_0-9]*$/.test(key) ? key : colored(c, quote(key), 'string');
  return `${name}: ${text}`;
}
