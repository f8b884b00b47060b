/**
 * The unit of the gate's costs: a fixed job that does what tests mostly do, which is to allocate small objects,
 * look them up and build strings. Changing it invalidates the budget and every recorded cost.
 */
const ITEMS = 200_000;
const TRIES = 3;

function job(): number {
  const items = new Map<string, { name: string; rank: number; labels: string[] }>();
  for (let i = 0, rank = 1; i < ITEMS; i++) {
    rank = (rank * 48_271) % 2_147_483_647;
    const name = `task-${rank.toString(16)}`;
    items.set(name, { name, rank, labels: name.split('-') });
  }
  const sorted = [...items.values()].sort((a, b) => a.rank - b.rank);
  const copies = JSON.parse(JSON.stringify(sorted)) as typeof sorted;
  return copies.filter(({ name }) => items.has(name.replace(/\d$/, '0'))).length;
}

/** The fastest of a few tries, because other programs can only slow the job down. */
export function timeReferenceJob(): number {
  const times = Array.from({ length: TRIES }, () => {
    const started = performance.now();
    job();
    return performance.now() - started;
  });
  return Math.min(...times);
}
