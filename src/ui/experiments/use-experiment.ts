/** Runs an experiment in its worker, which is made when the first one is asked for. */
import { wrap, type Remote } from 'comlink';
import { useEffect, useState } from 'react';
import type { Laboratory } from '../../sim/experiments';

let remote: Remote<Laboratory> | undefined;

function laboratory(): Remote<Laboratory> {
  remote ??= wrap<Laboratory>(
    new Worker(new URL('../../../workers/experiments.ts', import.meta.url), { type: 'module' }),
  );
  return remote;
}

type Name = keyof Laboratory;
type Answer<N extends Name> = ReturnType<Laboratory[N]>;

/** The answer: undefined until the first one is there, the one before while the next is on its way. */
export function useExperiment<N extends Name>(
  name: N,
  ...settings: Parameters<Laboratory[N]>
): Answer<N> | undefined {
  const [answer, setAnswer] = useState<Answer<N>>();
  const asked = JSON.stringify(settings);
  useEffect(() => {
    let wanted = true;
    const run = laboratory()[name] as unknown as (...all: unknown[]) => Promise<Answer<N>>;
    void run(...(JSON.parse(asked) as unknown[])).then((found) => wanted && setAnswer(found));
    return () => {
      wanted = false;
    };
  }, [name, asked]);
  return answer;
}
