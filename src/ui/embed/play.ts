/** The script driver for an embedded cluster's initial commands, and for its `play` method. */
import { SECOND_US } from '../../lib/base/index.ts';
import { failureText, playAction, type ScriptDriver } from '../../host/run/play-script.ts';
import { scriptCommand } from '../../labs/index.ts';
import { isStrict, misplacedMark, parseTalkScript } from '../../labs/format/talk-script.ts';
import { parseCheck, problemText } from '../../labs/texts.ts';
import { commandFacts, failureOf, nodeNamed, type CommandFacts } from '../../model/index.ts';
import { scriptReads } from '../lab-state/script-reads.ts';
import { simulated } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { sleep, syncState } from '../state/cluster-waits.ts';
import { useCommands } from '../state/command-store.ts';
import { sessionOf, typeLine } from './hands.ts';
import { noteScripted } from './reader-input.ts';
import { surpriseIn } from './talk/surprise.ts';
import { pass, waitFor } from './wait-for.ts';

/** The timeout for a wait, in seconds of virtual time. */
const PATIENCE_S = 300;
const POLL_MS = 20;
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

const lastTraceId = () => useCommands.getState().traces?.at(-1)?.id ?? 0;

/** The command that was typed after the trace `before`. An earlier simulator build reports none. */
async function typedAfter(before: number) {
  await syncState();
  const later = useCommands.getState().traces?.filter(({ id }) => id > before);
  return later?.map(commandFacts).findLast(({ isTyped }) => isTyped);
}

/** A seek back to the time before a script would keep an input of that very instant. */
async function leaveInstant(signal: AbortSignal): Promise<void> {
  const { now } = await simulated().clock();
  do await sleep(POLL_MS);
  while ((await simulated().clock()).now === now && !signal.aborted);
  signal.throwIfAborted();
}

/** Whatever follows a failed fault would be false, so that always ends a script. */
function checkFault(facts: CommandFacts): void {
  const failure = failureOf(facts);
  if (failure && /^\s*chaos\s/.test(failure.text) && CHAOS_ERRORS.includes(failure.status ?? 0))
    throw new Error(failure.error.trim().split('\n')[0]);
}

/** `mustEnd`: a command fails if its prompt doesn't return. */
const driverOn = (defaultNode: string, signal: AbortSignal, mustEnd: boolean): ScriptDriver => ({
  ...scriptReads(),
  now: () => useCluster.getState().clock.now,
  timing: { patienceUs: PATIENCE_S * SECOND_US },
  type: async (line) => (await typeLine(line, signal)) || !mustEnd,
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
      return void (await typeLine({ shell, text: `chaos ${line}`, typed: 'shell' }, signal));
    noteScripted(`chaos ${line}`);
    const { exitCode, text } = await simulated().chaos(line);
    return { isOk: exitCode === 0, text };
  },
  sleep: ({ us }) => pass(us),
  until: ({ sentence }) => waitFor(sentence, PATIENCE_S, parseCheck(sentence)),
});

export interface Rules {
  /** The format of the talk that has the script. */
  readonly format: number;
  /** If set, this gets each command that fails unexpectedly, and the script goes on. */
  readonly onSurprise?: (message: string) => void;
}

/**
 * Rejects at the first line that fails. A `wait` for anything but a condition waits until that text is printed.
 */
export async function play(commands: string, defaultNode: string, rules: Rules): Promise<void> {
  const { format, onSurprise } = rules;
  const { signal } = plays;
  const canceled = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason as Error)),
  );
  // A script may have ended long before its signal.
  canceled.catch(() => undefined);
  const lines = parseTalkScript(commands, format, defaultNode, shells);
  if (lines.length > 0) await leaveInstant(signal);
  for (const line of lines) {
    const { at, value, isMeantToFail } = line;
    // untranslated: an error of the embed API
    const placed = (text: string) => `line ${at + 1}: ${text}`;
    try {
      if (value.kind === 'invalid') throw new Error(problemText(value.problem));
      if (misplacedMark(line)) throw new Error(misplacedMark(line));
      const before = lastTraceId();
      const played = playAction(value, driverOn(defaultNode, signal, !onSurprise));
      const failure = await Promise.race([canceled, played]);
      if (failure) throw new Error(failureText(failure));
      if (value.kind !== 'command' && value.kind !== 'chaos') continue;
      const facts = await Promise.race([canceled, typedAfter(before)]);
      if (facts && !isMeantToFail) checkFault(facts);
      const surprise = facts && value.kind === 'command' && surpriseIn(facts, isMeantToFail);
      if (!surprise || !(isStrict(format) || surprise.isMistake)) continue;
      if (!onSurprise) throw new Error(surprise.text);
      onSurprise(placed(surprise.text));
    } catch (error) {
      throw new Error(placed((error as Error).message), { cause: error });
    }
  }
}
