/** Checks of a submitted run that need no replay: that it has the lab's cluster, and the lab's setup. */
import { versionNamed } from '../../api/versions/index.ts';
import { decodeUtf8, Fingerprint, toJson } from '../../lib/base/index.ts';
import {
  DEFAULT_SCENARIO,
  startingWith,
  type OutsideAction,
  type SavedRun,
} from '../../sim/loop/index.ts';
import type { Lab, LabAct } from '../lab/lab.ts';
import { scriptCommand } from '../checks/script.ts';

/** The cluster that a student gets for a lab. */
export const scenarioOf = ({
  nodes,
  seed,
  engine,
  containerStartUs,
}: Lab): SavedRun['scenario'] => ({
  ...DEFAULT_SCENARIO,
  nodes,
  seed,
  ...startingWith(versionNamed(engine)),
  ...(containerStartUs && { containerStartUs }),
});

/** The virtual time by which the run has performed these setup actions; undefined if it lacks one. */
export function setupTime({ inputs }: SavedRun, acts: readonly LabAct[]): number | undefined {
  // Don't require delayed faults, because the run may have ended before they were due.
  const due = acts.filter((act) => act.kind !== 'chaos' || act.after === 0);
  const times = due.map((act) => inputs.find(({ action }) => performs(action, act))?.at);
  return times.every((at) => at !== undefined) ? Math.max(0, ...times) : undefined;
}

const withoutTokens = (text: string) => text.replace(/\{\w+-token\}|SWMTKN[\w-]+/g, '');

function performs(action: OutsideAction, act: LabAct): boolean {
  if (act.kind === 'chaos') return action.kind === 'chaos' && action.line === act.line;
  if (action.kind !== 'input') return false;
  const { input, node } = action;
  if (act.kind === 'script') {
    const isRun = input.kind === 'exec' && node === act.node;
    return isRun && withoutTokens(input.command) === withoutTokens(scriptCommand(act.text));
  }
  const isWritten = input.kind === 'write-file' && input.path === act.file.path;
  return isWritten && node === act.file.node && decodeUtf8(input.data) === act.file.text;
}

/**
 * Returns a hash of a run's cluster settings and first `count` inputs. It is used to verify that a student's
 * run begins with the saved run in the lab's `start` setting.
 */
export function beginningOf({ scenario, inputs }: SavedRun, count = inputs.length) {
  const first = inputs.slice(0, count).map(({ at, action }) => [at, action]);
  return { inputs: count, digest: new Fingerprint().text(toJson([scenario, first])).digest() };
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

/** Lists the inputs of a run in which the user pressed Enter in a terminal. */
export const returnsIn = ({ inputs }: Pick<SavedRun, 'inputs'>) =>
  inputs.flatMap(({ id, at, action }) =>
    action.kind === 'input' &&
    action.input.kind === 'terminal-data' &&
    action.input.data.includes('\r')
      ? { id, at, terminal: action.input.terminal }
      : [],
  );

/**
 * Hashes the times of a student's first commands, to detect copied runs. Two students never enter commands at
 * the same microseconds by chance.
 */
export function signatureOf(run: SavedRun, isOwn: (at: number) => boolean): string | undefined {
  const times = returnsIn(run)
    .filter(({ at }) => isOwn(at))
    .slice(0, SIGNATURE_LINES)
    .map(({ at }) => at);
  return times.length === 0 ? undefined : new Fingerprint().data(times).digest();
}

const SIGNATURE_LINES = 3;
