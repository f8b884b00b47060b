/** The script driver for an embedded cluster's initial commands, and for its `play` method. */
import { SECOND_US } from '../../lib/base/index.ts';
import { failureText, playAction, type ScriptDriver } from '../../host/run/play-script.ts';
import { scriptCommand } from '../../labs/index.ts';
import { parseCheck, parseScript, problemText } from '../../labs/texts.ts';
import { commandFacts, failureOf, nodeNamed } from '../../model/index.ts';
import { scriptReads } from '../lab-state/script-reads.ts';
import { simulated } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { syncState } from '../state/cluster-waits.ts';
import { useCommands } from '../state/command-store.ts';
import { sessionOf, typeLine } from './hands.ts';
import { noteScripted } from './reader-input.ts';
import { pass, waitFor } from './wait-for.ts';

/** The timeout for a wait, in seconds of virtual time. */
const PATIENCE_S = 300;
const shells: string[] = [];

/** The exit statuses of a fault that can't be injected, and of a wrong usage. */
const CHAOS_ERRORS = [1, 2];

let plays = new AbortController();

/** Stops the scripts that are playing. */
export function cancelPlays(): void {
  // untranslated: an error of the embed API
  plays.abort(new Error('a seek canceled the script'));
  plays = new AbortController();
}

/** A slide may want to show a command's error, but what follows a failed fault would be false. */
async function typeChecked(line: Parameters<typeof typeLine>[0], signal: AbortSignal) {
  const before = useCommands.getState().traces?.at(-1)?.id;
  await typeLine(line, signal);
  if (!/^\s*chaos\s/.test(line.text)) return;
  await syncState();
  const trace = useCommands.getState().traces?.at(-1);
  const failure = trace && trace.id !== before ? failureOf(commandFacts(trace)) : undefined;
  if (failure?.text.includes('chaos') && CHAOS_ERRORS.includes(failure.status ?? 0))
    throw new Error(failure.error.trim().split('\n')[0]);
}

const driverOn = (defaultNode: string, signal: AbortSignal): ScriptDriver => ({
  ...scriptReads(),
  now: () => useCluster.getState().clock.now,
  timing: { patienceUs: PATIENCE_S * SECOND_US },
  type: (line) => typeChecked(line, signal),
  press({ shell, key }) {
    signal.throwIfAborted();
    sessionOf(shell.node, shell.slot).type(key);
  },
  exec: async ({ node, text }) =>
    (await simulated().attempt({ node, command: scriptCommand(text) })).exitCode === 0,
  // The reader sees the fault being typed, unless an earlier one has stopped that node.
  async chaos({ line }) {
    signal.throwIfAborted();
    const shell = { node: defaultNode };
    const own = nodeNamed(currentModel(), defaultNode);
    if (own && own.power !== 'off')
      return typeChecked({ shell, text: `chaos ${line}`, typed: 'shell' }, signal);
    noteScripted(`chaos ${line}`);
    const { exitCode, text } = await simulated().chaos(line);
    return { isOk: exitCode === 0, text };
  },
  sleep: ({ us }) => pass(us),
  until: ({ sentence }) => waitFor(sentence, PATIENCE_S, parseCheck(sentence)),
});

/**
 * Rejects at the first line that fails. A `wait` for anything but a condition waits until that text is printed.
 */
export async function play(commands: string, defaultNode: string): Promise<void> {
  const lines = commands.split('\n').map((line) => line.trimEnd());
  const { signal } = plays;
  const canceled = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason as Error)),
  );
  // A script may have ended long before its signal.
  canceled.catch(() => undefined);
  for (const { at, value } of parseScript(lines, { defaultNode, shells, hasOwnConditions: true })) {
    try {
      if (value.kind === 'invalid') throw new Error(problemText(value.problem));
      const played = playAction(value, driverOn(defaultNode, signal));
      const failure = await Promise.race([canceled, played]);
      if (failure) throw new Error(failureText(failure));
    } catch (error) {
      // untranslated: an error of the embed API
      throw new Error(`line ${at + 1}: ${(error as Error).message}`, { cause: error });
    }
  }
}
