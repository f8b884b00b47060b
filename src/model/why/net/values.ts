/** Helpers for tables of sentences. */
import { language, t } from '../../../i18n/index.ts';

/** The values of a fact: the names of its strings and of its numbers. */
export type Values<Text extends string, Count extends string = never> = Record<Text, string> &
  Record<Count, number>;

export type FactsOf<Table> = {
  [Kind in keyof Table]: Table[Kind] extends (values: infer Given) => string
    ? { readonly kind: Kind } & Given
    : never;
}[keyof Table];

const MAX_LISTED = 6;

export function list(items: readonly (string | number)[]): string {
  // The first `Intl.ListFormat` takes tens of milliseconds.
  if (items.length < 2) return items.join();
  const shown = items.slice(0, MAX_LISTED).map(String);
  if (items.length > MAX_LISTED) shown.push(t`${items.length - MAX_LISTED} more`);
  return new Intl.ListFormat(language()).format(shown);
}

export const names = (items: readonly string[]): string => list(items.map((name) => `\`${name}\``));

/** An IPv6 address needs brackets before a port. */
export const bracketed = (host: string): string => (host.includes(':') ? `[${host}]` : host);

export const joinHostPort = (host: string, port: number | string): string =>
  `${bracketed(host)}:${port}`;
