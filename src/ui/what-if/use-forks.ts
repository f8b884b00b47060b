/** Computes both sides of a what-if, and again whenever its parameter changes. Nothing is interpolated. */
import { useEffect, useState } from 'react';
import type { Fork } from '../../host';
import { playSide, type WhatIf } from '../../labs/texts';
import type { Source } from './sources';

/** While the slider moves, only the value that it rests on is computed. */
const REST_MS = 200;

export const playBoth = (source: Source, whatIf: WhatIf, value: number, seedOffset = 0) =>
  source.use(
    async (host) =>
      [
        await playSide(host, whatIf, false, value),
        await playSide(host, whatIf, true, value),
      ] as const,
    seedOffset,
  );

/** Undefined while they are being computed. */
export function useForks(source: Source, whatIf: WhatIf, value: number) {
  const [done, setDone] = useState<{ value: number; result: readonly Fork[] | Error }>();
  useEffect(() => {
    let isWanted = true;
    const take = (result: readonly Fork[] | Error) => isWanted && setDone({ value, result });
    const timer = setTimeout(() => void playBoth(source, whatIf, value).then(take, take), REST_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [source, whatIf, value]);
  return done?.value === value ? done.result : undefined;
}
