/** Which commands and flags the client has, and how its help is laid out. */
import type { CommandChange } from './command-change';
import { CHANGES_28 } from './commands-28';
import type { ByRelease } from './release';

/** By the words behind `docker`; '' is `docker` itself. */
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
};

interface HelpLayout {
  /** Before "Usage:" where somebody asked for help. */
  readonly start: string;
  /** Commands that `docker --help` lists first, in this order. */
  readonly common: readonly string[];
  /** Groups that it lists apart. */
  readonly swarm: readonly string[];
  /** Global options stand before the commands, or behind them under a title of their own. */
  readonly globalOptions: 'first' | 'last';
  readonly guides: string;
  /** The names of a command: its other words, or all the ways to type it. */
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
      ...['run', 'exec', 'ps', 'build', 'bake', 'pull', 'push', 'images', 'login', 'logout'],
      ...['search', 'version', 'info'],
    ],
    swarm: ['config', 'node', 'secret', 'service', 'stack', 'swarm'],
    globalOptions: 'last',
    guides: 'For more help on how to use Docker, head to https://docs.docker.com/go/guides/',
    aliases: 'commands',
  },
};

/**
 * What help lists only on a manager of a swarm that is not locked, and what only on a member; all of it always
 * before that.
 */
export const LISTED_IN_SWARM: ByRelease<{
  readonly managers: readonly string[];
  readonly members: readonly string[];
}> = {
  '20.10': { managers: [], members: [] },
  '28': {
    managers: [
      ...['config', 'node', 'secret', 'service', 'stack'],
      ...['swarm ca', 'swarm join-token', 'swarm unlock', 'swarm unlock-key', 'swarm update'],
      'volume update',
    ],
    members: ['swarm leave'],
  },
};
