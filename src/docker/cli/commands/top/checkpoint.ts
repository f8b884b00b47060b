/** `docker checkpoint`: available only on a daemon with experimental features, which ours lacks. */
import { atLeast, type Command } from '../../command.ts';

const COMMANDS = ['create', 'ls', 'list', 'rm', 'remove'];

export const checkpoint: Command = {
  kind: 'command',
  name: 'checkpoint',
  usage: 'COMMAND',
  summary: 'Manage checkpoints',
  flags: [],
  args: atLeast(0),
  flagsEndAtArgs: true,
  hidden: true,
  refusal([name = '']) {
    const path = COMMANDS.includes(name) ? `docker checkpoint ${name}` : 'docker checkpoint';
    const needs = 'on a Docker daemon with experimental features enabled';
    return `${path} is only supported ${needs}`;
  },
  *run() {
    // Never called, because the command is rejected before it can run.
  },
};
