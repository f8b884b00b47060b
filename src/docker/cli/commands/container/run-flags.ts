/** The flags of `docker run`. Explanations read them without loading the rest of the client. */
import type { Flag } from '../../command.ts';
import { FlagError, parseFlags, type ParsedLine } from '../../flags.ts';
import { CONTAINER_FLAGS } from './flags.ts';

export const RUN_FLAGS: readonly Flag[] = [
  ...CONTAINER_FLAGS,
  {
    name: 'detach',
    short: 'd',
    type: 'bool',
    help: 'Run container in background and print container ID',
  },
  {
    name: 'detach-keys',
    type: 'string',
    help: 'Override the key sequence for detaching a container',
  },
  {
    name: 'pull',
    type: 'string',
    help: 'Pull image before running ("always"|"missing"|"never") (default "missing")',
    preset: 'missing',
  },
  {
    name: 'sig-proxy',
    type: 'bool',
    help: 'Proxy received signals to the process (default true)',
    preset: 'true',
  },
];

/** Undefined if `docker run` would reject the flags that the words start with. */
export function parseRunFlags(words: readonly string[]): ParsedLine | undefined {
  try {
    return parseFlags(RUN_FLAGS, words, true);
  } catch (error) {
    if (error instanceof FlagError) return undefined;
    throw error;
  }
}
