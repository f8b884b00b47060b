/**
 * `docker compose bridge`. In real Compose, it runs transformer images that convert a Compose file to other
 * formats, such as Kubernetes manifests.
 */
import type { ImageSummary } from '../../../../api/index.ts';
import { humanSize } from '../../../../lib/go-compat/index.ts';
import { shortId } from '../../format/text.ts';
import { encodeFilters, get } from '../../client.ts';
import type { Command, Flag, Group } from '../../command.ts';
import { anyArgs } from '../../command.ts';
import { notSimulated } from '../../errors.ts';
import { out } from '../../invocation.ts';
import { DRY_RUN, composeCommand } from './define.ts';
import { printList } from './print-list.ts';

const missing = (name: string, summary: string, flags: readonly Flag[] = []): Command => ({
  kind: 'command',
  name,
  usage: '',
  summary,
  args: anyArgs,
  flags: [...flags, DRY_RUN],
  run() {
    throw notSimulated('docker compose bridge');
  },
});

const list = composeCommand({
  name: 'list',
  aliases: ['ls'],
  usage: '[OPTIONS]',
  summary: 'List available transformations',
  flags: [
    {
      name: 'format',
      type: 'string',
      help: 'Format the output. Values: [table | json]',
      preset: 'table',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display transformer names' },
  ],
  *run({ flags }) {
    const images = yield* get<ImageSummary[]>('/images/json', {
      query: { filters: encodeFilters([['label', 'com.docker.compose.bridge=transformation']]) },
    });
    if (flags.bool('quiet')) {
      yield* out(images.map(({ Id, RepoTags }) => `${RepoTags?.[0] ?? Id}\n`).join(''));
      return;
    }
    const rows = images.map(({ Id, RepoTags, Size }) => {
      const [, name = '<none>', tag = '<none>'] = /^(.*):([^:]*)$/.exec(RepoTags?.[0] ?? '') ?? [];
      return [shortId(Id), name, tag, humanSize(Size, 3)];
    });
    yield* printList(flags.text('format'), images, [['IMAGE ID', 'REPO', 'TAGS', 'SIZE'], ...rows]);
  },
});

export const bridgeGroup: Group = {
  kind: 'group',
  name: 'bridge',
  summary: 'Convert compose files into another model',
  flags: [DRY_RUN],
  commands: [
    missing(
      'convert',
      'Convert compose files to Kubernetes manifests, Helm charts, or another model',
      [
        {
          name: 'output',
          short: 'o',
          type: 'string',
          help: 'The output directory for the Kubernetes resources (default "out")',
        },
        {
          name: 'templates',
          type: 'string',
          help: 'Directory containing transformation templates',
        },
        {
          name: 'transformation',
          short: 't',
          type: 'stringArray',
          help: 'Transformation to apply to compose model (default: docker/compose-bridge-kubernetes)',
        },
      ],
    ),
    {
      kind: 'group',
      name: 'transformations',
      summary: 'Manage transformation images',
      flags: [DRY_RUN],
      commands: [
        missing('create', 'Create a new transformation', [
          {
            name: 'from',
            short: 'f',
            type: 'string',
            help: 'Existing transformation to copy (default: docker/compose-bridge-kubernetes)',
          },
        ]),
        list,
      ],
    },
  ],
};
