/**
 * Translation with a compiled catalog and Lingui. The page loads this file only for a language other than English.
 */
import { setupI18n, type Messages } from '@lingui/core';
import { memoized } from '../lib/base/index.ts';
import { BETWEEN_FORMS, VALUE } from './keys.ts';
import type { Translator } from './language.ts';

export interface Catalog {
  readonly language: string;
  /** By key. A message calls its first value `text0`, or `count0` where it chooses a plural form. */
  readonly messages: Messages;
  /** The keys of the messages that have the `english` tag. */
  readonly stored: readonly string[];
}

/** Longer text is a program's output, not a message. */
const MAX_STORED = 2000;
/** A phrase such as "the image NAME" also fits unrelated text, which must not be half translated. */
const SHORT_PHRASE = /^[^.]{1,19}$/;
const PROSE = /: |(^| )[a-z]+ [a-z]+ [a-z]+( |\.?$)/;

/** The values that make `text` out of a message's texts, if there are any. */
function valuesIn(text: string, texts: readonly string[]): string[] | undefined {
  if (!text.startsWith(texts[0]!) || !text.endsWith(texts.at(-1)!)) return undefined;
  const values: string[] = [];
  let at = texts[0]!.length;
  for (const [i, next] of texts.slice(1).entries()) {
    const end = i === texts.length - 2 ? text.length - next.length : text.indexOf(next, at);
    if (end < at) return undefined;
    values.push(text.slice(at, end));
    at = end + next.length;
  }
  return at === text.length ? values : undefined;
}

const plain = (text: string) => text.replaceAll('`', '');

/** The ways in which `t` or `plural` may have made `text` out of a message. */
function readingsOf(text: string, key: string) {
  const forms = key.split(BETWEEN_FORMS);
  return forms.flatMap((form) => {
    const values = valuesIn(text, plain(form).split(VALUE));
    // A phrase is less distinctive than a sentence, so its values must be names or lists of names.
    if (!values?.every((value) => /[.`]$/.test(form) || /^\S+$/.test(value.replaceAll(', ', ','))))
      return [];
    const { length } = plain(form);
    if (forms.length === 1) return { key, length, values };
    // A plural needs its count, and the values of both forms.
    const counts = values.filter((value) => /^\d+$/.test(value));
    const isWhole = forms.every((each) => each.split(VALUE).length === values.length + 1);
    return isWhole && counts.length === 1
      ? { key, length, values: [...counts, ...values, ...values] }
      : [];
  });
}

export function translatorOf({ language, messages, stored }: Catalog): Translator {
  const lingui = setupI18n({ locale: language, messages: { [language]: messages } });
  const decimals = new Intl.NumberFormat(language, { maximumFractionDigits: 20 });

  function parts(key: string, values: readonly unknown[]): unknown[] | undefined {
    if (!Object.hasOwn(messages, key)) return undefined;
    // Lingui gets only numbers, to choose plural forms. It would decode escape sequences in users' text.
    const slots = values.flatMap((value, i) => [
      [`text${i}`, `${VALUE}${i}${VALUE}`],
      [`count${i}`, Number(value)],
    ]);
    const pieces = lingui._(key, Object.fromEntries(slots)).split(VALUE);
    return pieces.map((piece, i) => {
      const value = i % 2 === 0 ? piece : values[Number(piece)];
      // An integer may be a port or an ID, whose digits are never grouped.
      return typeof value === 'number' && !Number.isInteger(value) ? decimals.format(value) : value;
    });
  }

  // The longest match is the most specific.
  const patterns = stored.toSorted((a, b) => b.length - a.length).map((key) => key.split(VALUE));
  const translate = memoized(512, (text: string): string => {
    for (const texts of text.length > MAX_STORED ? [] : patterns) {
      const given = valuesIn(text, texts);
      if (!given) continue;
      // A value may be a message too, but a single word is a name.
      const values = given.map((value) => (value.includes(' ') ? translate(value) : value));
      const key = texts.join(VALUE);
      const hasProse = given.some((value, i) => value === values[i] && PROSE.test(value));
      if (!(hasProse && SHORT_PHRASE.test(key))) return parts(key, values)!.join('');
    }
    return text;
  });

  const sentence = memoized(512, (text: string): string => {
    const [best] = Object.keys(messages)
      .flatMap((key) => readingsOf(text, key))
      .sort((a, b) => b.length - a.length);
    return best ? plain(parts(best.key, best.values)!.join('')) : text;
  });
  return { language, parts, stored: translate, sentence };
}
