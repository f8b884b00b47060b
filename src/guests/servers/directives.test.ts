/** Tests that a web server's directive takes effect, raises a notice, or only tunes the server. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ignoredIn as ignoredByApache, ignoredOverrides } from './apache/ignored.ts';
import type { Directive as ApacheDirective } from './apache/syntax.ts';
import { SIMULATED, ignoredIn } from './nginx/directives.ts';
import type { Directive } from './nginx/syntax.ts';

/** Sizes of buffers and tables, methods of I/O, and details of a feature whose main directive raises a notice. */
const TUNING =
  /buffer|_hash_|_pool_|temp_|^(gzip|limit_conn|limit_rate|open_file_cache|proxy_cache_lock|http2|lingering|ssl_session|ssl_stapling)_|^(aio|sendfile|accept_mutex|tcp_no)|^(worker_rlimit_nofile|pcre_jit|timer_resolution|lock_file|use|multi_accept|uninitialized_variable_warn|directio|postpone_output|read_ahead|reset_timedout_connection|open_log_file_cache|ssl_prefer_server_ciphers|ssl_trusted_certificate|proxy_socket_keepalive|proxy_ssl_session_reuse)$/;

test('nginx accepts no directive that it neither reads nor reports', () => {
  const folder = new URL('nginx/', import.meta.url);
  const source = readdirSync(folder)
    .filter((file) => /^(?!.*(directives|test)).*\.ts$/.test(file))
    .map((file) => readFileSync(new URL(file, folder), 'utf8'))
    .join('\n');
  // The upstream modules share their code, which names a directive without its prefix.
  const isRead = (name: string) =>
    new RegExp(`\\b${name}\\b|['_]${name.replace(/^(proxy|fastcgi|uwsgi)_/, '')}['\`]`).test(
      source,
    );
  const isReported = (name: string) =>
    ['on', 'off'].some(
      (value) => ignoredIn([{ name, args: [value] } as unknown as Directive]).length > 0,
    );
  expect(
    [...SIMULATED].filter((name) => !isRead(name) && !isReported(name) && !TUNING.test(name)),
  ).toEqual([]);
});

const apache = (line: string, block?: ApacheDirective[]) => {
  const [name, ...args] = line.split(' ');
  return { name, args, block } as unknown as ApacheDirective;
};

test('Apache reports the directives that it accepts without their effect', () => {
  const lines = [
    'Timeout 300',
    'Timeout 5',
    'StartServers 3',
    'HeaderName top.html',
    'SSLVerifyClient require',
    'SSLEngine on',
  ];
  expect(ignoredByApache(lines.map((line) => apache(line)))).toEqual([
    'Timeout',
    'HeaderName',
    'SSLVerifyClient',
  ]);
  const inFiles = apache('<Files a', [
    apache('Require all denied'),
    apache('SetOutputFilter DEFLATE'),
  ]);
  expect(ignoredOverrides([inFiles, apache('<If true', [])])).toEqual(['SetOutputFilter', 'If']);
});
