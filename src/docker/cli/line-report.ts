/** The client's report of how it understood its command line, for the command's trace. */
import type { DockerLine } from '../../api/index.ts';
import type { Group } from './command.ts';

export function unknownCommand({ commands }: Group, word: string): DockerLine['usage'] {
  const known = commands.flatMap((item) => [
    item.name,
    ...((item.kind === 'command' && item.aliases) || []),
  ]);
  return { kind: 'unknown-command', word, known };
}
