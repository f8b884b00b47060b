/** buildx commands that only have help, because they need a desktop, a debugger or a policy engine. */
import { anyArgs, type Command, type Group } from '../../command.ts';
import { notSimulated } from '../../errors.ts';
import { GROUP_FLAGS, buildxCommand } from './flags.ts';

export function unsimulated(
  name: string,
  usage: string,
  summary: string,
  flags: Command['flags'] = [],
): Command {
  return buildxCommand({
    name,
    usage,
    summary,
    flags,
    args: anyArgs,
    // eslint-disable-next-line require-yield
    *run({ path }) {
      throw notSimulated(path);
    },
  });
}

export const buildxDap: Group = {
  kind: 'group',
  name: 'dap',
  summary: 'Start debug adapter protocol compatible debugger',
  flags: GROUP_FLAGS,
  commands: [unsimulated('build', '[OPTIONS] PATH | URL | -', 'Start a build')],
};

export const buildxPolicy: Group = {
  kind: 'group',
  name: 'policy',
  summary: 'Commands for working with build policies',
  flags: GROUP_FLAGS,
  commands: [
    unsimulated('eval', '[OPTIONS] source', 'Evaluate policy for a source', [
      { name: 'fields', type: 'strings', help: 'Fields to evaluate' },
      {
        name: 'file',
        short: 'f',
        type: 'string',
        help: 'Policy filename to evaluate (default "Dockerfile")',
      },
      { name: 'platform', type: 'string', help: 'Target platform for policy evaluation' },
      { name: 'print', type: 'bool', help: 'Print policy output' },
    ]),
    unsimulated('test', '<path>', 'Run policy tests', [
      {
        name: 'filename',
        type: 'string',
        help: 'Name of the Dockerfile to validate (default "Dockerfile")',
      },
      { name: 'run', type: 'string', help: 'Run only tests with name containing this substring' },
    ]),
  ],
};
