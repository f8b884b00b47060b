/** `docker compose volumes` (docker/compose: cmd/compose/volumes.go). */
import { encodeFilters, get } from '../../client.ts';
import { projectContainers, projectFilter } from '../../compose/converge/containers.ts';
import { CliError } from '../../errors.ts';
import { listFormat } from '../../format/list-format.ts';
import { printRows } from '../../format/formatter.ts';
import { VOLUME_FORMATS, volumeColumns, type VolumeRow } from '../volume/ls.ts';
import { composeCommand } from './define.ts';
import { LIST_FORMAT } from './format-help.ts';

export const composeVolumes = composeCommand({
  name: 'volumes',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'List volumes',
  completes: ['compose-service'],
  flags: [
    { name: 'format', type: 'string', help: LIST_FORMAT, preset: 'table' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display volume names' },
  ],
  *run(session) {
    const { args } = session;
    const { project, name } = yield* session.projectOrName(args, true);
    const unknown = project && args.find((service) => !project.services[service]);
    if (unknown !== undefined) throw new CliError(`no such service: ${unknown}`);
    const { Volumes } = yield* get<{ Volumes: VolumeRow[] | null }>('/volumes', {
      query: { filters: encodeFilters([projectFilter(name)]) },
    });
    let rows = Volumes ?? [];
    if (args.length > 0) {
      const wanted = { all: true, oneOff: 'include', services: args } as const;
      const containers = yield* projectContainers(name, wanted);
      const used = new Set(containers.flatMap(({ Mounts }) => Mounts.map(({ Name }) => Name)));
      rows = rows.filter(({ Name }) => used.has(Name));
    }
    yield* printRows(volumeColumns, rows, yield* listFormat(session.invocation, VOLUME_FORMATS));
  },
});
