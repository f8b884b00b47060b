/**
 * Values of a running program. Numbers are numbers; those of 64 bits beyond what a number holds exactly are
 * bigints. Texts have one character a byte. Structs and arrays are lists, which are copied where Go copies; a
 * pointer to one is the list itself. Whatever can be nil and is no slice is null then.
 */
import { checkItems } from '../../lib/base/index.ts';
import type { Func } from './code.ts';
import type { Frame } from './goroutine.ts';
import type { MapType, Type } from './type.ts';

/** A pointer to what is no struct and no array: a place in some list. */
export class Ref {
  readonly list: unknown[];
  readonly at: number;

  constructor(list: unknown[], at: number) {
    this.list = list;
    this.at = at;
  }
}

export class GoSlice {
  readonly list: unknown[];
  readonly from: number;
  readonly length: number;
  readonly room: number;

  constructor(list: unknown[], from: number, length: number, room: number) {
    this.list = list;
    this.from = from;
    this.length = length;
    this.room = room;
  }
}
const NOTHING: unknown[] = Object.freeze([]) as unknown as unknown[];
export const NIL_SLICE: GoSlice = Object.freeze(new GoSlice(NOTHING, 0, 0, 0));

export const sliceOf = (list: unknown[]): GoSlice => new GoSlice(list, 0, list.length, list.length);
export const itemsOf = ({ list, from, length }: GoSlice): unknown[] =>
  from === 0 && length === list.length ? list : list.slice(from, from + length);

export const bytesOf = (slice: GoSlice): string => {
  const { list, from, length } = slice;
  let text = '';
  for (let at = from; at < from + length; at += 4096)
    text += String.fromCharCode.apply(
      null,
      list.slice(at, Math.min(at + 4096, from + length)) as number[],
    );
  return text;
};
export const sliceOfBytes = (text: string): GoSlice => {
  const list: unknown[] = [];
  checkItems(text.length, 1);
  for (let i = 0; i < text.length; i++) list.push(text.charCodeAt(i));
  return sliceOf(list);
};

/** A value in an interface. */
export class Iface {
  readonly type: Type;
  readonly value: unknown;

  constructor(type: Type, value: unknown) {
    this.type = type;
    this.value = value;
  }
}

export class Closure {
  readonly fn: Func;
  /** Variables of functions around it. */
  readonly free: readonly unknown[];
  /** Of a method value, in a list. */
  readonly self: readonly [unknown] | undefined;
  /** It is the body of a `range f`, which runs on the registers of that frame. */
  readonly body: { readonly home: Frame; readonly pc: number; readonly into: number } | undefined;

  constructor(
    fn: Func,
    free: readonly unknown[],
    self?: readonly [unknown],
    body?: { readonly home: Frame; readonly pc: number; readonly into: number },
  ) {
    this.fn = fn;
    this.free = free;
    this.self = self;
    this.body = body;
  }
}

export type Entry = [key: unknown, value: unknown];
export class GoMap {
  readonly type: MapType;
  readonly entries = new Map<unknown, Entry>();
  constructor(type: MapType) {
    this.type = type;
  }
}

/** What goes through a panic. */
export class GoPanic extends Error {
  readonly value: Iface | null;
  readonly isRuntime: boolean;
  readonly isExit: boolean;

  constructor(value: Iface | null, isRuntime = false, isExit = false) {
    super('panic');
    this.value = value;
    this.isRuntime = isRuntime;
    this.isExit = isExit;
  }
}
/** A mistake that the runtime notices: `index out of range [5] with length 3`. */
export class RuntimeError extends Error {
  constructor(text: string, prefix = 'runtime error: ') {
    super(prefix + text);
  }
}
/** `fatal error: ...`, past all that the program could recover from. */
export class FatalError extends Error {
  readonly text: string;
  readonly code: number;

  constructor(text: string, code = 2) {
    super(text);
    this.text = text;
    this.code = code;
  }
}
export const nilDereference = (): RuntimeError =>
  new RuntimeError('invalid memory address or nil pointer dereference');
