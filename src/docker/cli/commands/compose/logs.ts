/** `docker compose logs` (docker/compose: cmd/compose/logs.go, pkg/compose/logs.go). */
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  isOf,
  oneContainer,
  projectContainers,
  shortName,
} from '../../compose/converge/containers.ts';
import { Follower } from '../../compose/converge/follower.ts';
import { LogPrinter } from '../../compose/converge/log-printer.ts';
import { interrupted } from '../../compose/converge/session.ts';
import { CliError } from '../../errors.ts';
import { nowSeconds } from '../../invocation.ts';
import { logTime } from '../../times.ts';
import { composeCommand } from './define.ts';

export const composeLogs = composeCommand({
  name: 'logs',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'View output from containers',
  completes: ['compose-service'],
  flags: [
    { name: 'follow', short: 'f', type: 'bool', help: 'Follow log output' },
    { name: 'index', type: 'int', help: 'index of the container if service has multiple replicas' },
    { name: 'no-color', type: 'bool', help: 'Produce monochrome output' },
    { name: 'no-log-prefix', type: 'bool', help: "Don't print prefix in logs" },
    {
      name: 'since',
      type: 'string',
      help: 'Show logs since timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m for 42 minutes)',
    },
    {
      name: 'tail',
      short: 'n',
      type: 'string',
      help: 'Number of lines to show from the end of the logs for each container',
      preset: 'all',
    },
    { name: 'timestamps', short: 't', type: 'bool', help: 'Show timestamps' },
    {
      name: 'until',
      type: 'string',
      help: 'Show logs before a timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m for 42 minutes)',
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const index = flags.number('index');
    if (index > 0 && args.length !== 1)
      throw new CliError('--index requires one service to be selected');
    const { project, name } = yield* session.projectOrName(args, true);
    const declared = Object.values(project?.services ?? {});
    const loud = declared.filter(({ attach }) => attach !== false);
    const services = args.length > 0 || !project ? args : loud.map((service) => service.name);
    const found =
      index > 0
        ? [yield* oneContainer(name, args[0]!, { all: true, index })]
        : yield* projectContainers(name, { all: true, services });
    const containers = services.length > 0 ? found.filter(isOf(services)) : found;
    const now = yield* nowSeconds();
    const follow = flags.bool('follow');
    const query = {
      follow: follow ? 1 : undefined,
      timestamps: flags.bool('timestamps') ? 1 : undefined,
      tail: flags.text('tail'),
      until: logTime(flags, 'until', now),
    };
    const colors = session.hasColors && !flags.bool('no-color');
    const printer = new LogPrinter(colors, !flags.bool('no-log-prefix'), false);
    const follower = new Follower(printer, name, services, session.separator, query);
    const since = logTime(flags, 'since', now) ?? '';
    session.next = function* () {
      for (const container of containers) {
        const source = shortName(container, session.separator);
        yield* follower.readLog(container.Id, source, { ...query, since });
      }
      if (follow) yield* follower.watch();
      return yield* show(follower);
    };
  },
});

function* show(given: Follower): Sys<number> {
  let follower = given;
  for (const signal of ['INT', 'TERM'] as const) yield* sys.sigaction(signal, 'catch');
  while (!follower.isOver) {
    follower = yield* sys.turn('compose-logs', follower);
    const ready = yield* sys.attempt(sys.poll(follower.entries()), 'EINTR');
    if (ready instanceof SysError) return yield* interrupted();
    yield* follower.take(ready);
  }
  return 0;
}
