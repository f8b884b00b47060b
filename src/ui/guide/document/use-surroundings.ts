/** The open lesson's surroundings. Pictures wait for the site's policy, and colors for their languages. */
import { useEffect, useMemo } from 'react';
import { create } from 'zustand';
import { readContentPolicy, type ContentPolicy } from '../../../host/index.ts';
import { labText, type Lab } from '../../../labs/index.ts';
import { urlOption, useLab } from '../../lab-state/lab-store.ts';
import { addressOfLab } from '../lab-editor/fetch-file.ts';
import type { Surroundings } from './lesson-html.ts';
import { pictureFinder, stepFinder } from './surroundings.ts';

interface Loaded {
  readonly allows: ContentPolicy;
  readonly highlight?: Surroundings['highlight'];
}

const useLoaded = create<Loaded>(() => ({ allows: () => false }));
let isAsked = false;

function load(): void {
  if (isAsked) return;
  isAsked = true;
  void readContentPolicy().then((allows) => useLoaded.setState({ allows }));
  import('./highlight.ts').then(({ highlight }) => useLoaded.setState({ highlight }), console.warn);
}

export function useSurroundings(): Surroundings {
  const lab = useLab((s) => s.lab);
  const loaded = useLoaded();
  useEffect(load, []);
  return useMemo(
    () => ({
      picture: pictureFinder(lab, homeOf(lab), location.origin, loaded.allows),
      step: stepFinder(lab),
      highlight: loaded.highlight,
      say: labText,
    }),
    [lab, loaded],
  );
}

/** A lab from a link or a saved run may name any address, which the learner never opened. */
function homeOf({ id }: Lab): URL | undefined {
  const isFetched = id === urlOption('lab') && !location.hash.startsWith('#lab=');
  return isFetched ? addressOfLab(id) : undefined;
}
