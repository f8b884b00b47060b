/** Differences in the commands and flags of buildx 0.34 and Compose 5.5, the plugins of Docker 29. */
import type { CommandChange } from './command-change.ts';
import { LIST_FORMAT } from './commands-28.ts';

/** Simulated builders report their status at once, so they never reach this timeout. */
const TIMEOUT: CommandChange = {
  added: [
    {
      name: 'timeout',
      type: 'duration',
      help: 'Override the default timeout for loading builder status (default 20s)',
    },
  ],
};
const POLICY = { name: 'policy', type: 'stringArray', notice: 'option' } as const;
const POLICY_OPTIONS = 'disabled=true|false][,strict=true|false][,log-level=level]';

export const PLUGIN_CHANGES_29: Readonly<Record<string, CommandChange>> = {
  'buildx bake': {
    added: [
      { ...POLICY, help: `Global policy evaluation options (format: "[${POLICY_OPTIONS}")` },
      { name: 'var', type: 'stringArray', help: 'Set a variable value (e.g., "name=value")' },
    ],
  },
  'buildx build': {
    help: {
      push: 'Shorthand for "--output=type=registry,unpack=false"',
      tag: 'Image identifier (format: "[registry/]repository[:tag]")',
    },
    added: [
      {
        ...POLICY,
        help: `Policy configuration (format: "filename=path[,filename=path][,reset=true|false][,${POLICY_OPTIONS}")`,
      },
    ],
  },
  'buildx create': TIMEOUT,
  'buildx dap': { isMissing: false },
  'buildx du': TIMEOUT,
  'buildx history trace': { isMissing: false },
  'buildx imagetools create': {
    added: [
      {
        name: 'metadata-file',
        type: 'string',
        help: 'Write create result metadata to a file',
        notice: 'option',
      },
    ],
  },
  'buildx inspect': TIMEOUT,
  'buildx ls': TIMEOUT,
  'buildx policy': { isMissing: false },
  'buildx prune': TIMEOUT,
  'buildx rm': TIMEOUT,
  compose: { nameWidth: 'docker-cli-plugin-hooks'.length },
  'compose bridge convert': {
    added: [
      {
        name: 'yes',
        short: 'y',
        type: 'bool',
        help: 'Assume "yes" to the output directory overwrite prompt. For scripts/CI, where no interactive confirmation is possible',
      },
    ],
  },
  'compose ps': {
    gone: ['format'],
    added: [{ name: 'format', type: 'string', help: LIST_FORMAT }],
  },
  'compose run': {
    hidden: ['no-TTY'],
    added: [
      {
        name: 'no-tty',
        short: 'T',
        type: 'bool',
        help: 'Disable pseudo-TTY allocation (default: auto-detected) (default true)',
      },
    ],
  },
  'compose start': {
    added: [
      {
        name: 'wait',
        type: 'bool',
        help: 'Wait for services to be running|healthy. Implies detached mode.',
      },
      {
        name: 'wait-timeout',
        type: 'int',
        help: 'Maximum duration in seconds to wait for the project to be running|healthy',
      },
    ],
  },
};
