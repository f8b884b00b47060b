/** Checks of a submitted run that need no replay: that it has the lab's cluster, and the lab's setup. */
import { versionNamed } from '../../api/versions';
import { decodeUtf8, Fingerprint } from '../../lib/base';
import { DEFAULT_SCENARIO, type SavedRun } from '../../sim/loop';
import type { Lab, LabAct } from '../lab';
import { scriptCommand } from '../script';

/** The cluster that a student gets for a lab. */
export const scenarioOf = ({ nodes, seed, engine }: Lab): SavedRun['scenario'] => ({
  ...{ ...DEFAULT_SCENARIO, nodes, seed },
  engineVersion: versionNamed(engine) ?? DEFAULT_SCENARIO.engineVersion,
});

/** Whether the run contains these setup actions. A delayed fault may not have been due yet. */
export function hasSetup({ inputs }: SavedRun, acts: readonly LabAct[]): boolean {
  const withoutTokens = (text: string) => text.replace(/\{\w+-token\}|SWMTKN[\w-]+/g, '');
  return acts.every(
    (act) =>
      (act.kind === 'chaos' && act.after > 0) ||
      inputs.some(({ action }) => {
        if (act.kind === 'chaos') return action.kind === 'chaos' && action.line === act.line;
        if (action.kind !== 'input') return false;
        const { input, node } = action;
        if (act.kind === 'script') {
          const isRun = input.kind === 'exec' && node === act.node;
          return isRun && withoutTokens(input.command) === withoutTokens(scriptCommand(act.text));
        }
        const isWritten = input.kind === 'write-file' && input.path === act.file.path;
        return isWritten && node === act.file.node && decodeUtf8(input.data) === act.file.text;
      }),
  );
}

/** The node of each terminal. */
export const terminalNodes = ({ inputs }: SavedRun) =>
  new Map(
    inputs.flatMap(({ action }) =>
      action.kind === 'input' && action.input.kind === 'terminal-open'
        ? [[action.input.terminal, action.node] as const]
        : [],
    ),
  );

/** The inputs that end a line in a terminal. */
export const returnsIn = ({ inputs }: SavedRun) =>
  inputs.flatMap(({ id, at, action }) =>
    action.kind === 'input' &&
    action.input.kind === 'terminal-data' &&
    action.input.data.includes('\r')
      ? { id, at, terminal: action.input.terminal }
      : [],
  );

/** Two people never enter their first commands at the same microseconds, unless one run is a copy of the other. */
export function signatureOf(run: SavedRun): string | undefined {
  const times = returnsIn(run)
    .slice(0, SIGNATURE_LINES)
    .map(({ at }) => at);
  return times.length === 0 ? undefined : new Fingerprint().data(times).digest();
}

const SIGNATURE_LINES = 3;
