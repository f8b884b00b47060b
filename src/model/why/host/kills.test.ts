import { expect, test } from 'vitest';
import { killsContainer } from './kills.ts';

const APP = { name: 'app', Id: 'abc123', Path: '/bin/sleep' };

test.each([
  ['kill -9 412; docker ps', true],
  ['sudo pkill -f "sleep 999"', true],
  ['pgrep sleep | xargs kill', true],
  ['docker exec app sh -c "kill 1"', true],
  ['sudo docker kill app', false],
  ['docker compose -p shop kill app', false],
  ['echo kill app', false],
  ['pkill nginx # not app', false],
])('`%s` signals the container directly: %s', (line, isKill) => {
  expect(killsContainer(line, APP)).toBe(isKill);
});
