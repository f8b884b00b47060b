/** A gate that holds back terminal input while a lab is using the nodes, and then delivers it in order. */
import { create } from 'zustand';

/** `reason` is shown to the user once some input is waiting. It is '' while the gate is open. */
export const useInputGate = create<{ reason: string; held: readonly (() => void)[] }>(() => ({
  reason: '',
  held: [],
}));

export function whenInputIsOpen(deliver: () => void): void {
  const { reason, held } = useInputGate.getState();
  if (reason === '') deliver();
  else useInputGate.setState({ held: [...held, deliver] });
}

/** Closes the gate, or opens it if `reason` is ''. */
export function holdInput(reason: string): void {
  const { held, reason: before } = useInputGate.getState();
  if (reason === before) return;
  useInputGate.setState({ reason, held: reason === '' ? [] : held });
  if (reason === '') for (const deliver of held) deliver();
}
