/** mongod and its entry script: the server starts, logs, listens and ends as the real one. */
import { rejection } from '../../api/index.ts';
import { SysError, errnoText, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { fileEnv, fileEnvError } from './file-env.ts';
import { catchSignals } from './http-server.ts';
import { STORE, answer, loadStore, saveStore, type World } from './mongo/server.ts';
import { converse, listenOn, type SocketServer } from './socket-server.ts';
import { inBash, lastExec, spawn } from './last-exec.ts';
import { reportIgnored } from './ignored-settings.ts';
import { runInitScripts, SCRIPTS } from './init-scripts.ts';
import { isRoot, switchUser, takeOwnership } from './privileges.ts';

const PORT = 27017;
const DATA = '/data/db';
const IGNORED = /^-(?!-(port|bind_ip(_all)?|(no)?auth|dbpath=\/data\/db)(=|$))/;

export function* mongoEntrypoint(start: ProcessStart): Sys<number> {
  const given = start.argv.slice(1);
  const args = given[0]?.startsWith('-') === true ? ['mongod', ...given] : given;
  const names = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
  const isServer = args[0] === 'mongod';
  // Unlike the other database images, this one drops root before it reads secrets.
  if (isServer && (yield* isRoot()))
    if (!(yield* takeOwnership('mongodb', [DATA])) || !(yield* switchUser('mongodb'))) return 1;
  const env = { ...start.env };
  let set = 0;
  for (const name of names) {
    const found = yield* fileEnv(start.env, name);
    if ('wrong' in found) {
      yield* sys.write(2, fileEnvError(found.wrong, 46));
      return 1;
    }
    if (found.value !== '') set++;
    env[name] = found.value;
  }
  if (isServer && set === 1) {
    yield* sys.evidence(
      rejection(
        'no-password',
        names.find((name) => env[name] === ''),
      ),
    );
    const rule = 'both must be specified for a user to be created';
    yield* sys.write(2, `\nerror: missing '${names.join("' or '")}'\n       ${rule}\n\n`);
    return 1;
  }
  const code = isServer ? yield* runScripts({ ...start, env }) : undefined;
  if (code !== undefined) return code;
  const rest = isServer && set ? ['--auth'] : [];
  if (isServer && !args.some((arg) => arg.startsWith('--bind_ip'))) rest.push('--bind_ip_all');
  return yield* lastExec(inBash(420), [...args, ...rest], env);
}

/** The first start runs the init scripts against a temporary server. Returns an exit code if they end it. */
function* runScripts(start: ProcessStart): Sys<number | undefined> {
  const names = yield* sys.attempt(sys.readdir(SCRIPTS));
  if (names instanceof SysError) return undefined;
  if (yield* sys.exists(STORE)) {
    yield* sys.evidence({ kind: 'data-found', path: DATA });
    return undefined;
  }
  if (!names.some(({ name }) => /\.(js|sh)$/.test(name))) return undefined;
  const server = yield* spawn(start, ['mongod']);
  yield* sys.sleep(300_000);
  const shell = parseFloat(start.env['MONGO_VERSION'] ?? '7') < 6 ? 'mongo' : 'mongosh';
  const client = `${shell} --quiet "\${MONGO_INITDB_DATABASE:-test}"`;
  const code = yield* runInitScripts(start, {
    files: /\.js$/,
    client,
    input: '',
    line: 386,
    alias: 'mongo',
    log: (text) => `echo; echo "${text}"`,
  });
  if (code !== undefined) return code;
  yield* sys.kill(server, 'TERM');
  yield* sys.waitpid(server);
  yield* sys.write(1, '\nMongoDB init process complete; ready for start up.\n\n');
  return undefined;
}

export function* mongod(start: ProcessStart): Sys<number> {
  const version = start.env['MONGO_VERSION'] ?? '7.0.3';
  if (start.argv.includes('--version')) {
    yield* sys.write(1, `db version v${version}\n`);
    return 0;
  }
  let server = start.resume as SocketServer<World> | undefined;
  if (!server) {
    const flags = start.argv.filter((arg) => IGNORED.test(arg));
    yield* reportIgnored('mongod', flags);
    const given = (name: string) =>
      new RegExp(` --${name}[= ](\\S+)`).exec(start.argv.join(' '))?.[1];
    const port = Number(given('port') ?? PORT);
    const host = start.argv.includes('--bind_ip_all')
      ? '0.0.0.0'
      : (given('bind_ip') ?? '127.0.0.1');
    yield* catchSignals(['TERM', 'INT']);
    const { nodename } = yield* sys.uname();
    const pid = yield* sys.getpid();
    const place = { pid, port, dbPath: DATA, architecture: '64-bit', host: nodename };
    yield* log('CONTROL', 4_615_611, 'initandlisten', 'MongoDB starting', place);
    yield* log('CONTROL', 23_403, 'initandlisten', 'Build Info', { buildInfo: { version } });
    const listener = yield* sys.attempt(listenOn(host.split(','), port, '0.0.0.0'));
    if (listener instanceof SysError) {
      const text = 'Failed to set up listener';
      yield* log('CONTROL', 20_568, 'initandlisten', text, { error: errnoText(listener.errno) });
      return 48;
    }
    for (const address of [`/tmp/mongodb-${port}.sock`, ...host.split(',')])
      yield* log('NETWORK', 23_015, 'listener', 'Listening on', { address });
    const facts = { port, ssl: 'off' };
    yield* log('NETWORK', 23_016, 'listener', 'Waiting for connections', facts);
    server = {
      listener,
      clients: [],
      world: yield* loadStore(start.env, start.argv.includes('--auth')),
    };
  }
  const { signal, server: ended } = yield* converse(server, answer, start.resume !== undefined);
  yield* saveStore(ended.world);
  const facts = signal === 'INT' ? [2, 'Interrupt'] : [15, 'Terminated'];
  const received = { signal: facts[0], error: facts[1] };
  yield* log('CONTROL', 23_377, 'SignalHandler', 'Received signal', received);
  yield* log('CONTROL', 23_381, 'SignalHandler', 'will terminate after current cmd ends');
  yield* log('CONTROL', 20_565, 'SignalHandler', 'Now exiting');
  yield* log('CONTROL', 23_138, 'SignalHandler', 'Shutting down', { exitCode: 0 });
  return 0;
}

function* log(part: string, id: number, context: string, text: string, attr?: object): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const time = new Date(Math.floor(unixUs / 1000)).toISOString().replace('Z', '+00:00');
  const facts = attr ? `,"attr":${JSON.stringify(attr)}` : '';
  const name = `"${part}",`.padEnd(11);
  yield* sys.write(
    1,
    `{"t":{"$date":"${time}"},"s":"I",  "c":${name}"id":${id}, "ctx":"${context}","msg":"${text}"${facts}}\n`,
  );
}
