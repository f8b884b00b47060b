/** Tests that a command is endless in every spelling, and not because of a look-alike word. */
import { expect, test } from 'vitest';
import { readDockerLine } from '../../docker/cli/index.ts';
import { endlessProgram, isEndless, isViewer, mayHoldTerminal } from './endless.ts';

test.each([
  'watch docker ps',
  'ping node2',
  'tail -n 5 -f log | grep x',
  'docker logs --follow web',
  'docker service logs -tf web',
  'docker compose logs -f',
  'docker container stats',
])('%s is endless', (line) => expect(isEndless(line)).toBe(true));

test.each([
  'ping -c 1 node2',
  'top -bn1',
  'docker stats --no-stream',
  'docker logs --tail 3 $(docker ps -q -f name=shop)',
  'docker rm -f logs',
  'echo "open',
])('%s is not', (line) => expect(isEndless(line)).toBe(false));

test.each([
  ['logs -f web', 'docker logs'],
  ['compose up', 'docker compose up'],
  ['compose up -d', undefined],
  ['stats --no-stream', undefined],
  ['events --until 5s', undefined],
])('the endless program of a running `docker %s` is %s', (words, name) => {
  const line = readDockerLine(words.split(' '))!;
  const call = { ...line, at: 0, node: 'node1', status: undefined, error: '' };
  expect(endlessProgram([], call)).toBe(name);
});

test.each([
  ['docker logs -f web', true, true],
  ['docker attach web', true, true],
  ['vim Dockerfile', true, false],
  ['docker compose up', false, true],
  ['docker compose up -d', false, false],
])('`%s` only shows something: %s; may hold its terminal: %s', (line, views, holds) => {
  expect([isViewer(line), mayHoldTerminal(line)]).toEqual([views, holds]);
});
