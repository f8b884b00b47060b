/** A temporary copy of the whole cluster. Only valid between two simulation windows. */
import { deepClone } from '../lib/base';
import type { Exported, SimulationLoop } from '../sim/loop';
import type { Fleet } from './fleet';

/** The ID of the snapshot that the nodes return to. Snapshots for seeking never use this ID. */
const ASIDE = -1;

/** Runs the copy's next window before `limit`, and returns its output. Undefined if there is none. */
export type Advance = (limit: number) => Promise<readonly Exported[] | undefined>;

/** Lets `use` run a copy at full speed, then restores the nodes. Nothing is logged, printed or shown. */
export async function withCopy<T>(
  original: SimulationLoop,
  fleet: Fleet,
  use: (loop: SimulationLoop, advance: Advance) => Promise<T>,
): Promise<T> {
  const loop = deepClone(original);
  fleet.keep(ASIDE);
  try {
    return await use(loop, async (limit) => {
      const plan = loop.plan(limit);
      if (!plan) return undefined;
      if (plan.add) fleet.add(plan.add.index, plan.add.config);
      const results = plan.work.length === 0 ? [] : await fleet.run(plan.work);
      if (plan.remove !== undefined) await fleet.remove(plan.remove);
      loop.commit(plan, results);
      return loop.takeExported();
    });
  } finally {
    fleet.restore(ASIDE);
    fleet.forget(ASIDE);
  }
}
