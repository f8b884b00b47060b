/** `docker compose events` (docker/compose: cmd/compose/events.go). */
import { JsonStream, encodeFilters, open } from '../../client.ts';
import { projectFilter } from '../../compose/converge/containers.ts';
import { showEvents } from '../../compose/converge/events.ts';
import { nowSeconds } from '../../invocation.ts';
import { parseTime } from '../../times.ts';
import { composeCommand } from './define.ts';

export const composeEvents = composeCommand({
  name: 'events',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Receive real time events from containers',
  completes: ['compose-service'],
  flags: [
    { name: 'json', type: 'bool', help: 'Output events as a stream of json objects' },
    { name: 'since', type: 'string', help: 'Show all events created since timestamp' },
    { name: 'until', type: 'string', help: 'Stream events until this timestamp' },
  ],
  *run(session) {
    const { flags, args } = session;
    const name = session.compose.checksArguments
      ? (yield* session.projectOrName(args)).name
      : yield* session.projectName();
    const now = yield* nowSeconds();
    const time = (flag: string) =>
      flags.text(flag) === '' ? undefined : parseTime(flags.text(flag), now);
    const { fd } = yield* open('GET', '/events', {
      query: {
        since: time('since'),
        until: time('until'),
        filters: encodeFilters([projectFilter(name)]),
      },
    });
    session.next = () => showEvents(new JsonStream(fd), args, flags.bool('json'));
  },
});
