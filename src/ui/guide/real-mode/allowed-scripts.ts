/** Approval of an external lab's scripts. They run on real nodes only after the user allows them. */
import { create } from 'zustand';
import { scriptKey, type LabScript } from '../../../labs/index.ts';
import { currentMode } from '../../state/cluster.ts';

/** By `scriptKey`. */
export const useAllowed = create<ReadonlySet<string>>(() => new Set());

export function mayRun(script: LabScript, isForeign: boolean): boolean {
  const isOurs = currentMode() === 'simulated' || !isForeign;
  return isOurs || useAllowed.getState().has(scriptKey(script));
}

export function allow(scripts: readonly LabScript[]): void {
  useAllowed.setState((before) => new Set([...before, ...scripts.map(scriptKey)]), true);
}
