/** `docker image prune`. */
import { PRUNE_SUMS_UP_NOTHING } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { humanSize } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, post } from '../../client.ts';
import { confirm, out } from '../../invocation.ts';
import type { Pruned } from '../container/prune.ts';

const question = (what: string) =>
  `WARNING! This will remove all ${what}.\nAre you sure you want to continue?`;
const DANGLING = question('dangling images');
const ALL = question('images without at least one container associated to them');

export function* pruneImages(
  all: boolean,
  filters: readonly (readonly [string, string])[],
): Sys<Pruned> {
  const dangling: [string, string] = ['dangling', all ? 'false' : 'true'];
  const answer = yield* post<{
    ImagesDeleted: { Untagged?: string; Deleted?: string }[] | null;
    SpaceReclaimed: number;
  }>('/images/prune', { query: { filters: encodeFilters([...filters, dangling]) } });
  const lines = (answer.ImagesDeleted ?? []).map((item) =>
    item.Untagged ? `untagged: ${item.Untagged}\n` : `deleted: ${item.Deleted ?? ''}\n`,
  );
  return {
    space: answer.SpaceReclaimed ?? 0,
    text: lines.length > 0 ? `Deleted Images:\n${lines.join('')}` : '',
  };
}

export const imagePrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  summary: 'Remove unused images',
  flags: [
    {
      name: 'all',
      short: 'a',
      type: 'bool',
      help: 'Remove all unused images, not just dangling ones',
    },
    { name: 'filter', type: 'filter', help: "Provide filter values (e.g. 'until=<timestamp>')" },
    { name: 'force', short: 'f', type: 'bool', help: 'Do not prompt for confirmation' },
  ],
  args: noArgs,
  *run({ flags }) {
    const all = flags.bool('all');
    let pruned: Pruned = { space: 0, text: '' };
    const agreed = flags.bool('force') || (yield* confirm(all ? ALL : DANGLING));
    if (!agreed && !inRelease(PRUNE_SUMS_UP_NOTHING)) return;
    if (agreed) pruned = yield* pruneImages(all, flags.list<[string, string]>('filter'));
    if (pruned.text !== '') yield* out(`${pruned.text}\n`);
    yield* out(`Total reclaimed space: ${humanSize(pruned.space)}\n`);
  },
};
