/** Facts as they are saved: a kind with values, and the English text for a release that can't word them. */
import { inEnglish, translatedSentence } from '../../i18n/index.ts';
import type { Link } from './chain.ts';
import { factText } from './words.ts';

export interface SavedFact {
  readonly kind: string;
  readonly text: string;
  /** Earlier releases saved none. */
  readonly values?: Readonly<Record<string, unknown>> | undefined;
}

const plainText = (fact: Link['fact']) => factText({ fact }).replaceAll('`', '');

export function savedFact({ fact }: Pick<Link, 'fact'>): SavedFact {
  const { kind, ...values } = fact;
  return { kind, values, text: inEnglish(() => plainText(fact)) };
}

/** In the active language, without backticks. */
export function savedText({ kind, values, text }: SavedFact): string {
  if (!values) return translatedSentence(text);
  // A file from another release may have an unknown kind, or lack a value that today's sentence takes.
  let isComplete = !(kind in Object.prototype);
  const fact = new Proxy(
    { ...values, kind },
    {
      get(target, key) {
        isComplete &&= key in target;
        return Reflect.get(target, key) as unknown;
      },
    },
  );
  try {
    const worded = plainText(fact);
    return isComplete ? worded : text;
  } catch (error) {
    if (error instanceof TypeError) return text;
    throw error;
  }
}
