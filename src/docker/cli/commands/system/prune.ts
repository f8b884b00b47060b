/** `docker system prune`. */
import { PRUNE_WORDS } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { humanSize } from '../../../../lib/go-compat/index.ts';
import { encodeFilters, post } from '../../client.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { naturalCompare } from '../../format/text.ts';
import { confirm, out } from '../../invocation.ts';
import { pruneContainers } from '../container/prune.ts';
import { pruneImages } from '../image/prune.ts';
import { pruneNetworks } from '../network/prune.ts';
import { pruneVolumes } from '../volume/prune.ts';

export const systemPrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  summary: 'Remove unused data',
  flags: [
    {
      name: 'all',
      short: 'a',
      type: 'bool',
      help: 'Remove all unused images not just dangling ones',
    },
    { name: 'filter', type: 'filter', help: "Provide filter values (e.g. 'label=<key>=<value>')" },
    { name: 'force', short: 'f', type: 'bool', help: 'Do not prompt for confirmation' },
    { name: 'volumes', type: 'bool', help: 'Prune volumes' },
  ],
  args: noArgs,
  *run({ flags }) {
    const all = flags.bool('all');
    const volumes = flags.bool('volumes');
    const filters = flags.list<[string, string]>('filter');
    if (volumes && filters.some(([key]) => key === 'until'))
      throw new CliError('ERROR: The "until" filter is not supported with "--volumes"');
    if (!flags.bool('force') && !(yield* confirm(warning(all, volumes, filters)))) return;
    const pruned = [yield* pruneContainers(filters), yield* pruneNetworks(filters)];
    if (volumes) pruned.push(yield* pruneVolumes(filters));
    pruned.push(yield* pruneImages(all, filters));
    const cache = yield* post<{ CachesDeleted: string[] | null; SpaceReclaimed: number }>(
      '/build/prune',
      {
        query: {
          all: all ? 1 : undefined,
          filters: encodeFilters(filters) ?? '',
          'keep-storage': 0,
        },
      },
    );
    const deleted = cache.CachesDeleted ?? [];
    pruned.push({
      space: cache.SpaceReclaimed ?? 0,
      text: deleted.length > 0 ? `Deleted build cache objects:\n${deleted.join('\n')}\n` : '',
    });
    for (const { text } of pruned) if (text !== '') yield* out(`${text}\n`);
    const space = pruned.reduce((sum, item) => sum + item.space, 0);
    yield* out(`Total reclaimed space: ${humanSize(space)}\n`);
  },
};

function warning(
  all: boolean,
  volumes: boolean,
  filters: readonly (readonly [string, string])[],
): string {
  const words = inRelease(PRUNE_WORDS);
  const items = [
    'all stopped containers',
    'all networks not used by at least one container',
    ...(volumes ? [`${words.systemVolumes} not used by at least one container`] : []),
    all ? 'all images without at least one container associated to them' : 'all dangling images',
    all ? 'all build cache' : words.cache,
  ];
  let text = `WARNING! This will remove:\n${items.map((item) => `  - ${item}\n`).join('')}\n`;
  // The confirmation prompt lists only the filters that the client recognizes.
  const known = filters.filter(([key]) => ['label', 'label!', 'until'].includes(key));
  if (known.length > 0) {
    const asked = new Set(known.map(([key, value]) => `${key}=${value}`));
    const list = [...asked]
      .toSorted(naturalCompare)
      .map((item) => `  - ${item}\n`)
      .join('');
    text += `  Items to be pruned will be filtered with:\n${list}\n`;
  }
  return `${text}Are you sure you want to continue?`;
}
