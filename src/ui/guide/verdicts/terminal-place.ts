/** Compares the prompt in a terminal with the place of a lesson's command. */
import { isEndless, type LabCommand } from '../../../labs/index.ts';
import {
  isNested,
  isOnNode,
  missingAt,
  openersOf,
  promptIn,
  type Missing,
} from '../../../labs/verdicts/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { currentLab } from '../../lab-state/lab-store.ts';
import { bringShell } from '../../lab-state/run-command.ts';
import { waitInCluster } from '../../state/cluster-waits.ts';
import { useCommands } from '../../state/command-store.ts';
import type { TerminalSession } from '../../terminal/terminal-session.ts';

const PATIENCE_MS = 3000;
/** A container can take ten seconds to stop. */
const STOPPING_MS = 12_000;
/** A command's trace arrives later than its output. */
const TRACE_MS = 300;
/** A database's client in a container's shell makes two nested prompts. */
const MAX_PROMPTS = 3;

const bare = (line = '') => line.replace(/[\s\\]/g, '');

/** A trace doesn't name its terminal, and a terminal misses a line that was typed ahead, so both are asked. */
function runningIn({ node, lastLine }: TerminalSession): string[] {
  const lines = (useCommands.getState().traces ?? [])
    .map(commandFacts)
    .filter((facts) => facts.node === node && facts.isTyped && facts.within === undefined)
    .flatMap(({ endedAt, lines }) => (endedAt === undefined && lines.at(-1)!.text) || []);
  const isKnown = lines.length === 0 || lines.some((line) => bare(line) === bare(lastLine));
  return isKnown && lastLine !== undefined ? [lastLine] : lines;
}

/**
 * Undefined if the command can be typed. A line that is typed ahead could reach any program, so a busy terminal
 * gets a few seconds. `onBusy` is called before that wait.
 */
export async function missingFor(
  command: LabCommand,
  onBusy?: () => void,
): Promise<Missing | undefined> {
  const session = bringShell(command);
  if (!isOnNode(command) && !isNested(command) && !command.isUnsure) return undefined;
  // Run interrupts such a command by itself.
  if (isOnNode(command) && !promptIn(session) && isEndless(session.lastLine ?? ''))
    return undefined;
  const openers = openersOf(currentLab());
  const missing = () => missingAt(session, runningIn(session), command, openers);
  if (missing() === 'idle') onBusy?.();
  await waitInCluster(() => missing() !== 'idle', PATIENCE_MS);
  await waitInCluster(() => missing() !== 'prompt', TRACE_MS);
  return missing();
}

/** Leaves one prompt after another, until the command's own or the node's is reached. */
export async function leavePrompts(command: LabCommand): Promise<void> {
  const session = bringShell(command);
  for (let i = 0; i < MAX_PROMPTS; i++) {
    const missing = await missingFor(command);
    if (missing !== 'exit' && missing !== 'program') return;
    // Ctrl-D leaves a shell and an interpreter alike, once Ctrl-U has emptied the line.
    await press(session, '\x15\x04', PATIENCE_MS);
  }
}

export const stopCommand = (command: LabCommand): Promise<void> =>
  press(bringShell(command), '\x03', STOPPING_MS);

async function press(session: TerminalSession, keys: string, ms: number): Promise<void> {
  const { received } = session;
  // After a running command any prompt is new, even one that follows `^C` on the same line.
  const wasBusy = !promptIn(session);
  session.type(keys);
  const isNewPrompt = () =>
    wasBusy || session.tail.slice(received - session.received).includes('\n');
  await waitInCluster(
    () => session.received > received && isNewPrompt() && !!promptIn(session),
    ms,
  );
}
