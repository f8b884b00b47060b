/** Compares the prompt in a terminal with the place of a lesson's command. */
import type { LabCommand } from '../../../labs';
import { isNested, isOnNode, promptIn } from '../../../labs/verdicts';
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
  if (isOnNode(command)) return promptIn(session) === 'other' ? 'exit' : undefined;
  if (!isNested(command) && !command.isUnsure) return undefined;
  await waitInCluster(() => promptIn(session) !== undefined, PATIENCE_MS);
  const prompt = promptIn(session);
  return prompt === 'other' ? undefined : prompt === 'node' ? 'prompt' : 'idle';
}

export async function leavePrompts(command: LabCommand): Promise<void> {
  const session = bringShell(command);
  for (let i = 0; i < MAX_PROMPTS && promptIn(session) === 'other'; i++) {
    // Ctrl-D leaves a shell and an interpreter alike, once Ctrl-U has emptied the line.
    session.type('\x15\x04');
    await waitInCluster(() => promptIn(session) === 'node', PATIENCE_MS);
  }
}
