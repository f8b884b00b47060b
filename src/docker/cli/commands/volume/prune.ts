/** `docker volume prune`. */
import { PRUNE_SUMS_UP_NOTHING, PRUNE_WORDS } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { humanSize } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { confirm, out } from '../../invocation.ts';
import type { Pruned } from '../container/prune.ts';

const warning = (what: string) =>
  `WARNING! This will remove ${what} not used by at least one container.\n` +
  'Are you sure you want to continue?';

export function* pruneVolumes(filters: readonly (readonly [string, string])[]): Sys<Pruned> {
  const answer = yield* post<{ VolumesDeleted: string[] | null; SpaceReclaimed: number }>(
    '/volumes/prune',
    { query: { filters: encodeFilters(filters) } },
  );
  const names = answer.VolumesDeleted ?? [];
  const text = names.map((name) => `${name}\n`).join('');
  return {
    space: answer.SpaceReclaimed ?? 0,
    text: names.length > 0 ? `Deleted Volumes:\n${text}` : '',
  };
}

export const volumePrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  summary: 'Remove all unused local volumes',
  flags: [
    { name: 'filter', type: 'filter', help: "Provide filter values (e.g. 'label=<label>')" },
    { name: 'force', short: 'f', type: 'bool', help: 'Do not prompt for confirmation' },
  ],
  args: noArgs,
  *run({ flags }) {
    const all = flags.bool('all');
    const asked = flags.list<[string, string]>('filter');
    if (all && asked.some(([key]) => key === 'all'))
      throw new CliError('conflicting options: cannot specify both --all and --filter all=1');
    const filters = [...asked, ...(all ? [['all', 'true'] as const] : [])];
    let pruned: Pruned = { space: 0, text: '' };
    const agreed =
      flags.bool('force') ||
      (yield* confirm(warning(all ? 'all local volumes' : inRelease(PRUNE_WORDS).volumes)));
    if (!agreed && !inRelease(PRUNE_SUMS_UP_NOTHING)) return;
    if (agreed) pruned = yield* pruneVolumes(filters);
    if (pruned.text !== '') yield* out(`${pruned.text}\n`);
    yield* out(`Total reclaimed space: ${humanSize(pruned.space)}\n`);
  },
};
