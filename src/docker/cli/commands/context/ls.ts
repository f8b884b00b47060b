/** `docker context ls` (docker/cli: cli/command/context/list.go, formatter/context.go). */
import { CONTEXT_TABLE, CONTEXT_COLUMNS } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { naturalCompare } from '../../format/text.ts';
import { err } from '../../invocation.ts';
import { ContextStore, type ContextMeta } from '../../remote/context-store.ts';
import { contextNamed } from './create.ts';

interface Row {
  readonly meta: ContextMeta;
  readonly current: boolean;
}

const columns: Columns<Row> = {
  type: '*formatter.clientContextContext',
  columns: {
    Current: ['', ({ current }) => current],
    Name: ['NAME', ({ meta }) => meta.Name],
    Description: ['DESCRIPTION', ({ meta }) => meta.Metadata.Description ?? ''],
    DockerEndpoint: ['DOCKER ENDPOINT', ({ meta }) => meta.Endpoints['docker']?.Host ?? ''],
    KubernetesEndpoint: ['KUBERNETES ENDPOINT', () => ''],
    Error: ['ERROR', () => ''],
    StackOrchestrator: ['ORCHESTRATOR', ({ meta }) => meta.Metadata.StackOrchestrator ?? ''],
  },
};

const CHANGING = ['KubernetesEndpoint', 'StackOrchestrator', 'Error'];

function columnsHere(): Columns<Row> {
  const has = (name: string) =>
    !CHANGING.includes(name) || inRelease(CONTEXT_COLUMNS).includes(name);
  const kept = Object.entries(columns.columns).filter(([name]) => has(name));
  return { ...columns, columns: Object.fromEntries(kept) };
}

export const contextLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List contexts',
  aliases: ['list'],
  flags: [
    { name: 'format', type: 'string', help: 'Pretty-print contexts using a Go template' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only show context names' },
  ],
  args: noArgs,
  *run(c) {
    const { env, client } = c;
    const { meta } = yield* contextNamed(c, 'default');
    const Description = 'Current DOCKER_HOST based configuration';
    const own = { ...meta, Metadata: { ...meta.Metadata, Description } };
    const rows = [own, ...(yield* new ContextStore(env).all())]
      .toSorted((a, b) => naturalCompare(a.Name, b.Name))
      .map((entry) => ({ meta: entry, current: entry.Name === client.context }));
    const format = yield* listFormat(c, { table: inRelease(CONTEXT_TABLE), quiet: '{{.Name}}' });
    yield* printRows(columnsHere(), rows, format);
    if (env['DOCKER_HOST'])
      yield* err(
        'Warning: DOCKER_HOST environment variable overrides the active context. ' +
          'To use a context, either set the global --context flag, or unset DOCKER_HOST ' +
          'environment variable.\n',
      );
  },
};
