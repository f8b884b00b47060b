/**
 * Errors and their stack traces as V8 writes them (`src/objects/call-site-info.cc`). Frames of Node's own
 * library are left out unless node-lines.ts knows what the real ones are called.
 */
import { placeOf, type Source } from './code.ts';
import { className } from './conversions.ts';
import { Fault, tooDeep } from './fault.ts';
import type { Frame } from './frame.ts';
import { placeIn } from './node-lines.ts';
import { defineHidden, findProperty, functionName, get } from './properties.ts';
import { functionOf, native } from './realm.ts';
import { JsError, JsFunction, JsObject, Slot, type Value } from './values.ts';
import type { Vm } from './vm.ts';

/** Error.stackTraceLimit */
const LINES_MAX = 10;

const isIdentifier = (text: string) => /^[\p{L}$_][\p{L}\p{N}$_]*$/u.test(text);

/** The property of the receiver, or of what it inherits from, that holds the function. */
function methodName(vm: Vm, self: JsObject, fn: JsFunction, name: string): string {
  if (name !== '') {
    const found = findProperty(vm, self, name);
    if (found === fn || (found instanceof Slot && found.value === fn)) return name;
  }
  for (let o: JsObject | null = self; o; o = o.proto)
    for (const [key, value] of o.props)
      if (
        typeof key === 'string' &&
        (value === fn || (value instanceof Slot && value.value === fn))
      )
        return key;
  return '';
}

function callName(vm: Vm, frame: Frame): string {
  const { fn, code } = frame;
  const self = frame.constructs ? undefined : frame.receiver;
  const name = (fn ? functionName(fn) : code.name) || code.shown;
  if (frame.constructs) return `new ${name || '<anonymous>'}`;
  if (!(self instanceof JsObject) || self === vm.realm.global || !fn) return name;
  const isClass = self instanceof JsFunction && /constructor|derived/.test(self.code.kind);
  const type = isClass ? functionName(self) : className(vm, self);
  const method = methodName(vm, self, fn, name);
  if (name === '') return `${type}.${method || '<anonymous>'}`;
  const as = method !== '' && !name.endsWith(method) ? ` [as ${method}]` : '';
  return `${isIdentifier(name) ? `${type}.` : ''}${name}${as}`;
}

function siteText(vm: Vm, frame: Frame, at = frame.place): string {
  const { source } = frame.code;
  const { line, column } = placeOf(source, at);
  const place = `${source.file}:${line}:${column}`;
  const name = callName(vm, frame);
  return name === '' ? place : `${name} (${place})`;
}

/** A function of Node's library: shown where the real one is, in its place there. */
function libraryLine(vm: Vm, frame: Frame): string | undefined {
  const { source, name } = frame.code;
  if (source.file === 'native') {
    const called = callName(vm, frame);
    return called.includes('.') ? `${called} (<anonymous>)` : undefined;
  }
  const isShown =
    /^(?:\w+Sync|emit|onceWrapper|readFileAfter\w+)$/.test(name) &&
    /^node:(?:fs|events)$/.test(source.file);
  const place = isShown ? placeIn(vm.lines, name) : undefined;
  return place === undefined ? undefined : `${callName(vm, frame)} (${place})`;
}

/** The function that waits for a promise, if it is one with `await`. */
function awaiting(frame: Frame): Frame | undefined {
  return frame.promise?.reactions[0]?.frame;
}

/** The frame that a trace begins with: the top one, or the one below the call of `until`. */
function firstFrame(vm: Vm, until: Value): number {
  const found = until === undefined ? -1 : vm.frames.findLastIndex(({ fn }) => fn === until);
  return found > 0 ? found - 1 : vm.frames.length - 1;
}

/** What `Error.prepareStackTrace` is given: the program's own frames. */
export function callSites(vm: Vm, until?: Value): Value[] {
  const frames = vm.frames.slice(1, firstFrame(vm, until) + 1).reverse();
  const own = frames.filter(({ code }) => !code.source.isLibrary).slice(0, LINES_MAX);
  return own.map((frame) => {
    const { code, fn, receiver, constructs } = frame;
    const { line, column } = placeOf(code.source, frame.place);
    const isOwn = receiver !== vm.realm.global && !constructs;
    const self = isOwn && receiver instanceof JsObject ? receiver : undefined;
    const name = (fn ? functionName(fn) : code.name) || null;
    const site = new JsObject(vm.realm.protos['CallSite']!);
    const known: Readonly<Record<string, Value>> = {
      text: siteText(vm, frame),
      FileName: code.source.file,
      LineNumber: line,
      ColumnNumber: column,
      FunctionName: name,
      MethodName: (fn && self && methodName(vm, self, fn, name ?? '')) || null,
      TypeName: self ? className(vm, self) : null,
      This: code.strict ? undefined : receiver,
      Function: code.strict ? undefined : fn,
    };
    for (const [key, value] of Object.entries(known)) site.props.set(`\0${key}`, value);
    return site;
  });
}

