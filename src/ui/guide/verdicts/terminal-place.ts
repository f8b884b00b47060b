/** Compares the prompt in a terminal with the place of a lesson's command. */
import type { LabCommand } from '../../../labs';
import { isNested, isOnNode, promptAfter, promptIn } from '../../../labs/verdicts';
import { bringShell } from '../../lesson/run-command';
import { waitInCluster } from '../../state/cluster-waits';

/** The step that has to come first: opening a prompt, leaving one, or ending a running command. */
export type Missing = 'prompt' | 'exit' | 'idle';

const PATIENCE_MS = 3000;
/** A database's client in a container's shell makes two nested prompts. */
const MAX_PROMPTS = 3;

/** Undefined if the command can be typed. A line that is typed ahead would go to whichever prompt comes next. */
export async function missingFor(command: LabCommand): Promise<Missing | undefined> {
  const session = bringShell(command);
  const isOuter = isOnNode(command);
  if (!isOuter && !isNested(command) && !command.isUnsure) return undefined;
  const isUndecided = () =>
    promptIn(session) === undefined && (!isOuter || !!promptAfter(session.lastLine ?? ''));
  await waitInCluster(() => !isUndecided(), PATIENCE_MS);
  if (isUndecided()) return 'idle';
  const isAtOther = promptIn(session) === 'other';
  if (isOuter) return isAtOther ? 'exit' : undefined;
  return isAtOther ? undefined : 'prompt';
}

export async function leavePrompts(command: LabCommand): Promise<void> {
  const session = bringShell(command);
  for (let i = 0; i < MAX_PROMPTS && promptIn(session) === 'other'; i++) {
    // Ctrl-D leaves a shell and an interpreter alike, once Ctrl-U has emptied the line.
    session.type('\x15\x04');
    await waitInCluster(() => promptIn(session) === 'node', PATIENCE_MS);
  }
}
