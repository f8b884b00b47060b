/** The service worker, in a browser whose storage is full or broken. */
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';

const SITE = 'http://site.test/';
const SCRIPT = stripTypeScriptTypes(readFileSync('workers/offline.ts', 'utf8'));

const refuse = () => Promise.reject(new DOMException('No room', 'QuotaExceededError'));
const nothing = () => Promise.resolve(undefined);
const STORAGES = {
  'stores nothing': { match: nothing, open: async () => ({ match: nothing, put: refuse }) },
  'opens no cache': { match: nothing, open: refuse },
  'reads nothing': { match: refuse, open: async () => ({ match: refuse, put: refuse }) },
};

/** Starts the worker, and returns its response to a request. */
function responseTo(path: string, caches: object): Promise<Response> {
  const listeners = new Map<string, (event: object) => void>();
  runInNewContext(SCRIPT.replace('export {};', ''), {
    OFFLINE_PLAN: { version: '1', files: ['boot.js'] },
    registration: { scope: SITE },
    addEventListener: listeners.set.bind(listeners),
    fetch: async () => new Response('from the server'),
    caches,
    URLSearchParams,
  });
  const request = { method: 'GET', url: SITE + path, mode: 'navigate' };
  return new Promise((respondWith) => listeners.get('fetch')!({ request, respondWith }));
}

test.each(Object.entries(STORAGES))('downloads arrive if the browser %s', async (_, caches) => {
  const paths = ['packs/npm.zip', 'snapshots/a.json', 'machines/a/a.js', 'courses/index.json'];
  for (const path of ['', 'boot.js', 'manual/', ...paths])
    expect(await (await responseTo(path, caches)).text(), path).toBe('from the server');
});
