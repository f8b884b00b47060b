/** The chapters of the learning paths: a few consecutive labs under one heading. */
import type { LabCard, LabPath } from '../../labs/built-in/catalog-index.ts';
import { chapterTitles } from './chapters.generated.ts';

export interface Chapter {
  readonly title: string;
  readonly labs: LabCard[];
}

/** A lab whose listing names no chapter joins the chapter of the lab before it. */
export function chaptersOf(path: LabPath): Chapter[] {
  const titles = chapterTitles();
  const chapters: Chapter[] = [];
  for (const lab of path.labs) {
    const title = titles[lab.id];
    if (title || chapters.length === 0) chapters.push({ title: title ?? path.title, labs: [] });
    chapters.at(-1)!.labs.push(lab);
  }
  return chapters;
}
