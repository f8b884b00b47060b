/** Several clients at once, and what outlives the server. */
import { expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';

const ENV = { REDIS_VERSION: '7.2.3' };
const machine = () => new DatabaseMachine('redis-server', '/data', ENV, []);

/** Where the server itself may write. */
function emptied(): DatabaseMachine {
  const own = machine();
  own.run('redis-cli', ['SHUTDOWN', 'NOSAVE']);
  return own;
}

test('tells those who listen, and gives to those who wait', () => {
  const own = machine();
  const listener = own.start('redis-cli', ['--no-raw', 'PSUBSCRIBE', 'news.*']);
  const worker = own.start('redis-cli', ['BLPOP', 'jobs', '0']);
  const late = own.start('redis-cli', ['BLPOP', 'jobs', '0.3']);
  const reader = own.start('redis-cli', ['XREAD', 'BLOCK', '0', 'STREAMS', 'log', '$']);
  const monitor = own.start('redis-cli', ['MONITOR']);
  expect(own.run('redis-cli', ['PUBLISH', 'news.home', 'hello']).out).toBe('1\n');
  expect(own.run('redis-cli', ['RPUSH', 'jobs', 'first']).out).toBe('1\n');
  own.run('redis-cli', ['XADD', 'log', '5-1', 'a', 'b']);
  expect(listener['1']).toBe(
    'Reading messages... (press Ctrl-C to quit or any key to type command)\n' +
      '1) "psubscribe"\n2) "news.*"\n3) (integer) 1\n' +
      '1) "pmessage"\n2) "news.*"\n3) "news.home"\n4) "hello"\n',
  );
  expect(worker).toMatchObject({ '1': 'jobs\nfirst\n', code: 0 });
  expect(late).toMatchObject({ '1': '\n', code: 0 });
  expect(reader['1']).toBe('log\n5-1\na\nb\n');
  expect(monitor['1']).toMatch(
    /^OK\n\d+\.\d{6} \[0 127\.0\.0\.1:\d+\] "PUBLISH" "news.home" "hello"\n/,
  );
});

test('finds again what it wrote', () => {
  const own = emptied();
  own.start('redis-server', []);
  const typed =
    'SET a 1 EX 100\nRPUSH l x y\nHSET h f v\nSADD s 1 2\nZADD z inf top 1.5 b\nXADD log 5-1 a b\n';
  own.run('redis-cli', [], `${typed}SELECT 3\nSET other 1\nSHUTDOWN\n`);
  own.start('redis-server', []);
  const asked = 'TTL a\nLRANGE l 0 -1\nHGETALL h\nSMEMBERS s\nZRANGE z 0 -1 WITHSCORES\nXLEN log\n';
  expect(own.run('redis-cli', [], `${asked}SELECT 3\nGET other\n`).out).toMatch(
    /^(99|100)\nx\ny\nf\nv\n1\n2\nb\n1.5\ntop\ninf\n1\nOK\n1\n$/,
  );
});

test('replays its commands, and reads its file of settings', () => {
  const own = emptied();
  own.write('/etc/redis.conf', '# mine\nport 7000\nappendonly yes\nrequirepass "a b"\nsave ""\n');
  const server = own.start('redis-server', ['/etc/redis.conf', '--maxmemory', '5mb']);
  expect(server['1']).toContain('Creating AOF incr file appendonly.aof.1.incr.aof on server start');
  const cli = ['-p', '7000', '--no-auth-warning'];
  expect(own.run('redis-cli', [...cli, 'GET', 'a']).out).toBe(
    'NOAUTH Authentication required.\n\n',
  );
  const known = [...cli, '-a', 'a b'];
  expect(own.run('redis-cli', [...known, 'CONFIG', 'GET', 'maxmemory']).out).toBe(
    'maxmemory\n5242880\n',
  );
  own.run('redis-cli', known, 'SET a 1\nINCR a\nSET b 2 EX 100\nSADD s x\nSPOP s\nSHUTDOWN\n');
  own.start('redis-server', ['/etc/redis.conf']);
  expect(own.run('redis-cli', known, 'GET a\nTTL b\nEXISTS s\n').out).toMatch(/^2\n(99|100)\n0\n$/);
  const refused = own.run('redis-server', ['--nonsense', '1']);
  expect(refused.err).toContain(
    '>>> \'nonsense "1"\'\nBad directive or wrong number of arguments\n',
  );
});
