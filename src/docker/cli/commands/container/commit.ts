/** `docker container commit` (docker/cli: cli/command/container/commit.go). */
import type { Command } from '../../command.ts';
import { between } from '../../command.ts';
import {
  familiarString,
  isReferenceError,
  parseReference,
  withDefaultTag,
} from '../../../../api/index.ts';
import { post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { checkedName } from '../../object-path.ts';
import { referenceError } from '../image/names.ts';
import { inRelease } from '../../release.ts';

export const containerCommit: Command = {
  kind: 'command',
  name: 'commit',
  usage: '[OPTIONS] CONTAINER [REPOSITORY[:TAG]]',
  summary: "Create a new image from a container's changes",
  flags: [
    {
      name: 'author',
      short: 'a',
      type: 'string',
      help: 'Author (e.g., "John Hannibal Smith <hannibal@a-team.com>")',
    },
    {
      name: 'change',
      short: 'c',
      type: 'list',
      help: 'Apply Dockerfile instruction to the created image',
    },
    { name: 'message', short: 'm', type: 'string', help: 'Commit message' },
    {
      name: 'pause',
      short: 'p',
      type: 'bool',
      help: 'Pause container during commit (default true)',
      preset: 'true',
    },
  ],
  flagsEndAtArgs: true,
  args: between(1, 2),
  completes: ['container', 'none'],
  *run({ args, flags }) {
    const [container = '', text = ''] = args;
    if (flags.changed('pause') && flags.changed('no-pause'))
      throw new CliError('conflicting options: --no-pause and --pause cannot be used together');
    const { Id } = yield* post<{ readonly Id: string }>('/commit', {
      query: {
        ...nameQuery(text),
        container: checkedName('container', container),
        comment: flags.text('message'),
        author: flags.text('author'),
        changes: flags.list('change'),
        pause: flags.bool('pause') && !flags.bool('no-pause') ? undefined : '0',
      },
    });
    yield* line(Id);
  },
};

/** Splits a name into repository and tag, as the API expects. */
export function nameQuery(text: string): { readonly repo: string; readonly tag: string } {
  if (text === '') return { repo: '', tag: '' };
  const problem = referenceError(text);
  if (problem !== undefined) throw new CliError(problem);
  const reference = parseReference(text, { inRelease });
  if (isReferenceError(reference)) throw new CliError(reference.referenceError);
  if (reference.digest !== undefined)
    throw new CliError('refusing to create a tag with a digest reference');
  const name = familiarString(withDefaultTag(reference));
  const colon = name.lastIndexOf(':');
  return { repo: name.slice(0, colon), tag: name.slice(colon + 1) };
}
