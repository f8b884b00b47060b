/** Type conversions between HCL values (zclconf/go-cty `convert`). */
import { compareText, goJson } from '../../../../lib/go-compat/index.ts';
import type { HclValue } from './syntax.ts';

export const isList = (value: HclValue): value is readonly HclValue[] => Array.isArray(value);
export const isMap = (value: HclValue): value is ReadonlyMap<string, HclValue> =>
  value instanceof Map;

export function typeName(value: HclValue): string {
  if (value === null) return 'dynamic';
  if (isList(value)) return 'tuple';
  return isMap(value) ? 'object' : typeof value === 'boolean' ? 'bool' : typeof value;
}

/** Converts to a string; undefined if the value has no string form. */
export function asText(value: HclValue): string | undefined {
  if (typeof value === 'string') return value;
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : undefined;
}

export function asNumber(value: HclValue): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string' || !/^-?\d+(\.\d+)?([eE][+-]?\d+)?$/.test(value)) return undefined;
  return Number(value);
}

export function asBoolean(value: HclValue): boolean | undefined {
  if (typeof value === 'boolean') return value;
  return value === 'true' ? true : value === 'false' ? false : undefined;
}

export function isEqual(one: HclValue, other: HclValue): boolean {
  return typeName(one) === typeName(other) && toJson(one) === toJson(other);
}

/** Encodes as JSON, with object keys sorted. */
export function toJson(value: HclValue): string {
  if (isList(value)) return `[${value.map(toJson).join(',')}]`;
  if (!isMap(value)) return goJson(value);
  const entries = [...value].toSorted(([one], [other]) => compareText(one, other));
  return `{${entries.map(([key, item]) => `${goJson(key)}:${toJson(item)}`).join(',')}}`;
}

export function fromJson(value: unknown): HclValue {
  if (Array.isArray(value)) return (value as unknown[]).map(fromJson);
  if (typeof value !== 'object' || value === null) return value as HclValue;
  return new Map(Object.entries(value).map(([key, item]) => [key, fromJson(item)]));
}
