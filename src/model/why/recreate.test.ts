import { expect, test } from 'vitest';
import { commandLine } from './recreate.ts';

test.each([
  [['swarm', 'join', '--token', '$(cat token)', 'a b'], "swarm join --token $(cat token) 'a b'"],
  [['swarm', 'join', '--token=$TOKEN', '$x'], "swarm join --token=$TOKEN '$x'"],
  [['run', 'app', '--token', '$ecret'], "run app --token '$ecret'"],
])('only a join token is left for the shell to expand: %j', (words, expected) => {
  expect(commandLine(['docker', ...words])).toBe(`docker ${expected}`);
});
