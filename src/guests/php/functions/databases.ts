/** What the classes of databases are made of: connections, and what servers answer. */
import { bytesOfText, textOfBytes } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { ask, connectTo } from '../../servers/postgres/connection.ts';
import { open, run, socketFor } from '../../servers/mysql/connection.ts';
import { fromBytes, toBytes } from '../texts.ts';
import {
  arrayOf,
  Float,
  intOf,
  keyOf,
  PhpArray,
  record,
  textOf,
  truthOf,
  wholeOf,
  type Value,
} from '../values.ts';
import { define, type Php } from './define.ts';

const PORTS: Readonly<Record<string, number>> = { mysql: 3306, pgsql: 5432, redis: 6379 };
const failure = (state: string, code: Value, text: string) => arrayOf([state, code, toBytes(text)]);

function* connect(
  php: Php,
  kind: string,
  host: string,
  given: number,
  user: string,
  password: string,
  database: string,
): Sys<Value> {
  const port = given || PORTS[kind]!;
  if (kind === 'mysql') {
    const socket = host.startsWith('/') ? host : socketFor(host || 'localhost');
    const fd = yield* open({ host, port, socket, user, password }, database);
    if (typeof fd === 'number') return fd;
    const [, code = '2002', , text = fd] = /^ERROR (\d+) \((\w+)\): (.*)$/s.exec(fd) ?? [];
    if (code === '2005') {
      php.complain(
        'Warning',
        `PDO::__construct(): php_network_getaddresses: getaddrinfo for ${host} failed: Name or service not known`,
      );
      return failure(
        'HY000',
        2002,
        `[2002] php_network_getaddresses: getaddrinfo for ${host} failed: Name or service not known`,
      );
    }
    if (code === '2003') return failure('HY000', 2002, '[2002] Connection refused');
    if (code === '2002') return failure('HY000', 2002, '[2002] No such file or directory');
    return failure('HY000', Number(code), `[${code}] ${text}`);
  }
  if (kind === 'pgsql') {
    const fd = yield* connectTo({
      host: host || '/var/run/postgresql',
      port,
      user,
      password: password === '' ? undefined : password,
      database: database || user,
    } as never);
    if (typeof fd === 'number') return fd;
    return failure('08006', 7, `[7] ${fd.text}`);
  }
  const found = yield* sys.attempt(sys.resolve(host));
  if (found instanceof SysError)
    return failure(
      '',
      0,
      'php_network_getaddresses: getaddrinfo failed: Name or service not known',
    );
  const fd = yield* sys.attempt(sys.connect(found.addresses[0] ?? host, port));
  return fd instanceof SysError ? failure('', 0, 'Connection refused') : fd;
}

const WHOLE = /^(?:tiny|small|medium|big)?int|^int\d?$|^integer|^(?:small|big)?serial/i;
function column(text: string | null, type: string): Value {
  if (text === null) return null;
  // An unsigned value that overflows stays a text.
  if (WHOLE.test(type)) return keyOf(text);
  if (/^(?:float|double|real)/i.test(type)) return new Float(Number(text));
  return toBytes(text);
}

function* query(kind: string, fd: number, sql: string): Sys<Value> {
  const text = fromBytes(sql);
  if (kind === 'mysql') {
    const reply = yield* run(fd, text);
    if (reply.kind === 'error')
      return record({ error: failure(reply.state, reply.code, reply.text) });
    if (reply.kind === 'done')
      return record({ columns: new PhpArray(), rows: new PhpArray(), changed: reply.changed });
    const rows = reply.rows.map((row) =>
      arrayOf(row.map((each, i) => column(each, reply.columns[i]!.type))),
    );
    return record({
      columns: arrayOf(reply.columns.map(({ name }) => toBytes(name))),
      rows: arrayOf(rows),
      changed: rows.length,
    });
  }
  const answers = yield* ask(fd, text);
  if (!answers)
    return record({ error: failure('HY000', 7, 'server closed the connection unexpectedly') });
  const wrong = answers.find(({ error }) => error !== undefined)?.error;
  if (wrong) return record({ error: failure(wrong['C']!, 7, `${wrong['S']}:  ${wrong['M']}`) });
  const last = answers.at(-1);
  const types: Readonly<Record<number, string>> = {
    20: 'int',
    21: 'int',
    23: 'int',
    700: 'float',
    701: 'float',
    16: 'bool',
  };
  const columns = (last?.columns ?? []) as readonly {
    readonly name: string;
    readonly type?: number;
    readonly oid?: number;
  }[];
  const rows = (last?.rows ?? []).map((row) =>
    arrayOf(
      row.map((each, i) => {
        const type = types[columns[i]!.oid ?? columns[i]!.type ?? 0] ?? 'text';
        return type === 'bool' && each !== null ? each === 't' : column(each, type);
      }),
    ),
  );
  return record({
    columns: arrayOf(columns.map(({ name }) => toBytes(name))),
    rows: arrayOf(rows),
    changed: Number(/\d+$/.exec(last?.tag ?? '')?.[0] ?? 0),
  });
}

/** One reply of redis, and where it ends. */
function replyIn(text: string, at = 0): readonly [Value, number] | undefined {
  const end = text.indexOf('\r\n', at);
  if (end < 0) return undefined;
  const line = text.slice(at + 1, end);
  const kind = text[at];
  if (kind === '+') return [line, end + 2];
  if (kind === '-') return [record({ error: line }), end + 2];
  if (kind === ':') return [intOf(line), end + 2];
  const count = Number(line);
  if (count < 0) return [null, end + 2];
  if (kind === '$')
    return text.length < end + 4 + count
      ? undefined
      : [text.slice(end + 2, end + 2 + count), end + 4 + count];
  const list = new PhpArray();
  let next = end + 2;
  for (let i = 0; i < count; i++) {
    const found = replyIn(text, next);
    if (!found) return undefined;
    list.push(found[0]);
    next = found[1];
  }
  return [list, next];
}

export const DATABASES = define(
  {
    'drydock\\drivers': (php, [isPlain = false]) =>
      arrayOf(
        truthOf(isPlain)
          ? php.extensions.includes('mysqli')
            ? ['mysql']
            : []
          : ['mysql', 'pgsql'].filter((name) => php.extensions.includes(`pdo_${name}`)),
      ),
    'drydock\\connect': function* (php, [kind, host, port, user, password, database]) {
      const fd = yield* connect(
        php,
        textOf(kind!),
        fromBytes(textOf(host!)),
        wholeOf(port!),
        fromBytes(textOf(user!)),
        fromBytes(textOf(password!)),
        fromBytes(textOf(database!)),
      );
      if (typeof fd === 'number') php.descriptors.add(fd);
      return fd;
    },
    'drydock\\query': function* (_php, [kind, fd, sql]) {
      return yield* query(textOf(kind!), wholeOf(fd!), textOf(sql!));
    },
    'drydock\\redis': function* (_php, [fd, words]) {
      const list = (words as PhpArray).values().map(textOf);
      yield* sys.write(
        wholeOf(fd!),
        bytesOfText(
          `*${list.length}\r\n${list.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`,
        ),
      );
      for (let held = ''; ;) {
        const data = yield* sys.attempt(sys.read(wholeOf(fd!)));
        if (data instanceof SysError || data.length === 0)
          return record({ error: 'Connection lost' });
        held += textOfBytes(data);
        const found = replyIn(held);
        if (found) return found[0];
      }
    },
  },
  { mayWait: true },
);
