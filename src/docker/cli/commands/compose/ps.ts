/** `docker compose ps` (docker/compose: cmd/compose/ps.go). */
import { containerWords, psColumns, psRows } from '../../compose/converge/ps.ts';
import { listFormat } from '../../format/list-format.ts';
import { printRows } from '../../format/formatter.ts';
import { CliError } from '../../errors.ts';
import { line, out } from '../../invocation.ts';
import { composeCommand } from './define.ts';
import { LIST_FORMAT } from './format-help.ts';

export const composePs = composeCommand({
  name: 'ps',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'List containers',
  completes: ['compose-service'],
  flags: [
    {
      name: 'all',
      short: 'a',
      type: 'bool',
      help: 'Show all stopped containers (including those created by the run command)',
    },
    {
      name: 'filter',
      type: 'string',
      help: 'Filter services by a property (supported filters: status)',
    },
    { name: 'format', type: 'string', help: LIST_FORMAT, preset: 'table' },
    { name: 'no-trunc', type: 'bool', help: "Don't truncate output" },
    {
      name: 'orphans',
      type: 'bool',
      help: 'Include orphaned services (not declared by project)',
      preset: 'true',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display IDs' },
    { name: 'services', type: 'bool', help: 'Display services' },
    {
      name: 'status',
      type: 'stringArray',
      help: 'Filter services by status. Values: [paused | restarting | removing | running | dead | created | exited]',
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const filter = flags.text('filter');
    const mark = filter.indexOf('=');
    if (filter !== '' && mark < 0)
      throw new CliError('arguments to --filter should be in form KEY=VAL');
    const key = filter.slice(0, mark);
    // The real client recognizes this filter but does not implement it.
    if (key === 'source') throw new CliError('not implemented');
    if (key !== '' && key !== 'status') throw new CliError(`unknown filter ${key}`);
    const statuses = [...flags.list('status'), ...(key === '' ? [] : [filter.slice(mark + 1)])];
    const { project, name } = yield* session.projectOrName(args);
    let services = args;
    if (project) {
      const unknown = args.find((service) => !project.services[service]);
      if (unknown !== undefined) throw new CliError(`no such service: ${unknown}`);
      if (args.length === 0 && !flags.bool('orphans')) services = Object.keys(project.services);
    }
    const all = flags.bool('all') || statuses.length > 0;
    const rows = (yield* psRows(session, name, services, flags.bool('all'), all)).filter(
      ({ container }) => statuses.length === 0 || statuses.includes(container.State),
    );
    if (flags.bool('quiet')) {
      yield* out(rows.map(({ container }) => `${container.Id}\n`).join(''));
      return;
    }
    if (flags.bool('services')) {
      yield* line([...new Set(rows.map(({ service }) => service))].join('\n'));
      return;
    }
    yield* printRows(psColumns, rows, yield* listFormat(session.invocation, containerWords));
  },
});
