/** Version differences in the client's commands, flags and help layout. */
import type { CommandChange } from './command-change.ts';
import { CHANGES_28 } from './commands-28.ts';
import { CHANGES_29 } from './commands-29.ts';
import type { ByRelease } from './release.ts';

/** Each release's command changes, keyed by the words after `docker`; '' is `docker` itself. */
export const COMMAND_CHANGES: ByRelease<Readonly<Record<string, CommandChange>>> = {
  '20.10': {
    compose: { isMissing: true },
    buildx: { isMissing: true },
    'buildx bake': { isMissing: true },
    'context show': { isMissing: true },
    'stack config': { isMissing: true },
    'volume update': { isMissing: true },
  },
  '28': CHANGES_28,
  '29': CHANGES_29,
};

interface HelpLayout {
  /** The text printed before "Usage:" when help was requested. */
  readonly start: string;
  /** Commands that `docker --help` lists first, in this order. */
  readonly common: readonly string[];
  /** Swarm command groups, which the help lists separately. */
  readonly swarm: readonly string[];
  /** Whether global options come before the commands, or after them under their own heading. */
  readonly globalOptions: 'first' | 'last';
  readonly guides: string;
  /** The way aliases are listed: as single words, or as full commands. */
  readonly aliases: 'words' | 'commands';
}

export const HELP_LAYOUT: ByRelease<HelpLayout> = {
  '20.10': {
    start: '\n',
    common: [],
    swarm: [],
    globalOptions: 'first',
    guides:
      'To get more help with docker, check out our guides at https://docs.docker.com/go/guides/',
    aliases: 'words',
  },
  '28': {
    start: '',
    common: [
      'run',
      'exec',
      'ps',
      'build',
      'bake',
      'pull',
      'push',
      'images',
      'login',
      'logout',
      'search',
      'version',
      'info',
    ],
    swarm: ['config', 'node', 'secret', 'service', 'stack', 'swarm'],
    globalOptions: 'last',
    guides: 'For more help on how to use Docker, head to https://docs.docker.com/go/guides/',
    aliases: 'commands',
  },
};

/**
 * Commands that the help lists only on an unlocked swarm manager, or only on a swarm member. Older releases
 * always list all of them.
 */
export const LISTED_IN_SWARM: ByRelease<{
  readonly managers: readonly string[];
  readonly members: readonly string[];
}> = {
  '20.10': { managers: [], members: [] },
  '28': {
    managers: [
      'config',
      'node',
      'secret',
      'service',
      'stack',
      'swarm ca',
      'swarm join-token',
      'swarm unlock',
      'swarm unlock-key',
      'swarm update',
      'volume update',
    ],
    members: ['swarm leave'],
  },
};
