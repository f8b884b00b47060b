/** The browser's requests, compared with a recording of Chromium. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import type { Answer, Sent } from './curl.ts';
import { PageLog } from './page-log.ts';
import { request } from './request.ts';

interface Recorded {
  readonly init?: RequestInit;
  readonly reply: ResponseInit;
  readonly preflight?: ResponseInit;
  readonly requests: readonly string[];
  readonly console: readonly string[];
  readonly result: string;
}

const { cases } = JSON.parse(readFileSync('e2e/recordings/cors/chromium.json', 'utf8')) as {
  cases: Record<string, Recorded>;
};
const ASKED = [
  'origin',
  'access-control-request-method',
  'access-control-request-headers',
  'content-type',
];

const answerOf = ({ status = 200, headers }: ResponseInit): Answer => ({
  status,
  headers: new Headers(headers),
  body: encodeUtf8('ok'),
  error: '',
  startedAt: 0,
  endedAt: 0,
});

test.each(Object.entries(cases))('%s goes as in Chromium', async (name, recorded) => {
  const requests: string[] = [];
  const send = async (_: string, { url, method, headers }: Sent) => {
    requests.push(
      [method, url.pathname, ...ASKED.map((each) => headers.get(each) ?? '-')].join(' '),
    );
    const { reply, preflight = reply } = cases[url.pathname.slice(1)]!;
    return answerOf(method === 'OPTIONS' ? preflight : reply);
  };
  const log = new PageLog();
  const url = new URL(`http://localhost:3000/${name}`);
  const { method, headers, mode, credentials } = new Request(url, recorded.init);
  const script = { kind: 'fetch', origin: 'http://localhost:8080', mode, credentials } as const;
  const got = await request({ node: 'node1', log, send }, { url, method, headers, script });
  const seen = JSON.stringify([got.status, decodeUtf8(got.body), got.headers.get('x-total')]);
  const errors = log.rows.getState().flatMap(({ error }) => error ?? []);
  expect(requests).toEqual(recorded.requests);
  expect(got.error ? [...errors, `Failed to load resource: ${got.error}`] : errors).toEqual(
    recorded.console,
  );
  expect(got.error ? 'TypeError: Failed to fetch' : seen).toBe(recorded.result);
});

test('a redirect to itself ends with an error', async () => {
  const send = async () => answerOf({ status: 302, headers: { location: '/' } });
  const log = new PageLog();
  await request({ node: 'node1', log, send }, { url: new URL('http://localhost/') });
  expect(log.rows.getState()).toMatchObject([
    { status: 302, count: 21 },
    { error: 'net::ERR_TOO_MANY_REDIRECTS' },
  ]);
});
