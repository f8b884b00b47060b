/** Keeps typed commands from reaching the nodes before the lab's setup has run. */
import { holdInput } from '../terminal/input-gate';
import { FIRST, useLab } from './lab-store';

function update(): void {
  const { lab, isForeign, trouble, preparation } = useLab.getState();
  // The setup arrives with the lab's text. The first lab has none, so a first visit never waits.
  const isLoading = !isForeign && lab.id !== FIRST && lab.steps.length === 0 && trouble === '';
  holdInput(isLoading || preparation === 'runs');
}

/** Returns a function that stops it. */
export function holdInputDuringSetup(): () => void {
  update();
  // The text and the start of its setup are two consecutive updates. The gate must not open between them.
  return useLab.subscribe(() => queueMicrotask(update));
}
