/**
 * Client error messages that a later release rewords. They are written in the wording of 20.10 where they are
 * raised, and translated where they are printed.
 */
import { valueIn, type ByRelease, type Release } from './release';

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

/** Rewords an error message the way the given client release prints it. The message may span several lines. */
export function inWordsOf(release: Release, text: string): string {
  const sentences = new Map(valueIn(release, CLIENT_SENTENCES));
  return text
    .split('\n')
    .map((line) => sentences.get(line) ?? line)
    .join('\n');
}
