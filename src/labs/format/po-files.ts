/** The names of a lab's translations, such as `es.po`, which are next to its `lab.md`. */
import { LANGUAGES, matchLanguage } from '../../i18n/index.ts';

export const poFile = (language: string): string => `${language}.po`;

/**
 * The language that a file translates a lab into, if any. Tools suggest names such as `es_ES.po` and `zh_Hans.po`.
 */
export function languageOfFile(path: string): string | undefined {
  const [, tag] = /^([a-z]{2}(?:[-_][a-z]{4})?(?:[-_](?:[a-z]{2}|\d{3}))?)\.po$/i.exec(path) ?? [];
  const language = tag && matchLanguage(tag);
  return language && Object.hasOwn(LANGUAGES, language) ? language : undefined;
}

/** Of several files for one language, the one with the language's own tag applies. */
export function translationIn(
  files: Iterable<readonly [string, string]>,
  language: string,
): string | undefined {
  const own = [...files].filter(([path]) => languageOfFile(path) === language);
  return (own.find(([path]) => path.replace('_', '-') === poFile(language)) ?? own[0])?.[1];
}
