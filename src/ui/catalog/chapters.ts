/** The chapters of the learning paths: a few consecutive labs under one heading. */
import { t } from '../../i18n/index.ts';
import type { LabCard, LabPath } from '../../labs/built-in/catalog-index.ts';

export interface Chapter {
  readonly title: string;
  readonly labs: LabCard[];
}

/** Each chapter's title, by the ID of its first lab. A new lab joins the chapter of the lab before it. */
export const chapterTitles = (): Readonly<Record<string, string>> => ({
  '01-first-container': t`Run containers`,
  '02-images': t`Build images`,
  '05-compose': t`Run a whole app`,
  '03-small-images': t`Ship images`,
  '01-process': t`Look inside a container`,
  '90-containers-project': t`Put it all together`,

  '01-swarm': t`Run services`,
  '04-stack': t`Run a whole app`,
  '06-upgrade': t`Stay online`,
  '09-a-and-b': t`Go to production`,
  '90-swarm-project': t`Put it all together`,

  '03-quorum': t`How managers agree`,
  '12-rumours': t`How nodes communicate`,
  '14-by-hand': t`Beyond Docker`,
  '90-raft-project': t`Put it all together`,

  '11-port-taken': t`Containers`,
  '16-one-letter': t`Schedule tasks`,
  '20-secret-word': t`Fix services`,
  '23-cut-off': t`Recover nodes`,
  'shrink-an-image': t`Images`,
  'diverging-replicas': t`Write code`,

  '31-old-price': t`Containers`,
  '36-rollback-failed': t`Services`,
  '40-cannot-join': t`The whole cluster`,
});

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
