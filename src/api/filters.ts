/**
 * The `filters` parameter (moby `api/types/filters/parse.go`): a JSON object that maps each filter name to
 * its values, given as a map from value to true or, in the legacy form, as a list.
 */
import { LinearRegExp } from '../lib/base/index.ts';
import { decodeWholeJson, isJsonFailure, shapeValue } from '../lib/go-compat/index.ts';
import { FILTER_WORDS, UNREAD_FILTERS } from './versions/index.ts';
import type { ApiCall, ApiError } from './http.ts';
import type { ReferenceReader } from './reference.ts';

/** Values by filter name, in the order sent. */
export type Filters = ReadonlyMap<string, readonly string[]>;

/**
 * Parses a call's filters. On failure, returns only the error message, because endpoints add different
 * prefixes to it and the older ones use different status codes.
 */
export function queryFilters(call: ApiCall): Filters | { readonly message: string } {
  const filters = parseFilters(call.query.get('filters'));
  const message = call.inRelease(UNREAD_FILTERS);
  return isFilters(filters) || message === undefined ? filters : { message };
}

export function parseFilters(text: string | undefined): Filters | { readonly message: string } {
  const filters = new Map<string, readonly string[]>();
  if (text === undefined || text === '' || text === '{}') return filters;
  const parsed = decodeWholeJson(text);
  if (isJsonFailure(parsed)) return { message: parsed.message };
  const fitted = shapeValue(parsed.value, { map: { map: 'bool' } });
  if (!('mismatch' in fitted)) {
    for (const [name, values] of Object.entries((fitted.value ?? {}) as object))
      filters.set(name, Object.keys((values ?? {}) as object));
    return filters;
  }
  const old = shapeValue(parsed.value, { map: { list: 'string' } });
  if ('mismatch' in old) return { message: fitted.mismatch };
  for (const [name, values] of Object.entries((old.value ?? {}) as object))
    filters.set(name, [...new Set((values ?? []) as string[])]);
  return filters;
}

export function isFilters(result: Filters | { readonly message: string }): result is Filters {
  return result instanceof Map;
}

/** Returns the error for a filter name that the endpoint doesn't support, like moby's `Args.Validate`. */
export function unknownFilter(filters: Filters, known: readonly string[]): ApiError | undefined {
  for (const name of filters.keys())
    if (!known.includes(name)) return { status: 400, message: `Invalid filter '${name}'` };
  return undefined;
}

/** Reads a boolean filter, like moby's `GetBoolOrDefault`. Non-boolean or conflicting values are an error. */
export function filterFlag(
  filters: Filters,
  name: string,
  reader: ReferenceReader,
): boolean | undefined | ApiError {
  const values = filters.get(name);
  if (values === undefined) return undefined;
  const { yes, no } = reader.inRelease(FILTER_WORDS);
  const isYes = values.some((value) => yes.includes(value));
  if (isYes !== values.some((value) => no.includes(value))) return isYes;
  const said = values.length === 0 ? '' : `=[${values.join(' ')}]`;
  return { status: 400, message: `Invalid filter '${name}${said}'` };
}

export function filterValues(filters: Filters, name: string): readonly string[] {
  return filters.get(name) ?? [];
}

export function hasFilter(filters: Filters, name: string): boolean {
  return filterValues(filters, name).length > 0;
}

/** Whether the filter isn't set or one of its values equals `source`, like moby's `ExactMatch`. */
export function filterExact(filters: Filters, name: string, source: string): boolean {
  const values = filterValues(filters, name);
  return values.length === 0 || values.includes(source);
}

/** Whether the filter isn't set or one of its values is a prefix of `source`, like moby's `FuzzyMatch`. */
export function filterPrefix(filters: Filters, name: string, source: string): boolean {
  const values = filterValues(filters, name);
  return values.length === 0 || values.some((value) => source.startsWith(value));
}

/**
 * Whether the filter isn't set, or one of its values equals `source` or matches it as a regular expression,
 * like moby's `Match`.
 */
export function filterPattern(filters: Filters, name: string, source: string): boolean {
  const values = filterValues(filters, name);
  return values.length === 0 || values.some((value) => value === source || found(value, source));
}

function found(pattern: string, source: string): boolean {
  try {
    return new LinearRegExp(pattern).test(source);
  } catch {
    return false;
  }
}

/** Whether `labels` matches all of the filter's values (`key` or `key=value`), like moby's `MatchKVList`. */
export function filterLabels(
  filters: Filters,
  name: string,
  labels: Readonly<Record<string, string>> | null | undefined,
): boolean {
  return filterValues(filters, name).every((value) => {
    const mark = value.indexOf('=');
    const key = mark < 0 ? value : value.slice(0, mark);
    const label = Object.hasOwn(labels ?? {}, key) ? labels![key] : undefined;
    return label !== undefined && (mark < 0 || label === value.slice(mark + 1));
  });
}
