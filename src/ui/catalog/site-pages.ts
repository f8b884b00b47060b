/** Search of the site's other pages: courses, puzzles, the teacher's page, the stack test and the manual. */
import { useMemo } from 'react';
import { t } from '../../i18n/index.ts';
import { wordsOf } from '../../i18n/words.ts';
import { puzzleWords, seriesWords } from '../../model/puzzles/index.ts';
import { PUZZLES } from '../../sim/experiments/puzzles/catalog.ts';
import { puzzleUrl } from '../guide/puzzles/links.ts';
import {
  hasCourses,
  hasManual,
  heldManual,
  manualAddress,
  manualUrl,
} from '../kit/manual/links.ts';
import type { SearchEntry } from '../kit/reader/search.ts';
import { takeCourseUrl, useCourses } from './courses.ts';
import { downloadHook, fetchJson } from './download-hook.ts';

export interface SitePage {
  readonly group: string;
  readonly label: string;
  readonly url: string;
  readonly keywords?: string;
  readonly detail?: string;
}

const MANUAL_RESULTS_MAX = 4;
const QUERY_LENGTH_MAX = 200;

// translators: Words by which a search finds the courses.
const courseWords = () => t`courses teacher teaching syllabus slides workshop`;

/** The pages that are known without a download. A SCORM package has none. */
export function mainPages(): SitePage[] {
  if (!hasManual()) return [];
  const group = t`Page`;
  const courses = { group: t`Courses`, label: t`Courses`, url: '?course', keywords: courseWords() };
  return [
    { group, label: t`Teach: assign, watch and grade`, url: '?teach', keywords: t`Teach a class` },
    { group, label: t`What would break my stack?`, url: '?stack', keywords: t`Test my stack` },
    { group, label: t`Open the manual`, url: manualUrl('start') },
    ...(hasCourses() ? [courses] : []),
    { group: t`Puzzles`, label: t`All puzzles`, url: '?puzzles' },
  ];
}

/** The pages in which each word of the query starts a word. */
export function pagesMatching(pages: readonly SitePage[], query: string): SitePage[] {
  const wanted = wordsOf(query);
  return pages.filter(({ label, keywords = '' }) => {
    const words = wordsOf(`${label} ${keywords}`);
    return wanted.length > 0 && wanted.every((start) => words.some((w) => w.startsWith(start)));
  });
}

const useManualSearch = downloadHook(async () => {
  const held = JSON.parse(heldManual()?.textContent ?? '""') as string;
  const [, json] = /id="manual\.entries">([^<]*)/.exec(held) ?? [];
  const [{ searchIn }, entries] = await Promise.all([
    import('../kit/reader/search.ts'),
    json ? (JSON.parse(json) as SearchEntry[]) : fetchJson<SearchEntry[]>('manual/search.json'),
  ]);
  return searchIn(entries);
});

/** The courses, puzzles and sections of the manual that match the query, as far as they have loaded. */
export function useFoundPages(query: string): SitePage[] {
  const isNeeded = hasManual() && query.trim().length > 1;
  const courses = useCourses(isNeeded).map(({ id, title }) => ({
    group: t`Courses`,
    label: title,
    url: takeCourseUrl(id),
    keywords: courseWords(),
  }));
  const search = useManualSearch(isNeeded);
  const sections = useMemo(() => search?.(query.slice(0, QUERY_LENGTH_MAX)) ?? [], [search, query]);
  const puzzles = (isNeeded ? PUZZLES : []).map((puzzle) => ({
    group: t`Puzzles`,
    label: puzzleWords(puzzle).title,
    url: puzzleUrl(puzzle),
    keywords: [t`Puzzles`, puzzle.name, puzzle.protocol, seriesWords(puzzle.protocol).title].join(
      ' ',
    ),
  }));
  return [
    ...pagesMatching([...courses, ...puzzles], query),
    ...sections.slice(0, MANUAL_RESULTS_MAX).map(({ address, page, heading, excerpt }) => ({
      group: t`Manual`,
      label: page === heading ? page : `${page} › ${heading}`,
      url: manualAddress(address),
      detail: excerpt.join(''),
    })),
  ];
}
