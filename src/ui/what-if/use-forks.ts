/** Computes both sides of a what-if, and again whenever its parameter changes. Nothing is interpolated. */
import { useEffect, useState } from 'react';
import type { Fork } from '../../host';
import { playSide, type WhatIf } from '../../labs/texts';
import type { Source } from './sources';

/** While the slider moves, only the value that it rests on is computed. */
const REST_MS = 200;

/** Resolves to no sides if the result stops being wanted, since the cluster can do nothing else meanwhile. */
export function playBoth(
  source: Source,
  { whatIf, value, seedOffset = 0 }: { whatIf: WhatIf; value: number; seedOffset?: number },
  isWanted: () => boolean,
): Promise<readonly Fork[]> {
  return source.use(async (host) => {
    const forks: Fork[] = [];
    for (const isChanged of [false, true]) {
      if (!isWanted()) return [];
      forks.push(await playSide(host, whatIf, isChanged, value));
    }
    return forks;
  }, seedOffset);
}

/** Undefined while they are being computed. */
export function useForks(source: Source, whatIf: WhatIf, value: number) {
  const [done, setDone] = useState<{ value: number; result: readonly Fork[] | Error }>();
  useEffect(() => {
    let isWanted = true;
    const take = (result: readonly Fork[] | Error) => isWanted && setDone({ value, result });
    const timer = setTimeout(
      () => void playBoth(source, { whatIf, value }, () => isWanted).then(take, take),
      REST_MS,
    );
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [source, whatIf, value]);
  return done?.value === value ? done.result : undefined;
}
