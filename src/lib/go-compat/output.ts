/**
 * Values for the Go-compatible JSON and YAML encoders. A `Map` represents a struct, with its fields in order.
 */
import { compareText } from './strings.ts';
import { escapeHtml, goJsonString } from './json-text.ts';
import { GoDate, GoFloat } from './yaml/resolve.ts';

export type GoOutput =
  | null
  | boolean
  | number
  | bigint
  | string
  | GoFloat
  | GoDate
  | readonly GoOutput[]
  | ReadonlyMap<string, GoOutput>;

/** A Go map as encoded in JSON, with its keys in byte order. */
export function sortedByBytes(entries: Iterable<readonly [string, GoOutput]>) {
  return new Map([...entries].toSorted(([one], [other]) => compareText(one, other)));
}

/** Encodes a value as JSON, like Go's `json.Marshal`, or `json.MarshalIndent` if `indent` is set. */
export function marshalJson(value: GoOutput, indent = ''): string {
  return write(value, indent === '' ? '' : '\n', indent);
}

/**
 * Encodes one value. `lead` starts each of its lines: a newline plus the indentation, or '' for compact
 * output.
 */
function write(value: GoOutput, lead: string, indent: string): string {
  if (typeof value === 'string') return escapeHtml(goJsonString(value));
  if (value instanceof GoFloat) return String(value.value);
  if (value instanceof GoDate) return `"${value.text}"`;
  if (value === null || typeof value !== 'object') return String(value);
  const isMap = value instanceof Map;
  const inner = lead + indent;
  const colon = lead === '' ? ':' : ': ';
  const parts = isMap
    ? [...(value as ReadonlyMap<string, GoOutput>)].map(
        ([key, item]) => `${escapeHtml(goJsonString(key))}${colon}${write(item, inner, indent)}`,
      )
    : (value as readonly GoOutput[]).map((item) => write(item, inner, indent));
  const [open, close] = isMap ? '{}' : '[]';
  if (parts.length === 0) return `${open}${close}`;
  return `${open}${inner}${parts.join(`,${inner}`)}${lead}${close}`;
}
