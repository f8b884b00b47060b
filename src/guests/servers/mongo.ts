/** mongod and its entry script: the server starts, logs, listens and ends as the real one. */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel';
import { fileEnv } from './file-env';
import { findUser } from './gosu';
import { catchSignals } from './http-server';
import { STORE, answer, loadStore, saveStore, type World } from './mongo/server';
import { converse, type SocketServer } from './socket-server';
import { inBash, lastExec } from './last-exec';
import { which } from './which';

const PORT = 27017;
const DATA = '/data/db';

export function* mongoEntrypoint(start: ProcessStart): Sys<number> {
  const given = start.argv.slice(1);
  const args = given[0]?.startsWith('-') === true ? ['mongod', ...given] : given;
  const names = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
  let set = 0;
  for (const name of names) {
    const found = yield* fileEnv(start.env, name);
    if ('wrong' in found) {
      yield* sys.write(2, `error: ${found.wrong} (but are exclusive)\n`);
      return 1;
    }
    if (found.value !== '') set++;
  }
  const isServer = args[0] === 'mongod';
  if (isServer && set === 1) {
    const rule = 'both must be specified for a user to be created';
    yield* sys.write(2, `\nerror: missing '${names.join("' or '")}'\n       ${rule}\n\n`);
    return 1;
  }
  const account = yield* findUser('mongodb');
  if (isServer && (yield* sys.getuid()).uid === 0 && typeof account === 'object') {
    yield* sys.chown(DATA, account.identity.uid, account.identity.gid);
    yield* sys.setuid(account.identity);
  }
  const path = yield* which(args[0] ?? '', start.env['PATH'] ?? '');
  if (isServer && path !== undefined) yield* runScripts(start, path);
  // Who sets an owner wants passwords to count.
  const rest =
    isServer && !args.some((arg) => arg.startsWith('--bind_ip')) ? ['--bind_ip_all'] : [];
  return yield* lastExec(inBash(420), [...args, ...rest], start.env);
}

const SCRIPTS = '/docker-entrypoint-initdb.d';

/** The first start runs what lies there, by a server for itself. */
function* runScripts({ env }: ProcessStart, path: string): Sys<void> {
  const names = yield* sys.attempt(sys.readdir(SCRIPTS));
  const isOld = !((yield* sys.attempt(sys.stat(STORE))) instanceof SysError);
  if (names instanceof SysError || isOld) return;
  const scripts = names.map(({ name }) => name).filter((name) => /\.(js|sh)$/.test(name));
  if (scripts.length === 0) return;
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const server = yield* sys.spawn({ path, argv: ['mongod', '--bind_ip', '127.0.0.1'], env, fds });
  yield* sys.sleep(300_000);
  const [user = '', password = ''] = [
    env['MONGO_INITDB_ROOT_USERNAME'],
    env['MONGO_INITDB_ROOT_PASSWORD'],
  ];
  const owner = user === '' ? [] : ['-u', user, '-p', password];
  const shell = yield* which('mongosh', env['PATH'] ?? '');
  for (const name of scripts.sort()) {
    const file = `${SCRIPTS}/${name}`;
    yield* sys.write(1, `\n/usr/local/bin/docker-entrypoint.sh: running ${file}\n`);
    const isShell = name.endsWith('.sh');
    const database = env['MONGO_INITDB_DATABASE'] ?? 'test';
    const argv = isShell ? ['sh', file] : ['mongosh', '--quiet', ...owner, database, file];
    const program = isShell ? '/bin/sh' : (shell ?? '/usr/bin/mongosh');
    yield* sys.waitpid(yield* sys.spawn({ path: program, argv, env, fds }));
  }
  yield* sys.kill(server, 'TERM');
  yield* sys.waitpid(server);
  yield* sys.write(1, '\nMongoDB init process complete; ready for start up.\n\n');
}

export function* mongod(start: ProcessStart): Sys<number> {
  const version = start.env['MONGO_VERSION'] ?? '7.0.3';
  if (start.argv.includes('--version')) {
    yield* sys.write(1, `db version v${version}\n`);
    return 0;
  }
  let server = start.resume as SocketServer<World> | undefined;
  if (!server) {
    yield* catchSignals(['TERM', 'INT']);
    const { nodename } = yield* sys.uname();
    const pid = yield* sys.getpid();
    const place = { pid, port: PORT, dbPath: DATA, architecture: '64-bit', host: nodename };
    yield* log('CONTROL', 4_615_611, 'initandlisten', 'MongoDB starting', place);
    yield* log('CONTROL', 23_403, 'initandlisten', 'Build Info', { buildInfo: { version } });
    const listener = yield* sys.attempt(sys.listen('0.0.0.0', PORT));
    if (listener instanceof SysError) {
      const text = 'Failed to set up listener';
      yield* log('CONTROL', 20_568, 'initandlisten', text, { error: 'Address already in use' });
      return 48;
    }
    for (const address of ['/tmp/mongodb-27017.sock', '0.0.0.0'])
      yield* log('NETWORK', 23_015, 'listener', 'Listening on', { address });
    const facts = { port: PORT, ssl: 'off' };
    yield* log('NETWORK', 23_016, 'listener', 'Waiting for connections', facts);
    server = { listener, clients: [], world: yield* loadStore(start.env) };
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
