/** The command behind a question, and its error. A build's containers keep no log, so only it has their output. */
import { SECOND_US } from '../../../lib/base/index.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import type { Subject } from '../chain.ts';
import { failedPart } from '../host/commands.ts';
import type { Inquiry } from '../inquiry.ts';

/** The most time between the end of a container and that of the client that waited for it. */
const ENDS_WITHIN_US = 5 * SECOND_US;

export async function commandBehind(q: Inquiry, subject: Subject, node: string) {
  const { type, name } = subject;
  return type === 'container'
    ? endedWith(q, subject.node ?? node, name)
    : q.source.commands?.find(({ id }) => type === 'command' && String(id) === name);
}

export const errorOf = (command: CommandFacts | undefined): string =>
  (command && partOf(command)?.error) ?? '';

function partOf(command: CommandFacts) {
  const { line, call } = failedPart(command);
  return call ?? (line && { ...line, endedAt: command.endedAt });
}

/** The `docker` command that failed with a container's exit status, nearest in time to that exit. */
async function endedWith(q: Inquiry, node: string, name: string | undefined) {
  const { commands = [], now } = q.source;
  const state = (await q.container(node, name))?.State;
  if (!state?.ExitCode || !now) return undefined;
  // The engine dates the exit by its own clock, so only the exit's age carries over.
  const { SystemTime = '' } = (await q.json<{ SystemTime?: string }>(node, '/info')) ?? {};
  const exitAt = now() - (Date.parse(SystemTime) - Date.parse(state.FinishedAt)) * 1000;
  const distance = (command: CommandFacts) =>
    Math.abs((partOf(command)?.endedAt ?? Infinity) - exitAt);
  return commands
    .filter((each) => each.node === node && each.programs.at(-1)?.includes('docker'))
    .filter((each) => partOf(each)?.status === state.ExitCode && distance(each) < ENDS_WITHIN_US)
    .sort((a, b) => distance(a) - distance(b))[0];
}
