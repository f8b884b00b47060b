/** Limits enforced by Linux and the engine: non-executable files, long arguments and too many layers. */
import { expect, it } from 'vitest';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { writeTar } from '../content/index.ts';
import { TestMachine } from './testdata/test-machine.ts';

const own = { type: 'file', uid: 0, gid: 0, mtimeSeconds: 0 } as const;

/**
 * Runs a container with the script as `/t.sh`. Returns the start request's status, the log and the exit code.
 */
function run(script: string, config: object = {}): readonly [number | undefined, string, unknown] {
  const machine = new TestMachine('real');
  machine.call('POST', '/images/create?fromImage=alpine&tag=latest');
  const body = { Image: 'alpine', Cmd: ['/t.sh'], ...config };
  expect(machine.json('POST', '/containers/create?name=c1', body).status).toBe(201);
  const file = { ...own, name: 't.sh', mode: 0o755, data: encodeUtf8(script) };
  machine.call('PUT', '/containers/c1/archive?path=/', writeTar([file]));
  const started = machine.call('POST', '/containers/c1/start').head?.status;
  machine.run(1_000_000);
  // Skip the 8-byte header that the API puts before each chunk of log output.
  const log = machine.call('GET', '/containers/c1/logs?stderr=1').text.slice(8);
  const { value } = machine.json('GET', '/containers/c1/json');
  return [started, log, (value as { State: { ExitCode: number } }).State.ExitCode];
}

it('starts a container whose command the kernel then rejects', () => {
  const missing = 'exec /t.sh: no such file or directory\n';
  const format = 'exec /t.sh: exec format error\n';
  expect(run('#!/bin/sh\r\necho hi\r\n')).toEqual([204, missing, 1]);
  expect(run('echo hi\n')).toEqual([204, format, 1]);
  expect(run('\ufeff#!/bin/sh\necho hi\n')).toEqual([204, format, 1]);
});

it('rejects an argument of 128 KiB', () => {
  const variable = (bytes: number) => ({ Env: [`A=${'x'.repeat(bytes - 3)}`] });
  const long = 'exec /t.sh: argument list too long\n';
  expect(run('#!/bin/true\n', variable(131_073))).toEqual([204, long, 1]);
  expect(run('#!/bin/true\n', variable(131_072))[1]).not.toBe(long);
});

it('allows at most 125 layers', { tags: ['slow'] }, () => {
  const machine = new TestMachine('real');
  const build = (steps: number) => {
    const lines = Array.from({ length: steps }, (_, i) => `COPY Dockerfile /f${i}\n`).join('');
    const file = {
      ...own,
      name: 'Dockerfile',
      mode: 0o644,
      data: encodeUtf8(`FROM scratch\n${lines}`),
    };
    return machine.call('POST', '/build?q=1', writeTar([file])).text;
  };
  expect(build(126)).toContain('"errorDetail":{"message":"max depth exceeded"}');
  expect(build(125)).toMatch(/"stream":"sha256:[0-9a-f]{64}/);
});
