/** `docker images`. */
import type { ImageSummary } from '../../../../api';
import type { Command } from '../../command';
import { atMost } from '../../command';
import { encodeFilters, get } from '../../client';
import { CliError } from '../../errors';
import type { FlagSet } from '../../flags';
import { printRows } from '../../format/formatter';
import { listFormat } from '../../format/list-format';
import { nowSeconds } from '../../invocation';
import { printImageTree } from './tree'; // deferred
import { imageColumns, imageFormats, imageRows } from './format';

export const imageLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS] [REPOSITORY[:TAG]]',
  summary: 'List images',
  aliases: ['list'],
  flags: [
    {
      name: 'all',
      short: 'a',
      type: 'bool',
      help: 'Show all images (default hides intermediate images)',
    },
    { name: 'digests', type: 'bool', help: 'Show digests' },
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Pretty-print images using a Go template' },
    { name: 'no-trunc', type: 'bool', help: "Don't truncate output" },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only show image IDs' },
  ],
  args: atMost(1),
  completes: ['image', 'none'],
  *run(c) {
    const { flags, args } = c;
    const filters = [...flags.list<[string, string]>('filter')];
    if (args[0] !== undefined && args[0] !== '') filters.push(['reference', args[0]]);
    const isTree = flags.bool('tree');
    if (isTree) refuseBeside(flags);
    const all = flags.bool('all');
    const images = yield* get<ImageSummary[]>('/images/json', {
      query: {
        all: all ? 1 : undefined,
        filters: encodeFilters(filters),
        manifests: isTree ? 1 : undefined,
      },
    });
    if (isTree) return yield* printImageTree(images, all);
    const digests = flags.bool('digests');
    const requested = yield* listFormat(c, imageFormats(digests));
    const lacksDigest =
      digests && requested.startsWith('table') && !requested.includes('{{.Digest}}');
    const format = lacksDigest ? `${requested}\t{{.Digest}}` : requested;
    const trunc = !flags.bool('no-trunc');
    const asked = digests || format.includes('{{.Digest}}');
    const rows = imageRows(images, trunc, asked, yield* nowSeconds());
    yield* printRows(imageColumns, rows, format);
  },
};

function refuseBeside(flags: FlagSet): void {
  const refused = { quiet: 'quiet', 'no-trunc': 'no-trunc', digests: 'show-digest' };
  for (const [name, told] of Object.entries({ ...refused, format: 'format' })) {
    const isGiven = name === 'format' ? flags.text(name) !== '' : flags.bool(name);
    if (isGiven) throw new CliError(`--${told} is not yet supported with --tree`);
  }
}
