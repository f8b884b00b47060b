/** Of `encoding/json`: what its Go calls. */
import { decodeFirstJson, decodeWholeJson, isJsonFailure } from '../../../lib/go-compat/index.ts';
import type { Native } from '../native.ts';
import { Decoder, readNodes } from './json-decode.ts';
import { Encoder, indented, JsonFlaw } from './json-encode.ts';
import { typeText } from '../type-text.ts';
import { isAggregate, Pointer, under } from '../type.ts';
import { itemsOf, NIL_SLICE, sliceOf, type GoSlice, type Iface, type Ref } from '../values.ts';
import type { Vm } from '../vm.ts';

function marshal(
  vm: Vm,
  face: Iface | null,
  answers: GoSlice,
  escapes: boolean,
): readonly unknown[] {
  const known = answers === NIL_SLICE ? undefined : (itemsOf(answers) as string[]);
  const encoder = new Encoder(vm, known, escapes);
  try {
    const text = face === null ? 'null' : encoder.value(face.type, face.value);
    vm.pace.charge(50 + text.length);
    return [text, encoder.asks.length > 0 ? sliceOf(encoder.asks) : NIL_SLICE, ''];
  } catch (error) {
    if (!(error instanceof JsonFlaw)) throw error;
    return ['', NIL_SLICE, error.message];
  }
}

/**
 * What is wrong with a whole text. Go reads a blank behind its end, which a word that is cut off does not take.
 */
function flawOf(text: string): string {
  const found = decodeWholeJson(text);
  if (!isJsonFailure(found)) return '';
  const [, word] = /(?:^|[\s,:[])(t|tr|tru|f|fa|fal|fals|n|nu|nul)$/.exec(text) ?? [];
  if (found.failure !== 'short' || word === undefined) return found.message;
  const whole = ['true', 'false', 'null'].find((each) => each.startsWith(word))!;
  return `invalid character ' ' in literal ${whole} (expecting '${whole[word.length]}')`;
}

function unmarshal(vm: Vm, text: string, face: Iface | null, strict: boolean, numbers: boolean) {
  const fail = (kind: string, why: string) => [NIL_SLICE, NIL_SLICE, kind, why];
  const flaw = flawOf(text);
  if (flaw !== '') return fail('syntax', flaw);
  const t = face && under(face.type);
  if (!(t instanceof Pointer) || face!.value === null)
    return fail(
      'invalid',
      `json: Unmarshal(${face === null ? 'nil' : t instanceof Pointer ? `nil ${typeText(face.type)}` : `non-pointer ${typeText(face.type)}`})`,
    );
  const decoder = new Decoder(vm, text, strict, numbers);
  const node = readNodes(vm, text);
  if (isAggregate(t.of)) decoder.into(t.of, [face!.value], 0, node);
  else decoder.into(t.of, (face!.value as Ref).list, (face!.value as Ref).at, node);
  vm.pace.charge(50 + text.length);
  return [
    sliceOf(decoder.calls.map(({ target }) => target)),
    sliceOf(decoder.calls.map(({ raw }) => raw)),
    decoder.mismatch === '' ? '' : 'type',
    decoder.mismatch,
  ];
}

export const JSONS: Readonly<Record<string, Native>> = {
  'encoding/json.marshal': { plain: marshal },
  'encoding/json.unmarshal': { plain: unmarshal },
  'encoding/json.indent': {
    plain: (_vm: Vm, text: string, prefix: string, indent: string) =>
      indented(text, prefix, indent),
  },
  'encoding/json.compact': { plain: (_vm: Vm, text: string) => compact(text) },
  /** Where the first value ends; -1 where more has to be read. */
  'encoding/json.first': {
    plain: (_vm: Vm, text: string, isAll: boolean) => {
      const found = decodeFirstJson(text);
      if (isJsonFailure(found))
        return found.failure === 'syntax' ? [0, found.message] : [-1, found.failure];
      // A number may go on.
      const isOpen = !isAll && found.end === text.length && /[\d.eE+-]$/.test(text);
      return isOpen ? [-1, ''] : [found.end, ''];
    },
  },
  'encoding/json.check': {
    plain: (_vm: Vm, text: string) => flawOf(text),
  },
};

const compact = (text: string): string =>
  text.replace(/"(?:[^"\\]|\\[^])*"|\s+/g, (part) => (part.startsWith('"') ? part : ''));
