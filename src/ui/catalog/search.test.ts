import { expect, test } from 'vitest';
import { searchLabs, similarQueries } from './search.ts';
import { ERROR_MESSAGES } from './errors.generated.ts';
import { SYNONYMS } from './synonyms.ts';

const idsFor = (query: string) => searchLabs(query).map(({ lab }) => lab.id);

test.each([
  ['volume', '04-volumes'],
  ['bind mount', '04-volumes'],
  ['healthcheck', '06-health'],
  ['multi-stage', '03-small-images'],
  ['cache', '03-cache-order'],
  ['cgroup', '01-process'],
  ['namespace', '01-process'],
  ['compose', '05-compose'],
  ['secret', '12-secrets'],
  ['rolling update', '07-no-gap'],
  ['rollback', '04-stack-rolled-back'],
  ['replica', '02-wish'],
  ['constraint', '03-placement'],
  ['overlay', '05-names'],
  ['nslookup', '05-names'],
  ['routing mesh', '13-mesh'],
  ['quorum', '03-quorum'],
  ['gossip', '12-rumours'],
  ['registry', '06-registry'],
  ['logs', '11-logs'],
  ['kubernetes', '16-three-loops'],
])('"%s" puts %s in the top three', (query, id) => {
  expect(idsFor(query).slice(0, 3)).toContain(id);
});

test.each([
  ['volumes', 'volume'],
  ['health check', 'healthcheck'],
  ['Health-Checks', 'healthcheck'],
  ['multistage', 'multi-stage'],
  ['roll back', 'rollback'],
  ['registries', 'registry'],
  ['caching', 'cache'],
  ['logging', 'logs'],
  ['kube', 'kubernetes'],
  ['what is a bind mount?', 'bind mount'],
])('"%s" finds the same lab as "%s"', (query, other) => {
  expect(idsFor(other)).not.toEqual([]);
  expect(idsFor(query)[0]).toBe(idsFor(other)[0]);
});

test("commands and flags are found, but a challenge's solution is not shown", () => {
  const matches = searchLabs('--force-new-cluster');
  const commands = Object.fromEntries(matches.map(({ lab, command }) => [lab.id, command]));
  expect(commands).toStrictEqual({
    '11-no-way-back': 'docker swarm init --force-new-cluster',
    '25-lost-majority': undefined,
  });
  expect(idsFor('docker node promote')).toContain('10-four');
});

test('every word must match, and a query without results gets suggestions', () => {
  for (const query of ['', ' ?! ', 'zebra', 'volume zebra']) expect(idsFor(query)).toEqual([]);
  expect(similarQueries('quorom')).toEqual(['quorum']);
  expect(similarQueries('gossip volume penguin')).toEqual(['gossip', 'volume']);
  expect(similarQueries('penguin')).toEqual([]);
});

test.each([
  ['entrypoint', '03-entrypoint'],
  ['.dockerignore', '03-dockerignore'],
  ['non-root', '03-non-root'],
  ['docker cp', '04-debugging'],
  ['environment variable', '01-environment'],
  ['env vars', '01-environment'],
  ['enviroment varaible', '01-environment'],
  ['volumne', '04-volumes'],
  ['dokerfile', '02-images'],
  ['helthcheck', '06-health'],
  ['k8s', '16-three-loops'],
  ['HA', '08-two-copies'],
  ['--env-file=.env', '01-environment'],
  ['--entrypiont', '03-entrypoint'],
  ['docker run -u 33 myapp', '03-non-root'],
  ['port already in use', '11-port-taken'],
  ['no space left', '06-disk-space'],
  ['permision denied', '03-non-root'],
  ['Error response from daemon: container 4f2a9c is not running', '04-debugging'],
  [
    'docker: Error response from daemon: driver failed programming external connectivity on endpoint api (4f2a): Bind for 0.0.0.0:3000 failed: port is already allocated.',
    '11-port-taken',
  ],
])('"%s" puts %s first', (query, id) => {
  expect(idsFor(query)[0]).toBe(id);
});

test('every error message and synonym leads to a lab', () => {
  for (const [id, errors] of Object.entries(ERROR_MESSAGES))
    for (const error of errors) expect.soft(idsFor(`myapp: ${error}`)[0], error).toBe(id);
  expect([...SYNONYMS.values()].filter((word) => idsFor(word).length === 0)).toEqual([]);
});
