/** The project's files that Search finds by name. */
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { host } from '../../state/cluster.ts';
import { showCard, usePage } from '../../state/page-store.ts';
import { openFile, type OpenFile } from '../../terminal/editor/editor-store.ts';
import { frontProject } from '../../terminal/editor/front-project.ts';
import { nameOf, parentOf } from '../../terminal/editor/project.ts';
import type { PaletteItem } from './commands.ts';

export interface ProjectFiles extends OpenFile {
  readonly files: readonly string[];
}

const MAX_RESULTS = 8;

/** Lists the files once `isWanted`. A node that doesn't answer has none. */
export function useProjectFiles(isWanted: boolean): ProjectFiles | undefined {
  const [found, setFound] = useState<ProjectFiles>();
  const [isAsked, setAsked] = useState(false);
  if (isWanted && !isAsked) setAsked(true);
  useEffect(() => {
    if (!isAsked || !host().can.own) return;
    void Promise.all([frontProject(), import('../../terminal/tree/listing.ts')])
      .then(async ([project, { filesOf }]) =>
        setFound({ ...project, files: await filesOf(project) }),
      )
      .catch(() => undefined);
  }, [isAsked]);
  return found;
}

/** A whole name comes before everything else, and a part of one after the actions that start alike. */
function scoreOf(path: string, words: readonly string[]): number {
  const name = nameOf(path);
  const last = words.at(-1)!;
  if (!words.every((word) => path.includes(word))) return 0;
  if (`/${path}`.endsWith(`/${last}`)) return 1.01;
  if (name.startsWith(last)) return 0.85;
  return name.includes(last) || last.includes('/') ? 0.5 : 0;
}

export function fileResults(project: ProjectFiles | undefined, text: string): PaletteItem[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  if (!project || words.length === 0) return [];
  const start = project.path.replace(/\/?$/, '/').length;
  return project.files
    .map((path) => ({ path, score: scoreOf(path.slice(start).toLowerCase(), words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_RESULTS)
    .map(({ path, score }) => ({
      group: t`Files`,
      label: nameOf(path),
      hint: parentOf(path),
      score,
      run: () => {
        openFile(project.node, path);
        // A phone has the editor in the terminal's place.
        if (usePage.getState().card === 'canvas') showCard('terminal');
      },
    }));
}
