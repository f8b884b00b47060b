/** Keeps typed commands from reaching the nodes while a lab's setup or solution is using them. */
import { english } from '../../../i18n/index.ts';
import { holdInput } from '../../terminal/input-gate.ts';
import { FIRST, isCatchingUp, isSettingUp, useLab } from '../../lab-state/lab-store.ts';
import { pendingStart } from '../steps/step-clock.ts';

function update(): void {
  const state = useLab.getState();
  // The setup arrives with the lab's text. The default lab has none, so a first visit doesn't wait for the text.
  const isLoading = state.isLoading && state.lab.id !== FIRST;
  const start = pendingStart();
  if (isCatchingUp(state)) holdInput(english`The guide is using the terminals.`);
  else if (state.awaitsRun) holdInput(english`The run is still loading.`);
  else if (isSettingUp({ ...state, isLoading })) holdInput(english`The lab is still being set up.`);
  // Held input must come after the step's start, or a rewind wouldn't undo it.
  else if (start) void start.then(update, update);
  else holdInput('');
}

/** Returns a function that stops it. */
export function holdInputDuringSetup(): () => void {
  update();
  // The text and the start of its setup are two consecutive updates. The gate must not open between them.
  return useLab.subscribe(() => queueMicrotask(update));
}
