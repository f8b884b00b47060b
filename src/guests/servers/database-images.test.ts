/** What the database images say when they are started without a password, and that they serve with one. */
import { expect, test } from 'vitest';
import { TestMachine } from '../../docker/engine/testdata/test-machine.ts';

function started(image: string, env: readonly string[] = []) {
  const machine = new TestMachine('real');
  machine.call('POST', `/images/create?fromImage=${image.replace(':', '&tag=')}`);
  machine.json('POST', '/containers/create?name=db', { Image: image, Env: env });
  machine.call('POST', '/containers/db/start');
  machine.run(8_000_000);
  const { value } = machine.json('GET', '/containers/db/json');
  const { State: state } = value as { State: { Status: string; ExitCode: number } };
  const log = machine.call('GET', '/containers/db/logs?stdout=1&stderr=1').text;
  return { machine, status: `${state.Status} ${state.ExitCode}`, log };
}

test.each([
  ['postgres:15-alpine', 'superuser password is not specified', 'POSTGRES_PASSWORD'],
  ['mysql:5.7', 'password option is not specified', 'MYSQL_ROOT_PASSWORD'],
  ['mariadb:10.6', 'password option is not specified', 'MARIADB_ROOT_PASSWORD'],
])('%s wants a password', (image, text, name) => {
  const refused = started(image);
  expect(refused.status).toBe('exited 1');
  expect(refused.log).toContain(`Database is uninitialized and ${text}`);
  const { machine, status, log } = started(image, [`${name}=secret`]);
  expect(status).toBe('running 0');
  expect(log).toMatch(/ready (to accept|for) connections/);
  // What it keeps is there after a restart, so nothing is made anew.
  machine.call('POST', '/containers/db/restart');
  machine.run(1_000_000);
  const again = machine.call('GET', '/containers/db/logs?stdout=1&stderr=1').text.slice(log.length);
  expect(again).toMatch(/ready (to accept|for) connections/);
  expect(again).not.toContain('init process');
});
