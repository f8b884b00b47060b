/**
 * The tags that mark text for translation. They are plain functions instead of Lingui's macros, so the source runs
 * without a compile step, and English visitors download no library.
 */
import { english } from '../lib/base/index.ts';
import { keyOf, pluralKeyOf } from './keys.ts';
import { translator } from './language.ts';

type Texts = readonly string[];

function say(texts: Texts, values: unknown[], context?: string): string {
  const parts = translator?.parts(keyOf(texts, context), values);
  return parts?.map(String).join('') ?? english(texts, ...values);
}

/** A message in the active language: t`Power off ${node}`. */
export const t = (texts: Texts, ...values: unknown[]): string => say(texts, values);

/** Like `t`, for English words with several meanings: inContext('noun')`Run`. */
export function inContext(context: string): typeof t {
  return (texts, ...values) => say(texts, values, context);
}

/** A message whose values aren't text, as a list of its texts and values. */
export function partsOf<T>(texts: Texts, values: readonly T[]): (T | string)[] {
  const parts = translator?.parts(keyOf(texts), values) as (T | string)[] | undefined;
  return parts ?? texts.flatMap((text, i) => (i === 0 ? [text] : [values[i - 1]!, text]));
}

/** One of the two English forms of a `plural` message. */
export const form = (texts: Texts, ...values: unknown[]) => ({ texts, values });
type Form = ReturnType<typeof form>;

/** A message that depends on a count: plural(n, form`${n} task is ready`, form`${n} tasks are ready`). */
export function plural(count: number, one: Form, other: Form): string {
  const parts = translator?.parts(pluralKeyOf(one.texts, other.texts), [
    count,
    ...one.values,
    ...other.values,
  ]);
  const { texts, values } = count === 1 ? one : other;
  return parts?.map(String).join('') ?? english(texts, ...values);
}

/** Translates text that was written with the `english` tag. Any other text is returned unchanged. */
export const translated = (text: string): string => translator?.stored(text) ?? text;

/** Translates a whole sentence or phrase of `t` that was saved in English, without its backticks. */
export const translatedSentence = (text: string): string => translator?.sentence?.(text) ?? text;

/** Translates saved text that is one message, or several joined by colons, such as a goal and what it lacks. */
export function translatedClauses(text: string): string {
  if (translated(text) !== text) return translated(text);
  return text.split(': ').map(translatedSentence).join(': ');
}
