import { expect, test } from 'vitest';
import type { NodeScreen } from '../../api/index.ts';
import { commandFacts } from '../../model/index.ts';
import { CommandLog } from '../../sim/loop/index.ts';
import { RequestWatch } from './request-watch.ts';

const SHOP = {
  Id: 'c0ffee',
  Names: ['/shop'],
  Labels: {},
  Ports: [{ PrivatePort: 9090, PublicPort: 9090, Type: 'tcp' }],
  NetworkSettings: { Networks: { bridge: { IPAddress: '172.17.0.2' } } },
};
const screens = [
  { name: 'node1', address: '192.168.0.11', containers: [SHOP] },
] as unknown as NodeScreen[];

/** Connections that docker-proxy accepted on port 9090, by their source ports. */
function tablesWith(...ports: number[]) {
  const lines = ports.map(
    (port) =>
      `ipv4 2 tcp 6 9 CLOSE src=127.0.0.1 dst=127.0.0.1 sport=${port} dport=9090 ` +
      `src=127.0.0.1 dst=127.0.0.1 sport=9090 dport=${port}`,
  );
  return new Map([['node1', { own: lines.join('\n'), ingress: '' }]]);
}

function afterCurl(url: string, status: number) {
  const log = new CommandLog();
  const watch = new RequestWatch(log, () => screens);
  watch.notePoll(tablesWith(), 0);
  log.add(1, { at: 1, node: 'node1', pid: 0, event: { kind: 'line', text: '' } });
  watch.noteEvent('node1', 1, 1, { kind: 'program', argv: ['curl', '-m', '5', url] });
  watch.noteEvent('node1', 1, 2, { kind: 'line-end', status, error: '' });
  return { watch, requests: () => commandFacts(log.all()[0]!).requests };
}

test("a typed request is part of its command's trace, and a check's request isn't shown", () => {
  const { watch, requests } = afterCurl('localhost:9090', 56);
  watch.noteCheck('node1', 3);
  watch.notePoll(tablesWith(40_000, 40_001), 4);
  expect(requests()).toMatchObject([{ program: 'curl', port: 9090, isReset: true }]);
  expect(new Set(watch.take().map(({ record }) => 'flow' in record && record.flow)).size).toBe(1);
});

test.each([
  ['localhost', ['refused']],
  ['localhost:9090', []],
  ['node2:81', []],
])('curl %s fails to connect: only a closed local port is certain', (url, outcomes) => {
  expect(
    afterCurl(url, 7)
      .requests()
      .map(({ outcome }) => outcome),
  ).toEqual(outcomes);
});
