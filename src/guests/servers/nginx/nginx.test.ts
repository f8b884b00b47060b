/** What nginx 1.22 said of configurations, and how it takes turns. */
import { expect, test } from 'vitest';
import { Bench } from '../../../linux/kernel/harness.ts';
import { choosePeer, notePeer, type Balance } from './balance.ts';
import { fastcgiRequest, fastcgiResponse, readFastcgi, readFastcgiRequest } from './fastcgi.ts';
import { nginx } from './nginx.ts';
import type { Upstream } from './settings.ts';
import configs from './testdata/configs.json' with { type: 'json' };

const REFUSED: readonly (readonly [string, string])[] = [
  ['server { location / { proxy_pass http://web; } }', 'host not found in upstream "web"'],
  ['server { listen 80 }', 'unexpected "}"'],
  ['server { listen 80; foo bar; }', 'unknown directive "foo"'],
  ['server { listen 80; ', 'unexpected end of file, expecting "}"'],
  ['server { listen 80; } }', 'unexpected "}"'],
  ['upstream web { }', 'no servers are inside upstream'],
  ['upstream web { server nosuch:80; }', 'host not found in upstream "nosuch:80"'],
  ['upstream web { server 10.0.0.1:99999; }', 'invalid port in upstream "10.0.0.1:99999"'],
  ['upstream web { server 10.0.0.1 weight=x; }', 'invalid parameter "weight=x"'],
  ['server { listen 99999; }', 'invalid port in "99999" of the "listen" directive'],
  ['server { listen; }', 'invalid number of arguments in "listen" directive'],
  ['server { proxy_pass http://10.0.0.1; }', '"proxy_pass" directive is not allowed here'],
  ['server { location / { proxy_pass 10.0.0.1; } }', 'invalid URL prefix'],
  ['server { location / { root /x; root /y; } }', '"root" directive is duplicate'],
  ['server { listen 80; listen 80; }', 'a duplicate listen 0.0.0.0:80'],
  ['server { location / { } location / { } }', 'duplicate location "/"'],
  ['upstream a { server 10.0.0.1; } upstream a { server 10.0.0.2; }', 'duplicate upstream "a"'],
  ['server { access_log /dev/stdout nofmt; }', 'unknown log format "nofmt"'],
  ['server "abc', 'unexpected end of file, expecting ";" or "}"'],
  ['server { ; }', 'unexpected ";"'],
];

function testConfig(text: string): string {
  const bench = new Bench({ nginx });
  for (const path of ['/etc/nginx/conf.d', '/var/run', '/var/log/nginx'])
    bench.kernel.makeDirectories(path);
  bench.put('/etc/nginx/nginx.conf', 'events { }\nhttp {\n  include conf.d/*.conf;\n}\n');
  bench.put('/etc/nginx/conf.d/a.conf', text);
  return bench.output('nginx', '-t');
}

test.each(REFUSED)('%s', (text, message) => {
  const said = testConfig(text);
  expect(said).toContain(`nginx: [emerg] ${message} in /etc/nginx/conf.d/a.conf:1\n`);
  expect(said).toContain('nginx: configuration file /etc/nginx/nginx.conf test failed\n');
});

/** The first complaint, or "ok". */
function verdict(said: string): string {
  const complaint = /^nginx: \[emerg\] (.*)$/m.exec(said)?.[1];
  return complaint ?? (/syntax is ok|^not simulated: /m.test(said) ? 'ok' : said);
}

test.each(configs)('as nginx judges it: %s', (text, message) => {
  expect(verdict(testConfig(text!))).toBe(message);
});

test.each([
  ['server { return 200 "$nosuch"; }', 'unknown "nosuch" variable'],
  ['server { listen 443 ssl; ssl_certificate /x; }', 'no "ssl_certificate_key" is defined'],
  [
    'server { location ~ a { proxy_pass http://10.0.0.1/b; } }',
    '"proxy_pass" cannot have URI part',
  ],
  ['server { if $a { return 200; } }', 'invalid condition "$a"'],
  ['server { set x 1; }', 'invalid variable name "x"'],
  ['server { location / { limit_req zone=none; } }', 'zero size shared memory zone "none"'],
])('refused: %s', (text, message) => {
  expect(testConfig(text)).toContain(`nginx: [emerg] ${message}`);
});

test('variables that the configuration itself makes', () => {
  const map = 'map $uri $m { default $1; ~^/(?<rest>.*) $rest; }\ngeo $near { 10.0.0.0/8 yes; }\n';
  const server =
    'server { set $own "$m $near"; location ~ ^/(?P<id>\\d+)$ { return 200 "$own$id"; } }';
  expect(testConfig(`${map}${server}`)).toContain('test is successful');
});

test('what FastCGI carries comes out as it went in, however long it is', () => {
  const params = [
    ['SHORT', 'a'],
    ['LONG', 'b'.repeat(300)],
  ] as const;
  const body = new Uint8Array(100_000).fill(7);
  const bytes = fastcgiRequest(params, body);
  expect(readFastcgiRequest(bytes)).toEqual({ params: Object.fromEntries(params), body });
  expect(readFastcgiRequest(bytes.subarray(0, -1))).toBeUndefined();
  const answer = readFastcgi(fastcgiResponse(body, 'warned'))!;
  expect(answer).toEqual({ output: body, errors: 'warned', isWhole: true });
});

test('a good configuration', () => {
  const text = 'upstream a { server 10.0.0.1; }\nserver { location / { proxy_pass http://a; } }\n';
  expect(testConfig(text)).toContain('test is successful');
});

test('weights are smooth, and what failed is left out for a while', () => {
  const rest = { port: 80, maxFails: 1, failTimeoutUs: 10_000_000, down: false, backup: false };
  const peers = [5, 1, 1].map((weight, i) => ({ ...rest, weight, name: `${i}`, address: `${i}` }));
  const upstream: Upstream = { name: 'u', method: 'round robin', peers, keepalive: 0, idleUs: 0 };
  let balance: Balance = {};
  const next = (nowUs: number) => {
    const chosen = choosePeer(balance, upstream, '10.0.0.9', [], nowUs)!;
    ({ balance } = chosen);
    return chosen.index;
  };
  expect(Array.from({ length: 7 }, () => next(0))).toEqual([0, 0, 1, 0, 2, 0, 0]);
  balance = notePeer(balance, upstream, 0, false, 0);
  expect([next(1), next(1), next(1), next(1)].includes(0)).toBe(false);
  expect(Array.from({ length: 7 }, () => next(11_000_000)).includes(0)).toBe(true);
});
