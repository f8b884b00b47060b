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
  constructor(
    readonly list: unknown[],
    readonly at: number,
  ) {}
}

export class GoSlice {
  constructor(
    readonly list: unknown[],
    readonly from: number,
    readonly length: number,
    readonly room: number,
  ) {}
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
  constructor(
    readonly type: Type,
    readonly value: unknown,
  ) {}
}

export class Closure {
  constructor(
    readonly fn: Func,
    /** Variables of functions around it. */
    readonly free: readonly unknown[],
    /** Of a method value, in a list. */
    readonly self?: readonly [unknown],
    /** It is the body of a `range f`, which runs on the registers of that frame. */
    readonly body?: { readonly home: Frame; readonly pc: number; readonly into: number },
  ) {}
}

export type Entry = [key: unknown, value: unknown];
export class GoMap {
  readonly entries = new Map<unknown, Entry>();
  constructor(readonly type: MapType) {}
}

/** What goes through a panic. */
export class GoPanic extends Error {
  constructor(
    readonly value: Iface | null,
    readonly isRuntime = false,
    readonly isExit = false,
  ) {
    super('panic');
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
  constructor(
    readonly text: string,
    readonly code = 2,
  ) {
    super(text);
  }
}
export const nilDereference = (): RuntimeError =>
  new RuntimeError('invalid memory address or nil pointer dereference');
