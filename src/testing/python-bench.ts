/** A test kernel with Python, whose host answers requests for packs. */
import { computeHere } from '../host/node/beside';
import { Bench } from '../linux/kernel/harness';
import { python } from '../guests/python/python';

export function pythonBench(compute = computeHere): Bench {
  const bench = new Bench({ python, python3: python });
  bench.outside.compute = (job, token) => bench.kernel.answer(token, compute(job));
  return bench;
}
