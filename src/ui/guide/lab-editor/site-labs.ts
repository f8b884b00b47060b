/**
 * The list of the labs that the site's owner has added (tools/build/site-labs.ts). They open as external labs.
 */
import { translated } from '../../../i18n/index.ts';
import { folded } from '../../../i18n/words.ts';
import { useEffect, useState } from 'react';
import {
  CATALOG_FILE,
  LIST_TRANSLATIONS,
  SITE_LABS,
  type LabLink,
  type ListTranslations,
} from '../../../labs/texts.ts';
import { useLanguage } from '../../kit/language.ts';
import { fetchLab, type FetchedCollection } from './fetch-lab.ts';

let listing: Promise<FetchedCollection | undefined> | undefined;

async function fetchList(): Promise<FetchedCollection | undefined> {
  // The single-file page has its notices inside, and no files next to it.
  if (document.getElementById('notices')) return undefined;
  try {
    const found = await fetchLab(`${SITE_LABS}/${CATALOG_FILE}`);
    return 'collection' in found ? found : undefined;
  } catch {
    // The built-in labs work without the list. Try again when it's next shown.
    listing = undefined;
    return undefined;
  }
}

/** Returns a function that translates the list's text. Without a download, the labs keep their original titles. */
function useListText(hasLabs: boolean): (text: string) => string {
  const language = useLanguage();
  const [translations, setTranslations] = useState<ListTranslations>({});
  useEffect(() => {
    if (!hasLabs || language === 'en') return;
    fetch(`${SITE_LABS}/${LIST_TRANSLATIONS}`)
      .then((response) => response.json() as Promise<ListTranslations>)
      .then(setTranslations, () => undefined);
  }, [hasLabs, language]);
  return (text) => translations[text]?.[language] ?? text;
}

/** The site's labs whose title or description has every word of the query. Undefined if there are none. */
export function useSiteLabs(query: string): FetchedCollection | undefined {
  const [all, setAll] = useState<FetchedCollection>();
  useEffect(() => void (listing ??= fetchList()).then(setAll), []);
  const say = useListText(all !== undefined);
  if (!all) return undefined;
  const words = folded(query).split(/\s+/);
  const matches = ({ title, about }: LabLink) =>
    words.every((word) => folded(`${title} ${about} ${say(title)} ${say(about)}`).includes(word));
  const shown = (lab: LabLink) => ({ ...lab, title: say(lab.title), about: say(lab.about) });
  const groups = all.collection.groups
    .map(({ title, labs }) => ({ title: translated(title), labs: labs.filter(matches).map(shown) }))
    .filter(({ labs }) => labs.length > 0);
  const collection = { title: translated(all.collection.title), groups };
  return groups.length > 0 ? { ...all, collection } : undefined;
}

/** Each lab of a list once, with its absolute URL. */
export function linksOf(list: FetchedCollection | undefined): (LabLink & { url: string })[] {
  const labs = list?.collection.groups.flatMap((group) => group.labs) ?? [];
  const byUrl = new Map(labs.map((lab) => [new URL(lab.address, list!.base).href, lab]));
  return [...byUrl].map(([url, lab]) => ({ ...lab, url }));
}

export const countOf = (list: FetchedCollection | undefined): number => linksOf(list).length;
