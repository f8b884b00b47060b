/** `docker node ls`. */
import type { Node, SwarmStatus } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { printRows } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { naturalCompare } from '../../format/text.ts';
import { hostnameOf, NODE_FORMATS, nodeColumns } from './format.ts';

export const nodeLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List nodes in the swarm',
  aliases: ['list'],
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Pretty-print nodes using a Go template' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display IDs' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const filters = encodeFilters(flags.list<[string, string]>('filter'));
    const nodes = yield* get<Node[]>('/nodes', { query: { filters } });
    const quiet = flags.bool('quiet');
    let swarm: SwarmStatus | undefined;
    if (nodes.length > 0 && !quiet) swarm = (yield* get<{ Swarm: SwarmStatus }>('/info')).Swarm;
    const rows = nodes
      .toSorted((a, b) => naturalCompare(hostnameOf(a), hostnameOf(b)))
      .map((node) => ({
        node,
        self: node.ID === swarm?.NodeID,
        tls: swarm?.Cluster?.TLSInfo,
      }));
    const format = yield* listFormat(c, NODE_FORMATS);
    yield* printRows(nodeColumns, rows, format);
  },
};
