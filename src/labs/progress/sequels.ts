/**
 * Labs that have a sequel, which continues on the same cluster. In early releases each pair was a single lab under
 * the first lab's name, and browsers may still have progress from those releases.
 *
 * Both labs need the same `nodes`, `seed` and `engine`, and the sequel needs `setup` blocks so that it also works
 * by itself. `play.test.ts -t FIRST-LAB` plays the pair.
 */
export interface Sequel {
  readonly id: string;
  /**
   * The number of steps that stayed in the first lab when the sequel was split off from it. For a new pair,
   * this is the first lab's number of steps, counting only those in its `renumbered` setting if it has one.
   */
  readonly after: number;
}

export const SEQUELS: ReadonlyMap<string, Sequel> = new Map([
  ['01-swarm', { id: '01-swarm-at-work', after: 5 }],
  ['02-images', { id: '02-images-in-layers', after: 4 }],
  ['04-stack', { id: '04-stack-rolled-back', after: 4 }],
  ['05-compose', { id: '05-compose-to-swarm', after: 4 }],
]);

/**
 * Converts a step number saved before lab `id` was split in two into the sequel's ID and step, as numbered at the
 * time of the split. Returns undefined if the step stayed in the first lab.
 */
export function inSequel(id: string, step: number, isFinished: boolean) {
  const sequel = SEQUELS.get(id);
  if (!sequel || !(step > sequel.after || (step === sequel.after && !isFinished))) return undefined;
  return { id: sequel.id, step: step - sequel.after };
}
