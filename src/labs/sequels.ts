/**
 * Labs that go on in a second one, with the same machines. Browsers may keep progress of releases in which the two
 * were one lab under the first name, so the steps of both keep their order.
 */
export interface Sequel {
  readonly id: string;
  /** How many steps the first lab has. */
  readonly after: number;
}

export const SEQUELS: ReadonlyMap<string, Sequel> = new Map([
  ['01-swarm', { id: '01-swarm-at-work', after: 5 }],
  ['02-images', { id: '02-images-in-layers', after: 4 }],
  ['04-stack', { id: '04-stack-rolled-back', after: 4 }],
  ['05-compose', { id: '05-compose-to-swarm', after: 4 }],
]);

/** Where a step that was kept under a lab's name is found; undefined if that is in the lab itself. */
export function inSequel(id: string, step: number, isFinished: boolean) {
  const sequel = SEQUELS.get(id);
  if (!sequel || !(step > sequel.after || (step === sequel.after && !isFinished))) return undefined;
  return { id: sequel.id, step: step - sequel.after };
}
