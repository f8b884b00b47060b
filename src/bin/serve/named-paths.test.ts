import { expect, test } from 'vitest';
import { namedPaths } from './named-paths.ts';

test.each([
  ['docker run -v /a/b/:/src:ro -v data:/data -v /anonymous alpine ls /a/c', ['mount /a/b']],
  ["docker service create --mount 'type=bind,src=/a b,dst=/c' nginx", ['mount /a b']],
  ['ssh node2 "docker create --volume=/a:/b alpine"', ['mount /a']],
  ['docker build -t app -f /a/Other /a/app && docker push app', ['/a/app', '/a/Other']],
  ['docker stack deploy -c /a/stack.yml shop', ['/a', '/a/stack.yml']],
  ['docker compose -f /tmp/compose.yml up -d', ['/tmp/compose.yml']],
  ['docker secret create key /a/key; docker cp /a/b web:/c', ['/a/key', '/a/b']],
  ['docker run -v /root:/a -v /tmp:/b -v /var/run/docker.sock:/c -v /:/d -v ./e:/e alpine', []],
  ['cat /a/b; docker stack deploy -c - shop; docker build .; docker run -v "', []],
])('%s', (command, expected) => {
  const named = namedPaths(command).map(
    ({ source, isMount }) => (isMount ? 'mount ' : '') + source,
  );
  expect(named).toEqual(expected);
});
