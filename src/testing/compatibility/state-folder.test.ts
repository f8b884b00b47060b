/** Real mode's state folder, as 490d5d50 left it. The nodes are fakes: `real:keep` clears real ones. */
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { ManagedCluster } from '../../backend/cluster/cluster.ts';
import type { Body, Driver } from '../../backend/cluster/driver.ts';
import { isRunning, readRecords } from '../../backend/cluster/handover.ts';
import type { Lan } from '../../backend/cluster/lan.ts';
import { Machine } from '../../backend/cluster/machine.ts';
import { Mesh } from '../../backend/cluster/mesh.ts';
import { takeOver } from '../../backend/cluster/reaper.ts';
import { makeIdentity } from '../../backend/cluster/seed.ts';
import { EngineWatch } from '../../backend/engine/watch.ts';
import { Accounts } from '../../backend/hub/accounts.ts';
import { HUB_PORT } from '../../backend/hub/hub.ts';
import { Store } from '../../backend/hub/store.ts';
import { Access } from '../../backend/server/access.ts';
import { Audit } from '../../backend/server/audit.ts';
import { Roster } from '../../backend/server/roster.ts';
import { scratchFolder } from './commands.ts';
import { goldenPath, readGolden } from './golden.ts';

const LINKS = JSON.parse(readGolden('490d5d50', 'real/links.json')) as {
  readonly valid: Readonly<Record<string, string>>;
  readonly revoked: readonly string[];
  readonly cookie: string;
};
const MEMBER = LINKS.cookie.split('.')[1]!;

let state = '';
const at = (...path: string[]) => join(state, ...path);
const read = (...path: string[]) => readFileSync(at(...path), 'utf8');

beforeEach(() => {
  state = scratchFolder();
  cpSync(goldenPath('490d5d50', 'real/state'), state, { recursive: true });
});

test('the class list is read whole, and its links and cookies keep their meaning', () => {
  const roster = new Roster(at('pupils.json'));
  expect({ pupils: roster.pupils, open: roster.open }).toEqual(JSON.parse(read('pupils.json')));
  const access = new Access(readFileSync(at('secret')), roster);
  const users = Object.values(LINKS.valid).map((token) => {
    const { id, role } = access.join(token)!;
    return roster.find(id)?.name ?? role;
  });
  expect(users).toEqual(['teacher', 'student', 'Student One', 'Student Two']);
  expect(LINKS.revoked.map((token) => access.join(token))).toEqual([undefined, undefined]);
  expect(access.member({ cookie: LINKS.cookie })).toEqual({ id: MEMBER, role: 'student' });
});

test('the clusters are claimed from a watcher that has ended', async () => {
  await takeOver(state);
  expect(readdirSync(state)).not.toContain('claim');
});

test('the audit log is continued', () => {
  const before = read('audit.log');
  new Audit(at('audit.log')).note(MEMBER, 'wake');
  expect(read('audit.log')).toContain(`${before}{"at":`);
});

test('the registry keeps its account and its image, also without the old seed', () => {
  const hub = at('sessions', MEMBER, 'hub');
  const accounts = new Accounts(join(hub, 'accounts.json'), undefined);
  expect(accounts.admit({ name: 'alice', password: 'wrong' })).toBe(false);
  expect(accounts.admit({ name: 'alice', password: 'harbor' })).toBe(true);

  // The image is a retagged Alpine, so its blobs were in the seed.
  const blobs = readdirSync(join(hub, 'repositories/alice/app/_blobs'));
  mkdirSync(at('library/blobs'), { recursive: true });
  for (const name of blobs) writeFileSync(at('library/blobs', name), 'blob');
  const store = new Store(hub, [at('library')], 0);
  rmSync(at('library'), { recursive: true });
  const digests = blobs.map((name) => `sha256:${name}`);
  expect(digests).toContain(store.resolve('alice/app', 'latest'));
  for (const digest of digests) expect(store.sizeOf('alice/app', digest)).toBeGreaterThan(0);
});

/** Resumes the cluster on a driver with a newer seed, whose nodes only note the seed that they come from. */
async function resume() {
  const file = join('sessions', MEMBER, 'cluster.json');
  writeFileSync(at(file), read(file).replaceAll('/var/lib/drydock', state));
  const record = readRecords(at('sessions'))[0]!;
  const seed = at('seed/newest');
  for (const folder of [record.room.plan.seed, seed]) {
    mkdirSync(folder, { recursive: true });
    await makeIdentity(folder);
  }
  vi.spyOn(Machine.prototype, 'startEngine').mockResolvedValue();
  vi.spyOn(Mesh.prototype, 'start').mockResolvedValue();
  vi.spyOn(EngineWatch.prototype, 'start').mockReturnValue();
  const hub = createServer().listen(0, '127.0.0.1');
  await once(hub, 'listening');
  const done = () => Promise.resolve(undefined);
  const lan: Partial<Lan> = {
    listen: (port) => Promise.resolve(port === HUB_PORT ? hub : createServer()),
    serveNames: done,
    change: () => Promise.resolve(''),
  };
  const install = vi.fn<Body['install']>(done);
  const body: Partial<Body> = {
    resume: () => Promise.resolve(false),
    install,
    powerOn: done,
    destroy: done,
  };
  const driver: Partial<Driver> = {
    seed,
    openLan: () => Promise.resolve(lan as Lan),
    siteOf: () => record.room.site,
    body: (_plan, _lan, left) => ({ ...body, record: left }) as Body,
  };
  const cluster = await ManagedCluster.resume(record.room, driver as Driver);
  onTestFinished(() => {
    cluster.leave();
    vi.restoreAllMocks();
  });
  return { record, cluster, seed, install, port: (hub.address() as AddressInfo).port };
}

/** Rejects unless a node from this seed would trust the Hub. */
async function callHub(port: number, seed: string): Promise<void> {
  const ca = readFileSync(join(seed, 'hub.crt'));
  const socket = connect({ host: '127.0.0.1', port, ca, servername: 'registry-1.docker.io' });
  await once(socket, 'secureConnect').finally(() => socket.destroy());
}

describe.runIf(process.platform === 'linux')('the cluster', () => {
  test('resumes with its nodes and faults', async () => {
    const { record, cluster } = await resume();
    expect(isRunning(record)).toBe(false);
    expect(cluster.record).toMatchObject(record.room);
    expect(cluster.nodes.map(({ power }) => power)).toEqual(['on', 'off']);
    expect(cluster.links.map(({ cut }) => cut)).toEqual([true, true]);
  });

  test('keeps its seed until Clear the nodes, and then gets the newest', async () => {
    const { record, cluster, seed, install, port } = await resume();
    const old = record.room.plan.seed;
    await cluster.add();
    await callHub(port, old);
    expect(cluster.needsReset(2)).toBe(true);
    await cluster.reset(2);
    await callHub(port, seed);
    expect(install.mock.calls.flat()).toEqual([old, seed, seed]);
    expect(cluster.record).toMatchObject({ plan: { seed }, links: [], hub: 'up' });
  });
});
