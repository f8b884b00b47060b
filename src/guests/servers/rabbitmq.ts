/**
 * rabbitmq-server, its entry script and its tools: the server starts, logs, listens and ends as the real
 * one. Its protocol is not simulated: who speaks it is hung up on, and the log says why.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { findUser } from './gosu.ts';
import { catchSignals } from './http-server.ts';
import { manage } from './rabbitmq-definitions.ts';
import { converse, type Client, type SocketServer, type Turn } from './socket-server.ts';
import { timeText } from './time-text.ts';
import { runPlaceholder } from './unsimulated-server.ts';
import { inBash, lastExec } from './last-exec.ts';
import { reportIgnored, variablesMatching } from './ignored-settings.ts';

const PORT = 5672;
const MANAGEMENT_PORT = 15_672;
const DATA = '/var/lib/rabbitmq';
const BOOT_US = 3_500_000;

export function* rabbitmqEntrypoint(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(1);
  const [command = ''] = args;
  const old = ['RABBITMQ_DEFAULT_PASS_FILE', 'RABBITMQ_DEFAULT_USER_FILE'].filter(
    (name) => (start.env[name] ?? '') !== '',
  );
  if (old.length > 0) {
    const lines = old.map((name) => `error: ${name} is set but deprecated\n`).join('');
    const hint =
      'Please use a configuration file instead; visit https://www.rabbitmq.com/configure.html to learn more';
    const text = `${lines}error: deprecated environment variables detected\n\n${hint}\n\n`;
    yield* sys.write(2, text);
    return 1;
  }
  const account = yield* findUser('rabbitmq');
  const isRoot = (yield* sys.getuid()).uid === 0;
  if (command.startsWith('rabbitmq') && isRoot && typeof account === 'object') {
    yield* sys.chown(DATA, account.identity.uid, account.identity.gid);
    yield* sys.setuid(account.identity);
  }
  return yield* lastExec(inBash(48), args, start.env);
}

export function* rabbitmqServer(start: ProcessStart): Sys<number> {
  const version = start.env['RABBITMQ_VERSION'] ?? '3.12.8';
  let server = start.resume as SocketServer<null> | undefined;
  if (!server) {
    yield* catchSignals(['TERM', 'INT']);
    const ignored = variablesMatching(
      start.env,
      /^RABBITMQ_(?!VERSION|HOME|DATA_DIR|DEFAULT_USER)/,
    );
    if (yield* sys.exists('/etc/rabbitmq/rabbitmq.conf')) ignored.push('rabbitmq.conf');
    yield* reportIgnored('rabbitmq', ignored);
    const { nodename } = yield* sys.uname();
    yield* log(`Starting RabbitMQ ${version} on Erlang 25.3.2.7 [jit]`);
    yield* sys.write(1, banner(version));
    yield* log(`node           : rabbit@${nodename}`);
    yield* log(`home dir       : ${DATA}`);
    const error = yield* sys.attempt(sys.sleep(BOOT_US), 'EINTR');
    if (error instanceof SysError) return 0;
    const listener = yield* sys.listen('::', PORT);
    yield* log(`started TCP listener on [::]:${PORT}`);
    const isManaged = yield* hasManagement();
    if (isManaged) {
      const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
      yield* sys.spawn({ program: 'rabbitmq-management', argv: ['beam.smp'], env: start.env, fds });
      yield* log(`Management plugin: HTTP (non-TLS) listener started on port ${MANAGEMENT_PORT}`);
    }
    yield* log(`Server startup complete; ${isManaged ? 4 : 3} plugins started.`);
    server = { listener, clients: [], world: null };
  }
  yield* converse(server, answer, start.resume !== undefined);
  yield* log('SIGTERM received - shutting down', 'notice');
  yield* log(`stopped TCP listener on [::]:${PORT}`);
  return 0;
}

/** A placeholder for the management pages. */
export const rabbitmqManagement = (start: ProcessStart) =>
  runPlaceholder(start, 'image', { name: 'RabbitMQ management', ports: [String(MANAGEMENT_PORT)] });

function* hasManagement(): Sys<boolean> {
  return (yield* enabledPlugins()).includes('rabbitmq_management');
}

const PLUGINS = '/etc/rabbitmq/enabled_plugins';

