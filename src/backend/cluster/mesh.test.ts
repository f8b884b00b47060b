import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Service } from '../../api/index.ts';
import { leavingOf, meshOrder, without, type MeshNetwork } from './mesh.ts';

const task = (EndpointIP: string) => ({ Name: `web.1.at${EndpointIP}`, EndpointIP });
const web = { VIP: '10.0.0.4', Ports: ['Target: 80, Publish: 8080'] };
const ingress = (Tasks: MeshNetwork['Services']): MeshNetwork => ({
  Id: 'ab12cd34ef56',
  Ingress: true,
  Services: Tasks!,
  Containers: { 'ingress-sbox': { EndpointID: 'e1' } },
});
const leads = (network: MeshNetwork, services: readonly unknown[] = []) =>
  meshOrder(network, services as readonly Service[])
    .rules.split('\n')
    .filter((line) => line.includes('dnat to'))
    .map((line) => line.trim());

it('balances a published port across all tasks of its service', () => {
  const network = ingress({ web: { ...web, Tasks: [task('10.0.0.6'), task('10.0.0.5')] } });
  const way = 'th dport 8080 dnat to numgen inc mod 2 map { 0 : 10.0.0.5, 1 : 10.0.0.6 }';
  expect(leads(network)).toEqual([`meta l4proto { tcp, udp, sctp } ${way}`]);
  const Ports = [{ Protocol: 'udp', PublishedPort: 8080 }, { PublishedPort: 9 }];
  const told = [{ Spec: { Name: 'web' }, Endpoint: { Ports } }];
  expect(leads(network, told)).toEqual([`meta l4proto { udp } ${way}`]);
  expect(meshOrder(network, [])).toMatchObject({
    sandbox: 'ingress_sbox',
    addresses: '10.0.0.4',
    ports: 'tcp:8080 udp:8080 sctp:8080',
  });
});

it('only marks packets when IPVS does the balancing', () => {
  const network = ingress({ web: { ...web, Tasks: [task('10.0.0.6'), task('10.0.0.5')] } });
  const { rules, spread } = meshOrder(network, [], 'ipvs');
  expect(rules).toContain('th dport 8080 meta mark set 167772164\n');
  expect(rules).not.toContain('dnat');
  expect(spread).toBe('167772164=10.0.0.5,10.0.0.6');
});

it("omits a stopping task once its node has acted on the manager's order", () => {
  const nodes = ['ready', 'down'].map((State) => ({ ID: State, Status: { State } }));
  const tasks = [
    ['at10.0.0.5', 'ready', 'shutdown'],
    ['at10.0.0.6', 'down', 'shutdown'],
    ['at10.0.0.7', 'ready', 'running'],
  ].map(([ID, NodeID, DesiredState]) => ({
    ID,
    NodeID,
    DesiredState,
    UpdatedAt: '1970-01-01T00:00:10Z',
    Status: { State: 'running' },
  }));
  const leaving = leavingOf({ nodes, tasks } as unknown as Parameters<typeof leavingOf>[0]);
  const network = ingress({
    web: { ...web, Tasks: ['10.0.0.5', '10.0.0.6', '10.0.0.7'].map(task) },
  });
  expect(without(leaving, network, 11_000)).toEqual(network);
  expect(leads(without(leaving, network, 11_200))[0]).toContain('{ 0 : 10.0.0.6, 1 : 10.0.0.7 }');
});

it("forwards nothing without a task, or for something that isn't a service", () => {
  const sandbox = { VIP: '<nil>', Ports: [], Tasks: [task('10.0.0.2')] };
  expect(leads(ingress({ '': sandbox, web: { ...web, Tasks: [] } }))).toEqual([]);
});

it("balances a service's virtual IP in other networks", () => {
  const back = {
    ...ingress({ db: { ...web, Ports: [], Tasks: [task('10.0.1.7')] } }),
    Ingress: false,
  };
  expect(leads(back)).toEqual(['ip daddr 10.0.0.4 dnat to numgen inc mod 1 map { 0 : 10.0.1.7 }']);
  expect(meshOrder(back, [])).toMatchObject({ sandbox: 'lb_ab12cd34e', addresses: '10.0.0.4' });
});

it('distinguishes a recreated sandbox from the previous one', () => {
  const network = ingress({});
  const anew = { ...network, Containers: { 'ingress-sbox': { EndpointID: 'e2' } } };
  expect(meshOrder(anew, [])).not.toEqual(meshOrder(network, []));
});

it("doesn't count rules as applied while their sandbox is missing", () => {
  const script = join(import.meta.dirname, 'mesh.sh');
  const statusWith = (addresses: string) => spawnSync('sh', [script, 'lb_none', addresses]).status;
  expect([statusWith('10.0.0.4'), statusWith('')]).toEqual([1, 0]);
});

it('a network that a manager knows but has no task in needs no addresses', () => {
  const order = meshOrder({ Id: 'gu6b4crj4a30', Ingress: false, Containers: null }, []);
  expect(order).toMatchObject({ sandbox: 'lb_gu6b4crj4', addresses: '', ports: '' });
});
