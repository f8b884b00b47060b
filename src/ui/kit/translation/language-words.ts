/** The text of the language menus. */
import { language, LANGUAGES, t } from '../../../i18n/index.ts';
import type { Trouble } from './choice.ts';

// untranslated: each language goes by its own name
export const nameOf = (tag: string) => (tag === 'en' ? 'English' : (LANGUAGES[tag]?.name ?? tag));

export function translatorNote(): string | undefined {
  if (language() === 'en' || LANGUAGES[language()]?.reviewedBy) return undefined;
  // translators: An AI language model. Keep this very short.
  return t`Translated by a model`;
}

export function troubleText({ kind, tag }: Trouble): string {
  const tags = ['en', ...Object.keys(LANGUAGES)].join(', ');
  return kind === 'unknown'
    ? t`Drydock has no language “${tag}”. Use one of these: ${tags}.`
    : t`The translation couldn’t be downloaded: ${nameOf(tag)}.`;
}
