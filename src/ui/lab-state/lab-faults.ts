/** Tells the faults that a lab injects apart from the learner's own actions. */
import type { Lab } from '../../labs/index.ts';
import type { CommandRecord } from '../state/command-store.ts';

export function isLabFault(lab: Lab, { did, text }: Pick<CommandRecord, 'did' | 'text'>): boolean {
  const acts = [lab, ...lab.steps].flatMap(({ setup }) => setup);
  return (
    did === 'chaos' && acts.some((act) => act.kind === 'chaos' && text === `chaos ${act.line}`)
  );
}
