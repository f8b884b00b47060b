/**
 * Random texts for running servers: statements for both databases, commands for redis, files for nginx,
 * requests and plain noise for all. Whatever comes, no program of ours may fail by itself.
 */
import { expect, test } from 'vitest';
import { encodeUtf8, takeFaults } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { DatabaseMachine } from './testdata/database-machine.ts';

/** Sends what its second argument holds to a port of this machine, and hears what comes of it. */
function* throwAt(start: ProcessStart): Sys<number> {
  const fd = yield* sys.attempt(sys.connect('127.0.0.1', Number(start.argv[1])));
  if (fd instanceof SysError) return 1;
  yield* sys.attempt(sys.write(fd, encodeUtf8(start.argv[2]!)));
  yield* sys.poll([{ fd, read: true }], 20_000);
  return 0;
}

const WORDS =
  `select insert into values update t set a = 1 ' " \` ; ( ) , * from where $$ \\ \\d \\c \\i \\x \\copy copy stdin ` +
  `delimiter // # -- /* */ /*! é 😀 null -1 1e9 99999999999 GET / /../ /%zz /%00 HTTP/1.1 HTTP/9 Host: x Content-Length: 5 ` +
  `Transfer-Encoding: chunked Range: bytes=0- SET GETRANGE SETRANGE SETBIT INCRBY EXPIRE ZADD ZRANGE LPUSH LRANGE HSET ` +
  `MULTI EXEC SUBSCRIBE KEYS [a- *1 $3 EVAL SCAN server { } listen 80 location ~ ( [ root proxy_pass http:// return 200 ` +
  `$uri \${ include types upstream error_page try_files =404 if map`;
const LIST = WORDS.split(' ');

const SEEDS = (process.env['FUZZ_SEED'] ?? '7').split(',').map(Number);
const TEXTS = Number(process.env['FUZZ_RUNS'] ?? 25);

test.each(SEEDS)('random texts, seed %i', (begin) => {
  let seed = begin;
  const below = (count: number) => {
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((seed / 2 ** 32) * count);
  };
  const text = () =>
    Array.from({ length: 1 + below(14) }, () => {
      const noise = String.fromCharCode(below(4) === 0 ? below(0x3000) : below(128));
      return (
        (below(12) === 0 ? noise : LIST[below(LIST.length)]!) + [' ', '\n', '\r\n', ''][below(4)]!
      );
    }).join('');
  takeFaults();
  const env = { PG_VERSION: '15.5', MYSQL_VERSION: '8.0.35', NGINX_VERSION: '1.25.3' };
  const own = new DatabaseMachine(
    'postgres',
    '/var/lib/postgresql/data',
    env,
    ['postgres'],
    [['throw-at', throwAt]],
  );
  own.serve('mysqld', '/var/lib/mysql', 'mysql');
  own.write('/etc/nginx/nginx.conf', NGINX);
  own.start('redis-server', []);
  own.start('nginx', ['-g', 'daemon off;']);
  for (let i = 0; i < TEXTS; i++) {
    own.run('psql', ['-U', 'postgres'], text());
    own.run('mysql', [], text());
    own.run('redis-cli', text().replaceAll('\0', '').split(/\s+/).filter(Boolean));
    own.write('/a.conf', `events { } http { ${text()} }`);
    own.run('nginx', ['-t', '-c', '/a.conf']);
    for (const port of [80, 3306, 5432, 6379])
      own.run('throw-at', [String(port), `${text()}\r\n\r\n`]);
  }
  const { out } = own.run('psql', ['-U', 'postgres', '-tAc', 'select 1']);
  expect(out).toBe('1\n');
  expect(takeFaults()).toEqual({ count: 0, faults: [] });
});

const NGINX = `events { }
http {
  server { listen 80; root /; location /t { try_files $uri /; } location ~ ^/r(.*)$ { return 200 $uri; } }
}
`;
