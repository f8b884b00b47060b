/** The program `mysqladmin` (`mariadb-admin`). */
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { say } from '../socket-server.ts';
import { OPEN_PASSWORD } from './client.ts';
import { open, receive } from './connection.ts';
import { flavourOf } from './flavour.ts';
import { optionsOf } from './options.ts';
import { packet } from './packets.ts';
import { PING, SHUTDOWN } from './protocol.ts';

export function* mysqladmin(start: ProcessStart): Sys<number> {
  const options = yield* optionsOf(start);
  if (typeof options === 'string') {
    yield* sys.write(2, `mysqladmin: [ERROR] ${options}.\n`);
    return 7;
  }
  const { isMaria } = flavourOf(start.env);
  if (options.hasOpenPassword && !isMaria) yield* sys.write(2, `mysqladmin: ${OPEN_PASSWORD}`);
  const [command = ''] = options.words;
  const fd = yield* open(options, '');
  // Who is refused has still found a server that is alive.
  const isAlive = typeof fd === 'number' || fd.startsWith('ERROR 1045');
  if (command === 'ping' && isAlive) {
    yield* sys.write(1, 'mysqld is alive\n');
    return 0;
  }
  if (typeof fd === 'string') {
    const { socket } = options;
    const hint = fd.startsWith('ERROR 2002')
      ? `Check that mysqld is running and that the socket: '${socket}' exists!\n`
      : '';
    const reason = fd.replace(/^ERROR \d+ \(\w+\): /, '');
    yield* sys.write(
      2,
      `mysqladmin: connect to server at '${options.host}' failed\nerror: '${reason}'\n${hint}`,
    );
    return 1;
  }
  if (command !== 'shutdown' && command !== 'ping') {
    yield* sys.sayNotSimulated(`not simulated: mysqladmin ${command}\n`);
    return 125;
  }
  yield* say(fd, packet(command === 'ping' ? PING : SHUTDOWN));
  yield* receive(fd);
  return 0;
}
