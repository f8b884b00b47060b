import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Runtime } from '../../../lib/base/index.ts';
import { parseDaemonFlags } from './flags.ts';
import { raiseNotices } from './load.ts';
import { DAEMON_OPTIONS } from './options.ts';

function noticesOf(key: string, value: unknown) {
  const runtime = new Runtime(1, 'node1');
  raiseNotices(runtime, { [key]: value });
  return runtime.takeReports().map(({ record }) => record);
}

test.each(Object.entries(DAEMON_OPTIONS))('%s has a test or raises a notice', (key, option) => {
  expect(option.test ?? option.notice).toBeDefined();
  if (option.test)
    expect(readFileSync(option.test, 'utf8')).toMatch(
      new RegExp(`"${key}\\\\?":|dockerd .*--${key}\\b`),
    );
  if (option.notice)
    expect(noticesOf(key, 'other')).toMatchObject([
      { subject: `dockerd ${key}`, text: option.notice },
    ]);
  if (option.preset !== undefined) expect(noticesOf(key, option.preset)).toEqual([]);
});

test('flags become the values of daemon.json', () => {
  const line =
    '-D --icc=false --mtu 1400 --dns 1.1.1.1,8.8.8.8 --label a=b --label c=d --default-ulimit nofile=1:2 ' +
    '--default-address-pool base=10.0.0.0/8,size=24 --default-network-opt bridge=a=b --feature buildkit=false';
  expect(parseDaemonFlags(line.split(' '))).toEqual({
    debug: true,
    icc: false,
    mtu: 1400,
    dns: ['1.1.1.1', '8.8.8.8'],
    labels: ['a=b', 'c=d'],
    'default-ulimits': { nofile: { Soft: 1, Hard: 2 } },
    'default-address-pools': [{ base: '10.0.0.0/8', size: 24 }],
    'default-network-opts': { bridge: { a: 'b' } },
    features: { buildkit: false },
  });
  expect(parseDaemonFlags(['--mtu=big'])).toContain('invalid argument "big" for "--mtu" flag');
});
