/** Step titles and failing checks in the teacher's language. They belong to labs that aren't open. */
import { useEffect, useState } from 'react';
import { SAVED_WORDS, type Column, type GradeWords } from '../../../labs/class/index.ts';
import { useLanguage } from '../../kit/language.ts';

/** Undefined in English, or if the translation can't be downloaded. */
export async function gradeWordsIn(columns: readonly Column[], tag: string) {
  if (tag === 'en') return undefined;
  return import('../../../labs/class/graded.ts')
    .then((module) => module.gradeWords(columns, tag))
    .catch(() => undefined);
}

/** `columns` must keep its identity between renders. */
export function useGradeWords(columns: readonly Column[]): GradeWords {
  const language = useLanguage();
  const [loaded, setLoaded] = useState<{ language: string; words: GradeWords }>();
  useEffect(() => {
    let isWanted = true;
    void gradeWordsIn(columns, language).then(
      (words) => isWanted && words && setLoaded({ language, words }),
    );
    return () => {
      isWanted = false;
    };
  }, [columns, language]);
  return loaded?.language === language ? loaded.words : SAVED_WORDS;
}
