/** Matching of language tags to the languages that Drydock ships. */
import { LANGUAGES, PSEUDO } from './languages.ts';

const baseOf = (tag: string) => tag.split('-')[0];

/** The language for a tag such as `es-MX` or `pt_br`, if there is one. Any region will do, but not any script. */
export function matchLanguage(written: string): string | undefined {
  const tag = written.trim().toLowerCase().replaceAll('_', '-');
  const shipped = ['en', ...Object.keys(LANGUAGES)];
  const exact = [...shipped, PSEUDO].find((each) => each.toLowerCase() === tag);
  // Intl.Locale knows each region's script, but loading its data would delay the first prompt.
  const isTraditional = /^zh-(hant|tw|hk|mo)\b/.test(tag);
  return exact ?? shipped.find((each) => !isTraditional && baseOf(each) === baseOf(tag));
}