/** Lines of a trace from the top frame down, beginning below the call of `until`. */
function traceLines(vm: Vm, until?: Value): string[] {
  const lines: string[] = [];
  let at = firstFrame(vm, until);
  for (; at > 0 && lines.length < LINES_MAX; at--) {
    const frame = vm.frames[at]!;
    const line = frame.code.source.isLibrary ? libraryLine(vm, frame) : siteText(vm, frame);
    if (line !== undefined) lines.push(line);
    lines.push(...frame.below);
    if (!frame.resumed) continue;
    for (let next = awaiting(frame); next; next = awaiting(next))
      if (!next.code.source.isLibrary) lines.push(`async ${siteText(vm, next)}`);
  }
  return lines.slice(0, LINES_MAX);
}

/** "TypeError: what went wrong", or what is left of it. */
export function headline(vm: Vm, error: JsObject): string {
  const text = (v: Value) => (typeof v === 'symbol' ? v.toString() : String(v as string));
  const name = get(vm, error, 'name');
  const message = get(vm, error, 'message');
  const first = name === undefined ? 'Error' : text(name);
  const rest = message === undefined ? '' : text(message);
  if (first === '' || rest === '') return first + rest;
  return `${first}: ${rest}`;
}

/** More than three lines in a row that two traces have in common. */
export function commonLines(
  own: readonly string[],
  other: readonly string[],
): { readonly at: number; readonly length: number } | undefined {
  for (let at = 0; at < own.length - 3; at++) {
    const from = other.indexOf(own[at]!);
    if (from < 0) continue;
    let length = 1;
    while (at + length < own.length && own[at + length] === other[from + length]) length++;
    if (length > 3) return { at, length };
  }
  return undefined;
}

const joined = (first: string, lines: readonly string[]) =>
  [first, ...lines.map((line) => `    at ${line}`)].join('\n');

/** `error.stack`: its first line says what the error is by the time that somebody asks. */
export function stackOf(vm: Vm, error: JsObject): Value {
  if (error instanceof JsError && error.trace !== undefined) {
    const text = joined(headline(vm, error), error.trace);
    error.trace = undefined;
    defineHidden(error, 'stack', text);
  }
  return get(vm, error, 'stack');
}
const STACK = native('stack', 0, (vm, self) =>
  self instanceof JsObject ? stackOf(vm, self) : undefined,
);
const SET_STACK = native('stack', 1, (_vm, self, [text]) => {
  if (self instanceof JsError) self.trace = undefined;
  if (self instanceof JsObject) defineHidden(self, 'stack', text);
  return undefined;
});

/** Gives an object its `stack`. `above`: lines of Node itself that come first. */
export function captureStack(
  vm: Vm,
  error: JsObject,
  until?: Value,
  above: readonly string[] = [],
): void {
  const lines = [...above, ...traceLines(vm, until)].slice(0, LINES_MAX);
  if (!(error instanceof JsError)) {
    defineHidden(error, 'stack', joined(headline(vm, error), lines));
    return;
  }
  error.trace = lines;
  error.arrow = above.some((line) => line.includes('node:')) ? '' : arrowAt(vm);
  const accessors = [functionOf(vm, STACK), functionOf(vm, SET_STACK)] as const;
  error.props.set('stack', new Slot(undefined, ...accessors, true, true, false, true));
}

/** File, line and a mark under the place: what is printed above an error that nobody catches. */
export function arrowAt(vm: Vm): string {
  const frame = vm.frames.findLast(({ code }) => !code.source.isLibrary);
  return frame ? arrowIn(frame.code.source, frame.place) : '';
}

/** V8 finds that the stack is full in the function that is called, where its parameters begin. */
export function tooDeepAt(vm: Vm, frame: Frame): Fault {
  const fault = tooDeep();
  const { source, start, kind } = frame.code;
  if (source.isLibrary) return fault;
  const place = kind === 'arrow' ? start : Math.max(start, source.text.indexOf('(', start));
  fault.above = [siteText(vm, frame, place)];
  fault.arrow = arrowIn(source, place);
  return fault;
}

function arrowIn(source: Source, place: number): string {
  if (source.file === '') return '';
  const { line, column } = placeOf(source, place);
  const end = source.lines[line] ?? source.text.length + 1;
  const text = source.text.slice(source.lines[line - 1], end - 1);
  return `${source.file}:${line}\n${text}\n${text.slice(0, column - 1).replace(/[^\t]/g, ' ')}^\n`;
}

export function newError(vm: Vm, type: string, message: string): JsError {
  const error = new JsError(vm.realm.protos[type]!);
  defineHidden(error, 'message', message);
  return error;
}

/** The object for an error that our own code threw. */
export function makeError(vm: Vm, fault: Fault): JsError {
  const error = newError(vm, fault.type, fault.message);
  const { code } = fault;
  captureStack(vm, error, undefined, fault.above);
  if (fault.arrow !== '') error.arrow = fault.arrow;
  if (code !== undefined && fault.isCoded) {
    // Node shows the code with the name, though the name is without it.
    defineHidden(error, 'name', `${fault.type} [${code}]`);
    stackOf(vm, error);
    error.props.delete('name');
  }
  for (const [key, value] of Object.entries(fault.more)) error.props.set(key, value);
  if (code !== undefined) error.props.set('code', code);
  vm.thrownAt = error.arrow;
  return error;
}
