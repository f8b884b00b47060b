/** The hook that sets up a what-if's cluster before its dialog opens. It loads that code only then. */
import { useEffect } from 'react';
import type { Demo } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';

export function usePreparedWhatIf(subject: Demo | Lab | undefined): void {
  useEffect(() => {
    if (!subject) return undefined;
    // If the download fails, opening the dialog reports it.
    const prepared = import('./ahead.ts').then(
      (m) => m.prepareWhatIf(subject),
      () => undefined,
    );
    return () => void prepared.then((discard) => discard?.());
  }, [subject]);
}
