/** The teacher's panel in real mode, against a fake backend. */
import { render } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import {
  answer,
  button,
  click,
  dialog,
  enter,
  expectAlert,
  expectText,
  fetched,
  fill,
  user,
  valueOf,
} from '../../../testing/dom.ts';
import type { ClassList, ClassRoster } from '../../../host/index.ts';
import { Classroom } from './Classroom.tsx';
import { GB } from './lists.ts';

const LIST: ClassList = {
  limit: 4,
  waiting: 2,
  announcement: 'Welcome',
  cpu: { cores: 2, pressure: 0.8, isOverloaded: true },
  online: {
    level: 'web',
    cacheBytes: 1.5 * GB,
    cacheLimitBytes: 20 * GB,
    problem: 'no answer in time',
    pulls: { left: 76, limit: 100, hours: 6 },
    preloads: [
      { image: 'node:22', state: 'cached', why: '' },
      { image: 'nod', state: 'failed', why: 'there is no such image or tag' },
      { image: 'golang', state: 'pulling', why: '' },
    ],
    refused: [{ name: 'files.test', why: "--allow doesn't list it", count: 3 }],
  },
  kept: [
    { id: 'c2', number: 2, name: '', usedAt: new Date(2040, 0, 9, 8).getTime(), diskBytes: GB / 2 },
  ],
  isDiskFull: true,
  clusters: [
    {
      id: 'c1',
      number: 1,
      name: 'Ann',
      own: false,
      from: '',
      ageMs: 0,
      idleMs: 0,
      leftMs: 600_000,
      machines: [{ name: 'node1', power: 'off' }],
      memoryBytes: 2 ** 28,
    },
  ],
};
const TERMS = { until: new Date(2040, 0, 31, 12).getTime(), machines: 2 };
const ROSTER: ClassRoster = {
  pupils: [{ id: 'ann', name: 'Ann', list: '7b', terms: TERMS, usedMs: 0, token: 'token' }],
  openToken: '',
  most: { machines: 5, diskBytes: 8 * GB },
};
const ANSWERS: Readonly<Record<string, object>> = { '/class': LIST, '/class/pupils': ROSTER };

/** The requests that change something. */
const changes = () =>
  fetched.mock.calls.flatMap(([url, { method, body = 'null' } = {}]) =>
    method ? [[`${method} ${url}`, JSON.parse(body as string) as unknown]] : [],
  );

beforeEach(async () => {
  fetched.mockImplementation(async (url) => Response.json(ANSWERS[url] ?? {}));
  render(<Classroom />);
  await dialog('Your class');
});

test('the panel shows the load, and ends a cluster once that is confirmed', async () => {
  await expectText(/1 of 4 clusters, 2 waiting, 256 MB.*pressure: 80%.*1 node, 1 off/);
  await expectText(/holds 1.5 of 20.0 GB.*failed: no answer in time.*files.test ×3--allow doesn't/);
  await expectText(/76 of 100 per 6 h.*startup: node:22.*pulling: golang.*pull nod: there is no/);
  await user.dblClick(await button('End Ann’s cluster'));
  expect(changes()).toEqual([]);
  expect(await answer('End')).toMatch(/^End Ann’s cluster\?This deletes the cluster’s nodes/);
  expect(changes()).toEqual([['DELETE /class/clusters/c1', null]]);
});

test('a powered-off cluster can be deleted to make room', async () => {
  await expectText(/no disk space for new clusters.*Cluster 2last used 2040-01-09 08:00 · 512 MB/);
  await click('Delete cluster 2');
  await answer('Delete');
  expect(changes()).toEqual([['DELETE /class/clusters/c2', null]]);
});

test('an announcement is withdrawn or replaced, but is never blank', async () => {
  await click('Withdraw');
  await fill('Announcement to the class', ' ');
  expect((await button('Announce')).disabled).toBe(true);
  await enter('Announcement to the class', 'Break');
  expect(changes()).toEqual(['', 'Break'].map((text) => ['POST /class/announcement', { text }]));
});

test('new students get their quotas, within the server’s limits', async () => {
  await click('Add students');
  await fill('List', '8a');
  await fill('Names, one per line', 'Bo\nCy');
  await fill('Total hours', '1.5');
  await fill('Disk in GB', '2');
  await enter('Nodes', '6');
  expect(changes()).toEqual([]);
  await enter('Nodes', '3');
  const terms = { machines: 3, timeMs: 5_400_000, diskBytes: 2 * GB };
  expect(changes()).toMatchObject([
    ['POST /class/pupils', { verb: 'add', list: '8a', names: 'Bo\nCy', terms }],
  ]);
  await button('Add students');
});

test('a refused change of limits keeps its form open', async () => {
  await click('Limits for Ann');
  fetched.mockImplementation(async () => Response.json({ error: 'Disk full.' }, { status: 500 }));
  await enter('Nodes', '4');
  await expectAlert('Disk full.');
  expect(await valueOf('Nodes')).toBe('4');
  expect(changes()).toEqual([
    ['POST /class/pupils', { verb: 'terms', ids: ['ann'], terms: { ...TERMS, machines: 4 } }],
  ]);
});

test('a student’s link can be copied', async () => {
  await click('Copy link for Ann');
  expect(await navigator.clipboard.readText()).toBe(`${location.origin}/?join=token`);
});
