/** `docker images`. */
import type { ImageSummary } from '../../../../api/index.ts';
import { IMAGE_TREE_IS_DEFAULT } from '../../../../api/versions/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atMost } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { readConfig } from '../../config-file.ts';
import { CliError } from '../../errors.ts';
import type { FlagSet } from '../../flags.ts';
import { printRows } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { err, nowSeconds, type Invocation } from '../../invocation.ts';
import { inRelease } from '../../release.ts';
import { isUntagged, printImageTree } from './tree.ts';
import { imageColumns, imageFormats, imageRows } from './format.ts';

/** Subcommands of `docker image`, which people often type after `docker images`. */
const SUBCOMMAND = /^(build|history|import|inspect|list|load|ls|prune|pull|push|rm|save|tag)$/;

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
    const tableFlag = tableFlagIn(flags);
    if (flags.bool('tree') && tableFlag)
      throw new CliError(`--${tableFlag} is not yet supported with --tree`);
    const isModern = inRelease(IMAGE_TREE_IS_DEFAULT);
    const isTree =
      flags.bool('tree') || (isModern && !tableFlag && !(yield* readConfig(c.env))['imagesFormat']);
    const all = flags.bool('all');
    const listed = yield* get<ImageSummary[]>('/images/json', {
      query: {
        all: all ? 1 : undefined,
        filters: encodeFilters(filters),
        manifests: isTree ? 1 : undefined,
      },
    });
    const dangling = filters.filter(([key]) => key === 'dangling').map(([, value]) => value);
    const showsUntagged = !isModern || all || (dangling.length > 0 && !dangling.includes('false'));
    const images = listed.filter((image) => showsUntagged || !isUntagged(image));
    yield* isTree ? printImageTree(c, images) : printTable(c, images);
    if (isModern && images.length === 0 && c.path === 'docker images' && SUBCOMMAND.test(c.name))
      yield* err(`No images found matching "${c.name}": did you mean "docker image ${c.name}"?\n`);
  },
};

function* printTable(c: Invocation, images: readonly ImageSummary[]): Sys<void> {
  const { flags } = c;
  const digests = flags.bool('digests');
  const requested = yield* listFormat(c, imageFormats(digests));
  const lacksDigest =
    digests && requested.startsWith('table') && !requested.includes('{{.Digest}}');
  const format = lacksDigest ? `${requested}\t{{.Digest}}` : requested;
  const trunc = !flags.bool('no-trunc');
  const asked = digests || format.includes('{{.Digest}}');
  const rows = imageRows(images, trunc, asked, yield* nowSeconds());
  yield* printRows(imageColumns, rows, format);
}

/** The first given flag that only the classic table supports, as its error message spells it. */
function tableFlagIn(flags: FlagSet): string | undefined {
  if (flags.bool('quiet')) return 'quiet';
  if (flags.bool('no-trunc')) return 'no-trunc';
  if (flags.bool('digests')) return 'show-digest';
  return flags.text('format') === '' ? undefined : 'format';
}
