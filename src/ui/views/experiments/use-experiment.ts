/** Runs experiments in a worker, which starts on first use. */
import { releaseProxy, wrap, type ProxyMarked, type Remote } from 'comlink';
import { useEffect, useState } from 'react';
import type { Laboratory } from '../../../sim/experiments/index.ts';
import { drawSlices } from './slices.ts';

type Name = keyof Laboratory;
type Result<N extends Name> = ReturnType<Laboratory[N]> extends Iterable<infer T> ? T : never;
type Start = (name: Name, settings: unknown) => (() => unknown) & ProxyMarked;

let start: Remote<Start> | undefined;

async function play(
  name: Name,
  settings: unknown,
  show: (result: unknown) => void,
  signal: AbortSignal,
) {
  start ??= wrap<Start>(
    new Worker(new URL('../../../../workers/experiments.ts', import.meta.url), { type: 'module' }),
  );
  const next = await start(name, settings);
  const draw = (result: unknown) => {
    show(result);
    return new Promise(requestAnimationFrame);
  };
  await drawSlices(next, draw, signal).finally(() => next[releaseProxy]());
}

/**
 * Returns the result so far. Until the first arrives, that is undefined, or the result of the previous settings.
 */
export function useExperiment<N extends Name>(
  name: N,
  ...settings: Parameters<Laboratory[N]>
): Result<N> | undefined {
  const [result, setResult] = useState<unknown>();
  const serialized = JSON.stringify(settings);
  useEffect(() => {
    const controller = new AbortController();
    void play(name, JSON.parse(serialized), setResult, controller.signal);
    return () => controller.abort();
  }, [name, serialized]);
  return result as Result<N> | undefined;
}
