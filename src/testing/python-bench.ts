/** A test kernel that runs Python, and can load the archive of CPython's library modules. */
import { computeHere } from '../host/node/beside';
import { Bench } from '../linux/kernel/harness';
import { python } from '../guests/python/python';

export function pythonBench(compute = computeHere): Bench {
  const bench = new Bench({ python, python3: python });
  bench.outside.compute = (job, token) => bench.kernel.answer(token, compute(job));
  return bench;
}
