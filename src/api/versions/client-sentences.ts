/**
 * Client error messages that a later release rewords. They are written in the wording of 20.10 where they are
 * raised, and translated where they are printed.
 */
import { valueIn, type ByRelease, type Release } from './release.ts';

const CLIENT_SENTENCES: ByRelease<readonly (readonly [was: string, is: string])[]> = {
  '20.10': [],
  '28': [
    [
      'Conflicting options: -a and -d',
      'conflicting options: cannot specify both --attach and --detach',
    ],
    [
      'Conflicting options: either specify --host or --context, not both',
      'conflicting options: cannot specify both --host and --context',
    ],
    [
      'conflicting options: either specify --name or provide positional arg, not both',
      'conflicting options: cannot specify a volume-name through both --name and as a positional arg',
    ],
    ['Container name cannot be empty', 'container name cannot be empty'],
    [
      'cannot use --docker or --kubernetes flags when --from is set',
      'cannot use --docker flag when --from is set',
    ],
    ['Please specify only one -H', 'Specify only one -H'],
    [
      'cowardly refusing to export to a terminal, please specify a file path',
      'cowardly refusing to export to a terminal, specify a file path',
    ],
    [
      '--password and --password-stdin are mutually exclusive',
      'conflicting options: cannot specify both --password and --password-stdin',
    ],
    [
      'Must provide --username with --password-stdin',
      'the --password-stdin option requires --username to be set',
    ],
  ],
};

/** Beginnings of messages that a release rewords, after the sentences above have been replaced. */
const CLIENT_OPENINGS: ByRelease<readonly (readonly [was: string, is: string])[]> = {
  '20.10': [],
  '29': [
    [
      'the input device is not a TTY',
      'cannot attach stdin to a TTY-enabled container because stdin is not a terminal',
    ],
    ['You cannot attach', 'cannot attach'],
    ['Error: No public port', 'no public port'],
    ['Error: failed to start containers', 'failed to start containers'],
    ['Error: no such service', 'no such service'],
    ['Error: Non-null Username Required', 'error: username is required'],
    ['Error: Password Required', 'error: password is required'],
    [
      'Error: Cannot perform an interactive login from a non TTY',
      'error: cannot perform an interactive login from a non-TTY',
    ],
    ...[
      'Specify only one',
      'Error parsing reference',
      'Error reading content from',
      'Error: No such object',
      'Error: This node is not part of a swarm',
      'Error: swarm is not locked',
      'docker: Invalid --security-opt',
      'When using secret driver',
      'Unknown mode',
      'Invalid option',
      'Compose file contains unsupported options',
    ].map((opening) => [opening, opening.toLowerCase()] as const),
  ],
};

/** Rewords an error message the way the given client release prints it. The message may span several lines. */
export function inWordsOf(release: Release, text: string): string {
  const sentences = new Map(valueIn(release, CLIENT_SENTENCES));
  const openings = valueIn(release, CLIENT_OPENINGS);
  return text
    .split('\n')
    .map((line) => sentences.get(line) ?? line)
    .map((line) => {
      const [was = '', is = ''] = openings.find(([opening]) => line.startsWith(opening)) ?? [];
      return is + line.slice(was.length);
    })
    .join('\n');
}
