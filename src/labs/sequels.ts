/**
 * Labs that have a sequel, which continues on the same cluster. In earlier releases each pair was a single
 * lab under the first lab's name. Browsers may still have progress saved from those releases, so the steps of
 * both labs must keep their order.
 */
export interface Sequel {
  readonly id: string;
  /** The number of steps in the lab that this sequel continues. */
  readonly after: number;
}

export const SEQUELS: ReadonlyMap<string, Sequel> = new Map([
  ['01-swarm', { id: '01-swarm-at-work', after: 5 }],
  ['02-images', { id: '02-images-in-layers', after: 4 }],
  ['04-stack', { id: '04-stack-rolled-back', after: 4 }],
  ['05-compose', { id: '05-compose-to-swarm', after: 4 }],
]);

/**
 * Converts progress saved before a lab was split in two into the matching step of the follow-up lab. Returns
 * undefined if the step is still in the original lab.
 */
export function inSequel(id: string, step: number, isFinished: boolean) {
  const sequel = SEQUELS.get(id);
  if (!sequel || !(step > sequel.after || (step === sequel.after && !isFinished))) return undefined;
  return { id: sequel.id, step: step - sequel.after };
}
