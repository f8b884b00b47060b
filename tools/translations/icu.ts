/** Interface messages in ICU MessageFormat: their keys, their verification and their compiled form. */
import {
  compileMessageOrThrow,
  type CompiledMessage as Tokens,
} from '@lingui/message-utils/compileMessage';
import { keyOf, pluralKeyOf } from '../../src/i18n/keys.ts';
import type { Passage } from '../../src/i18n/po.ts';
import { proseProblem } from '../../src/i18n/verify.ts';

const parsed = new Map<string, Tokens>();

/** Cached, because a build reads each English message several times for every language. */
function parse(text: string): Tokens {
  if (!parsed.has(text)) parsed.set(text, compileMessageOrThrow(text));
  return parsed.get(text)!;
}

/** The forms of a plural, by category. */
const formsOf = (token: Tokens[number] = '') =>
  Object.entries(typeof token === 'string' ? {} : (token[2] ?? {})).filter(
    (entry): entry is [string, Tokens] => Array.isArray(entry[1]),
  );

/** The placeholders, in the order in which the code passes their values. */
const namesOf = (tokens: Tokens): string[] =>
  tokens.flatMap((token) =>
    typeof token === 'string'
      ? []
      : [token[0], ...formsOf(token).flatMap(([, form]) => namesOf(form))],
  );

const textsOf = (tokens: Tokens) =>
  tokens
    .map((token) => (typeof token === 'string' ? token : '\0'))
    .join('')
    .split('\0');

export function keyOfPassage({ source, context }: Passage): string {
  const tokens = parse(source);
  const [one, other] = formsOf(tokens[0]).map(([, form]) => textsOf(form));
  return one && other ? pluralKeyOf(one, other) : keyOf(textsOf(tokens), context);
}

/** The message as it reads for one plural category. */
function reading(tokens: Tokens, category: string, count?: string): string {
  const parts = tokens.map((token) => {
    if (typeof token === 'string') return token === '#' && count ? `{${count}}` : token;
    const [name, type] = token;
    if (!type) return `{${name}}`;
    const forms = new Map(formsOf(token));
    if (type !== 'plural' || !forms.has('other'))
      throw new Error(`{${name}} must be a placeholder, or a plural with an "other" form`);
    return reading(forms.get(category) ?? forms.get('other')!, category, name);
  });
  return parts.join('');
}

/** A command in running text, such as "docker service ls". */
const COMMAND =
  /(?<![\w-])(docker( (compose|container|image|network|node|service|stack|swarm|system|volume))?|chaos|drydock) (?!(?:commands?|or|and|is|to|group)\b)[a-z]+/g;

/** Why a message's translation can't be used, if there is a reason. */
export function messageProblem(source: string, translation: string): string | undefined {
  try {
    const english = parse(source);
    const tokens = parse(translation);
    const unknown = namesOf(tokens).find((name) => !namesOf(english).includes(name));
    if (unknown) return `The translation adds the placeholder {${unknown}}`;
    const lost = source.match(COMMAND)?.find((command) => !translation.includes(command));
    if (lost) return `The translation changes the command ${lost}`;
    const categories = tokens.flatMap((token) => formsOf(token).map(([category]) => category));
    const problems = ['other', ...categories].map((category) => {
      const text = reading(tokens, category);
      const like = (form: string) => proseProblem(reading(english, form), text);
      return category === 'other' ? like('other') : like('other') && like('one');
    });
    return problems.find(Boolean);
  } catch (error) {
    return `The translation isn't valid ICU: ${(error as Error).message.split('\n')[0]}`;
  }
}

/** Compiles a translation, with its placeholders named as `Catalog` describes. */
export function compile(source: string, text: string, map?: (text: string) => string): Tokens {
  const names = namesOf(parse(source));
  const renamed = (tokens: Tokens): Tokens =>
    tokens.map((token) => {
      if (typeof token === 'string') return token;
      if (!token[1]) return [`text${names.lastIndexOf(token[0])}`];
      const forms = formsOf(token).map(([category, form]) => [category, renamed(form)]);
      return [`count${names.indexOf(token[0])}`, token[1], Object.fromEntries(forms)];
    });
  return renamed(map ? compileMessageOrThrow(text, map) : parse(text));
}
