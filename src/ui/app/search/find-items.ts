/** Search ranking, best match first. The built-in filter of cmdk doesn't reorder groups. */
import { withoutAccents } from '../../../i18n/words.ts';
import { defaultFilter } from 'cmdk';
import type { PaletteItem } from './commands.ts';

type Named = Pick<PaletteItem, 'group' | 'label' | 'hint' | 'keywords' | 'score'>;

/** A match that scores less than this share of the best one only has the same letters in the same order. */
const NOISE = 0.2;

/** Any Chinese character may start a word, and the filter prefers matches at the start of a word. */
const searchable = (text: string) =>
  withoutAccents(text).replace(/(?<=\S)(?=\p{sc=Han})|(?<=\p{sc=Han})(?=\S)/gu, ' ');

export function findItems<T extends Named>(items: readonly T[], text: string): readonly T[] {
  const wanted = searchable(text.trim());
  if (wanted === '') return items;
  const scored = items.map((item) => {
    const { label, hint = '', group, keywords = '' } = item;
    const match = (words: string) => defaultFilter(searchable(words.trimEnd()), wanted);
    // A keyword counts as much as the start of a label.
    const score =
      item.score ?? Math.max(match(`${label} ${hint} ${group} ${keywords}`), match(keywords));
    return { item, score };
  });
  const best = scored.reduce((most, { score }) => Math.max(most, score), 0);
  return scored
    .filter(({ score }) => score > best * NOISE)
    .sort((a, b) => b.score - a.score)
    .map(({ item }) => item);
}
