/** A test kernel that runs Python, and can load the archive of CPython's library modules. */
import { computeHere } from '../host/node/beside.ts';
import { Bench } from '../linux/kernel/harness.ts';
import { python } from '../guests/python/python.ts';

export function pythonBench(compute = computeHere): Bench {
  const bench = new Bench({ python, python3: python });
  bench.outside.compute = (job, token) => bench.kernel.answer(token, compute(job));
  return bench;
}
