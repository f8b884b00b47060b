/** The student's choice between the present real nodes and clean ones, for the open lab. */
import { create } from 'zustand';
import { currentMode, host } from '../../state/cluster.ts';
import { setGuide } from '../../state/page-store.ts';

/** `wanted`: the student has asked for the question, wherever the lab is. */
export const useNodeChoice = create<'open' | 'kept' | 'wanted'>(() => 'open');

export const keepNodes = (isKept: boolean): void =>
  useNodeChoice.setState(isKept ? 'kept' : 'open');

/** A teacher who views a student's cluster can't reset it. */
export const canResetNodes = (): boolean =>
  currentMode() === 'real' && host().can.own && !new URLSearchParams(location.search).has('of');

export function offerReset(): void {
  useNodeChoice.setState('wanted');
  setGuide('lab');
}
