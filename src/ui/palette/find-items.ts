/** Search ranking, best match first. The built-in filter of cmdk doesn't reorder groups. */
import { defaultFilter } from 'cmdk';
import type { PaletteItem } from './commands';

type Named = Pick<PaletteItem, 'group' | 'label' | 'hint'>;

export function findItems<T extends Named>(items: readonly T[], text: string): readonly T[] {
  const wanted = text.trim();
  if (wanted === '') return items;
  return items
    .map((item) => {
      const { label, hint = '', group } = item;
      return { item, score: defaultFilter(`${label} ${hint} ${group}`, wanted) };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ item }) => item);
}
