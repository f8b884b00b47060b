/** Code that no text was compiled to. */
import { OP_NUMBERS, makeSource, type Code, type OpName } from './code.ts';

function made(file: string, ops: readonly OpName[]): Code {
  return Object.freeze({
    name: '',
    shown: '',
    source: makeSource(file, '', true),
    kind: 'function',
    isAsync: false,
    generates: false,
    strict: true,
    length: 0,
    template: Object.freeze({ values: Object.freeze([]), names: Object.freeze([]) }),
    params: 0,
    isSimple: false,
    ops: Uint8Array.from(ops, (name) => OP_NUMBERS.get(name)!),
    args: [],
    places: Object.freeze([]),
    start: 0,
    end: 0,
  });
}

/** Of the frame below all others, where results of calls from the event loop go. */
export const ROOT_CODE = made('', []);
/** Of a frame that sorts: see sorting.ts. */
export const SORT_CODE = made('native', ['SORT', 'RETURN']);
