/** The lab that a class's link opens. Real nodes have no saved run to bring it back. */
import { ownKey } from '../../kit/own-storage.ts';
import { LAST_LAB, store, stored } from '../../lab-state/lab-records.ts';
import { canResetNodes } from './kept-nodes.ts';

/** The ID and the variation of the last visit's lab. */
const VARIATION = ownKey('drydock.variation');

/** Does nothing in the simulator, or while a teacher views a student's cluster. */
export function rememberRealLab(id: string, variation = 1): void {
  if (!canResetNodes()) return;
  store(LAST_LAB, id);
  store(VARIATION, variation > 1 ? `${id} ${variation}` : '');
}

export function rememberedVariation(id: string): number | undefined {
  const [lab, variation] = (stored(VARIATION) ?? '').split(' ');
  return lab === id ? Number(variation) : undefined;
}