function* enabledPlugins(): Sys<string[]> {
  const text = yield* sys.attempt(sys.readText(PLUGINS));
  return text instanceof SysError ? [] : (text.match(/\w+/g) ?? []);
}

/** Changes the list that the server reads at its start. */
export function* rabbitmqPlugins({ argv }: ProcessStart): Sys<number> {
  const [verb = '', ...names] = argv.slice(1).filter((arg) => !arg.startsWith('-'));
  if (verb !== 'enable' && verb !== 'disable') {
    yield* sys.sayNotSimulated(`not simulated: rabbitmq-plugins ${verb}\n`);
    return 125;
  }
  const others = (yield* enabledPlugins()).filter((name) => !names.includes(name));
  const all = verb === 'enable' ? [...others, ...names].sort() : others;
  yield* sys.attempt(sys.mkdir('/etc/rabbitmq', 0o755), 'EEXIST');
  yield* sys.writeFile(PLUGINS, `[${all.join(',')}].\n`, 0o644);
  const listed = names.map((name) => `  ${name}\n`).join('');
  yield* sys.write(1, `The following plugins have been ${verb}d:\n${listed}`);
  yield* sys.write(1, 'Offline change; changes will take effect at broker restart.\n');
  if (verb === 'enable')
    yield* sys.sayNotSimulated('not simulated: RabbitMQ plugins; enabling them has no effect\n');
  return 0;
}

function banner(version: string): string {
  return `
  ##  ##      RabbitMQ ${version}
  ##  ##
  ##########  Copyright (c) 2007-2023 VMware, Inc. or its affiliates.
  ######  ##
  ##########  Licensed under the MPL 2.0. Website: https://rabbitmq.com

  Erlang:      25.3.2.7 [jit]
  TLS Library: OpenSSL - OpenSSL 3.1.4 24 Oct 2023

  Starting broker... completed with 3 plugins.
`;
}

function* log(text: string, level = 'info'): Sys<void> {
  const { unixUs } = yield* sys.clock();
  yield* sys.write(1, `${timeText(unixUs)}+00:00 [${level}] <0.230.0> ${text}\n`);
}

function* answer(world: null, { held }: Client): Sys<Turn<null>> {
  if (held.startsWith('ping')) return { world, held: '', reply: 'pong' };
  const message = 'closing AMQP connection: not simulated: AMQP';
  yield* sys.recordNotSimulated(message);
  yield* log(message, 'warning');
  return { world, held: '', reply: '', isOver: true };
}

/** The programs `rabbitmqctl` and `rabbitmq-diagnostics`. */
export function* rabbitmqctl(start: ProcessStart): Sys<number> {
  const words = start.argv.slice(1).filter((arg) => !arg.startsWith('-'));
  const isQuiet = start.argv.includes('-q');
  const { nodename } = yield* sys.uname();
  const node = `rabbit@${nodename}`;
  const [command = ''] = words;
  const own = yield* sys.attemptExcept(sys.connect('127.0.0.1', PORT), 'EINTR');
  const isThere = !(own instanceof SysError);
  if (isThere) {
    // Wait for the broker to react, so that a hung one doesn't pass a health check.
    yield* sys.shutdown(own);
    yield* sys.poll([{ fd: own, read: true }]);
    yield* sys.close(own);
  }
  const first = start.env['RABBITMQ_DEFAULT_USER'] ?? 'guest';
  const done = isThere ? yield* manage(start.argv.slice(1), first) : undefined;
  if (done) {
    if (done.text !== '') yield* sys.write(done.code === 0 ? 1 : 2, `${done.text}\n`);
    return done.code;
  }
  if (!['ping', 'check_port_connectivity', 'check_running'].includes(command)) {
    yield* sys.sayNotSimulated(`not simulated: ${start.argv[0]} ${command}\n`);
    return 125;
  }
  if (!isQuiet)
    yield* sys.write(
      1,
      `Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.\n`,
    );
  const fd = yield* sys.attemptExcept(sys.connect('127.0.0.1', PORT), 'EINTR');
  if (fd instanceof SysError) {
    yield* sys.write(2, `Error:\nFailed to connect and authenticate to ${node} in 60000 ms\n`);
    return 69;
  }
  yield* sys.close(fd);
  yield* sys.write(1, 'Ping succeeded\n');
  return 0;
}
