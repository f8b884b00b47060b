/** A place for the adviser. It speaks in the guide, and next to the terminal or the picture if there is none. */
import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { afterFirstPrompt } from '../../state/first-prompt.ts';

const Adviser = lazyPart(() =>
  afterFirstPrompt(() => import('./Adviser.tsx').then((m) => m.Adviser)),
);

const useMainPlaces = create(() => 0);
const count = (change: number) => useMainPlaces.setState((places) => places + change, true);

interface Props {
  readonly isFallback?: boolean;
  readonly isFloating?: boolean;
}

export function AdviserPlace({ isFallback = false, isFloating = false }: Props) {
  const isElsewhere = useMainPlaces((places) => isFallback && places > 0);
  useLayoutEffect(() => {
    if (isFallback) return undefined;
    count(1);
    return () => count(-1);
  }, [isFallback]);
  if (isElsewhere) return null;
  return (
    <Boundary name={t`The hint`} isHidden>
      <Adviser isFloating={isFloating} />
    </Boundary>
  );
}
