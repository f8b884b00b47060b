/** Tests of how the daemon handles the optional request settings that real clients send. */
import { describe, expect, it } from 'vitest';
import { sys, type Program } from '../../linux/kernel/index.ts';
import { TestMachine } from './testdata/test-machine.ts';

function pulled(): TestMachine {
  const machine = new TestMachine('real');
  machine.call('POST', '/images/create?fromImage=nginx&tag=1.12');
  return machine;
}

it('treats docker 28\'s "default" network as the bridge', () => {
  const machine = pulled();
  const networking = { EndpointsConfig: { default: { Aliases: null } } };
  const body = {
    Image: 'nginx:1.12',
    HostConfig: { NetworkMode: 'default' },
    NetworkingConfig: networking,
  };
  expect(machine.json('POST', '/containers/create?name=web', body).status).toBe(201);
  expect(machine.call('POST', '/containers/web/start').head?.status).toBe(204);
  const { value } = machine.json('GET', '/containers/web/json');
  const { NetworkSettings: net } = value as { NetworkSettings: { Networks: object } };
  expect(Object.keys(net.Networks)).toEqual(['bridge']);
});

it('requires a container config', () => {
  const message = 'Config cannot be empty in order to create a container';
  for (const body of [null, {}, { HostConfig: { AutoRemove: true } }, { Memory: 0 }])
    expect(pulled().json('POST', '/containers/create', body)).toEqual({
      status: 400,
      value: { message },
    });
});

it('builds with null parameters', () => {
  const parameters = ['ulimits', 'buildargs', 'labels', 'cachefrom'].map((name) => `${name}=null`);
  const answer = pulled().call('POST', `/build?${parameters.join('&')}`);
  expect(answer.text).toContain('Cannot locate specified Dockerfile: Dockerfile');
});

it('copies out of a container whose first start failed', () => {
  const machine = pulled();
  const HostConfig = { NetworkMode: 'nosuch' };
  machine.json('POST', '/containers/create?name=web', { Image: 'nginx:1.12', HostConfig });
  expect(machine.call('POST', '/containers/web/start').head?.status).toBe(404);
  const answer = machine.call('GET', '/containers/web/archive?path=/etc/hostname');
  expect(answer.head?.status).toBe(200);
});

describe('terminal resize', () => {
  /** Creates a running container with an exec that has not been started. */
  function withExec(command: string): { machine: TestMachine; exec: string } {
    const machine = pulled();
    machine.json('POST', '/containers/create?name=web', { Image: 'nginx:1.12' });
    machine.call('POST', '/containers/web/start');
    const { value } = machine.json('POST', '/containers/web/exec', { Cmd: [command], Tty: true });
    return { machine, exec: `/exec/${(value as { Id: string }).Id}` };
  }

  it("waits until the exec's process is running", () => {
    const { machine, exec } = withExec('nginx');
    const early = machine.open('POST', `${exec}/resize?h=30&w=100`);
    machine.run(2_000_000);
    expect(early.ended).toBe(false);
    machine.open('POST', `${exec}/start`, { Detach: true });
    const next = machine.open('POST', `${exec}/resize?h=31&w=101`);
    machine.run(200_000);
    expect([early.head?.status, next.head?.status]).toEqual([200, 200]);
  });

  it('waits no longer than ten seconds', () => {
    const { machine, exec } = withExec('nginx');
    const answer = machine.json('POST', `${exec}/resize?h=30&w=100`);
    const message = 'timeout waiting for exec session ready';
    expect(answer).toEqual({ status: 500, value: { message } });
  });

  it('does not wait if the process failed to start or the container is gone', () => {
    const { machine, exec } = withExec('nosuch');
    machine.call('POST', `${exec}/start`, { Detach: true });
    expect(machine.call('POST', `${exec}/resize?h=30&w=100`).head?.status).toBe(404);
    machine.call('DELETE', '/containers/web?force=1');
    expect(machine.call('POST', `${exec}/resize?h=30&w=100`).text).toContain('No such container');
    expect(machine.call('GET', `${exec}/json`).text).toContain('No such exec instance');
  });
});

it('ends TTY output when input closes, as it does when a client detaches', () => {
  const machine = pulled();
  const shared = { Image: 'nginx:1.12', OpenStdin: true };
  for (const [name, Tty, ends] of [
    ['web', true, true],
    ['piped', false, false],
  ] as const) {
    machine.json('POST', `/containers/create?name=${name}`, { ...shared, StdinOnce: true, Tty });
    machine.call('POST', `/containers/${name}/start`);
    const path = `/containers/${name}/attach?stream=1&stdin=1&stdout=1`;
    const attached = machine.open('POST', path);
    machine.answers.at(-1)!.call.closeInput();
    machine.run(1_000_000);
    expect(attached.ended).toBe(ends);
  }
});

// The expected bytes are what dockerd 20.10.24 sent for the same requests.
describe('the start request of an exec decides the framing', () => {
  const frame = (stream: number, text: string) =>
    String.fromCharCode(stream, 0, 0, 0, 0, 0, 0, text.length) + text;

  const sleep: Program = function* () {
    yield* sys.sleep(900_000_000);
    return 0;
  };
  const echo: Program = function* () {
    yield* sys.write(1, 'out\n');
    yield* sys.sleep(1_000_000);
    yield* sys.write(2, 'err\n');
    return 0;
  };

  function createExec(config: object): { machine: TestMachine; exec: string } {
    const machine = new TestMachine('real', Object.entries({ sleep, echo }));
    machine.call('POST', '/images/create?fromImage=debian&tag=12');
    machine.json('POST', '/containers/create?name=box', { Image: 'debian:12', Cmd: ['sleep'] });
    machine.call('POST', '/containers/box/start');
    const body = { AttachStdout: true, AttachStderr: true, ...config };
    const { value } = machine.json('POST', '/containers/box/exec', body);
    return { machine, exec: `/exec/${(value as { Id: string }).Id}` };
  }

  it.each([
    [false, false, frame(1, 'out\n') + frame(2, 'err\n')],
    [false, true, 'out\n'],
    [true, false, frame(1, 'out\r\n') + frame(1, 'err\r\n')],
    [true, true, 'out\r\nerr\r\n'],
  ])('created with Tty %s, started with Tty %s', (created, started, expected) => {
    const { machine, exec } = createExec({ Cmd: ['echo'], Tty: created });
    expect(machine.call('POST', `${exec}/start`, { Tty: started }).text).toBe(expected);
  });

  it.each([
    [true, false, true],
    [false, true, false],
  ])('detach keys follow the create request: %s, %s', (created, started, detaches) => {
    const { machine, exec } = createExec({ Cmd: ['sleep'], Tty: created, AttachStdin: true });
    const answer = machine.open('POST', `${exec}/start`, { Tty: started });
    machine.run(1_000_000);
    machine.answers.at(-1)!.call.receiver!.receive(Uint8Array.of(16, 17));
    machine.run(1_000_000);
    expect(answer.ended).toBe(detaches);
  });
});
