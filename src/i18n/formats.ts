/** Numbers and lists in the active language. */
import { language } from './language.ts';

/** Creating a formatter takes far longer than using it. */
const numberFormats = new Map<string, Intl.NumberFormat>();

/** A quantity with grouped digits, and exactly `decimals` decimal places if given. Not for ports or IDs. */
export function formatNumber(value: number, decimals?: number): string {
  // The first use of locale data takes about 20 ms, which would delay the first prompt.
  if (language() === 'en' && Math.abs(value) < 999)
    if (decimals !== undefined || Number.isInteger(value)) return value.toFixed(decimals);
  const key = `${language()} ${decimals}`;
  if (!numberFormats.has(key)) {
    const options = { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
    numberFormats.set(key, new Intl.NumberFormat(language(), options));
  }
  return numberFormats.get(key)!.format(value);
}

/** "a, b and c", or "a, b or c" */
export function formatList(items: readonly string[], word: 'and' | 'or' = 'and'): string {
  if (items.length < 2) return items[0] ?? '';
  // Drydock's English has no serial comma.
  if (language() === 'en') return `${items.slice(0, -1).join(', ')} ${word} ${items.at(-1)}`;
  const type = word === 'and' ? 'conjunction' : 'disjunction';
  return new Intl.ListFormat(language(), { type }).format(items);
}

/** The locale of dates and times. English has too many formats to choose one, so it uses the browser's. */
export const dateLocale = (): string | undefined => (language() === 'en' ? undefined : language());
