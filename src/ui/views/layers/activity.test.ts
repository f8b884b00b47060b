import { expect, test } from 'vitest';
import type { CommandEvent } from '../../../api/index.ts';
import { activitiesOf } from './activity.ts';

const BUILD = { command: 'image build', words: [], flags: [], args: ['.'], isRemote: false };

test.each([
  ['docker build -t ci-cd .', '/app/Dockerfile'],
  ['docker build --ssh default .', '/app/Dockerfile'],
  ['cd; docker build .', undefined],
  ['sh -c "cd web && docker build ."', undefined],
  ['ssh node1 docker build .', undefined],
])('the Dockerfile of `%s` is %s', (text, path) => {
  const all: CommandEvent[] = [
    { kind: 'line', text, directory: '/app' },
    { kind: 'docker', line: BUILD },
  ];
  const events = all.map((event) => ({ at: 0, node: 'node1', pid: 1, event }));
  expect(activitiesOf({ id: 1, events, changeCount: 0 })[0]!.dockerfile).toBe(path);
});
