/** Entry point of the worker that runs experiments, so the page stays responsive. */
import { expose, proxy } from 'comlink';
import { inSlices, laboratory, type Laboratory } from '../src/sim/experiments/index.ts';

expose((name: keyof Laboratory, settings: unknown[]) => {
  const start = laboratory[name] as (...all: unknown[]) => Iterator<unknown>;
  return proxy(inSlices(start(...settings), () => performance.now()));
});
