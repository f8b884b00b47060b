import { expect, test } from 'vitest';
import { callsIn, rewritten } from './command-calls.ts';

test.each([
  [
    'docker run -dp 8080:80 nginx ls -l 2>&1',
    'container run',
    'detach=true publish=8080:80',
    'nginx ls -l',
  ],
  ['docker compose -f a.yml ps', 'compose ps', '', ''],
  [
    'docker image build --pull -t app .',
    expect.stringMatching(/ build$/),
    'pull=true tag=app',
    '.',
  ],
  [
    'docker stack deploy --prune -c s.yml shop',
    'stack deploy',
    'prune=true compose-file=s.yml',
    'shop',
  ],
  ['docker network create -d overlay back', 'network create', 'driver=overlay', 'back'],
])('%s is read as the client reads it', (text, ...expected) => {
  const [{ name, flags, args }] = callsIn(text) as [ReturnType<typeof callsIn>[number]];
  expect([name, flags.map((flag) => flag.join('=')).join(' '), args.join(' ')]).toEqual(expected);
});

test('a rewritten call keeps its quotes, expansions and surroundings', () => {
  const [, call] = callsIn(`cd a && docker exec -e "A=$B" \\\n  $(cat id) sh -c 'ls /' | wc`);
  expect(rewritten(call!, {})).toBe(`cd a && docker exec --env="A=$B" $(cat id) sh -c 'ls /' | wc`);
});
