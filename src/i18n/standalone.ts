/** Translation in classic scripts, which can't load a catalog. Their messages can't have plurals. */
import { keyOf } from './keys.ts';
import { matchLanguage } from './match.ts';

/** By key and language. A number stands for the value at that position. */
export type HeldMessages = Record<string, Record<string, (string | number)[]>>;

/** The script's own messages, which `tools/build/classic-scripts.ts` takes from the PO files. */
declare const HELD_MESSAGES: HeldMessages;

/** The language for a `lang` option, which is a tag or `auto`. */
export function languageFor(option: string): string {
  const tags = option.toLowerCase() === 'auto' ? navigator.languages : [option];
  return tags.map(matchLanguage).find(Boolean) ?? 'en';
}

/** Call the result `t`, so that its messages are extracted. */
export function tagFor(language: string) {
  return (texts: readonly string[], ...values: string[]): string =>
    HELD_MESSAGES[keyOf(texts)]?.[language]
      ?.map((part) => (typeof part === 'number' ? values[part] : part))
      .join('') ?? String.raw({ raw: texts }, ...values);
}
