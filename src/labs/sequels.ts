/**
 * Labs that continue in a sequel on the same cluster. Browsers may have saved progress from releases in which
 * the two were one lab under the first one's name, so the steps of both must keep their order.
 */
export interface Sequel {
  readonly id: string;
  /** Number of steps in the first lab. */
  readonly after: number;
}

export const SEQUELS: ReadonlyMap<string, Sequel> = new Map([
  ['01-swarm', { id: '01-swarm-at-work', after: 5 }],
  ['02-images', { id: '02-images-in-layers', after: 4 }],
  ['04-stack', { id: '04-stack-rolled-back', after: 4 }],
  ['05-compose', { id: '05-compose-to-swarm', after: 4 }],
]);

/** Maps a step saved under a lab's name to its position in the sequel; undefined if it is in the lab itself. */
export function inSequel(id: string, step: number, isFinished: boolean) {
  const sequel = SEQUELS.get(id);
  if (!sequel || !(step > sequel.after || (step === sequel.after && !isFinished))) return undefined;
  return { id: sequel.id, step: step - sequel.after };
}
