import { expect, test } from 'vitest';
import { withoutSecrets } from '../../labs/folders/index.ts';
import { filesOfVariables, variablesFrom } from './variables.ts';

function safe(...env: string[]): string[] {
  const { files } = withoutSecrets(filesOfVariables(env));
  return variablesFrom(
    env,
    files.map(({ data }) => data),
  );
}

test('harmless values and placeholders stay', () => {
  const env = [
    'PEERS={peers}',
    'URLS={peers:http://{node}:{port}/raft}',
    'CLUSTER={nodes:{number}={node}:7000}',
    'SELF=node{number}',
    'DATA=/data/{node}.log',
    'SHARD_KEY={node}',
    'TIMEOUT=500ms',
    'EMPTY=',
  ];
  expect(safe(...env)).toEqual(env);
});

test.each([
  ['PASSWORD=hunter2', 'PASSWORD=drydock-stand-in-password'],
  ['PASSWORD=it\'s "a" #1\nk3Jx9QwLp2Zr\\', 'PASSWORD=drydock-stand-in-password'],
  ['SEED=k3Jx9QwLp2Zr', 'SEED=drydock-stand-in-seed'],
  ['a/b=k3Jx9QwLp2Zr', 'a/b=drydock-stand-in-a-b'],
  ['SEED=k3Jx9QwLp2Zr{number}', 'SEED=drydock-stand-in-seed{number}'],
  ['DB=redis://app:hunter@db:6379', 'DB=redis://app:drydock-stand-in-db@db:6379'],
  ['P={peers:http://app:hunter@{node}}', 'P={peers:http://app:drydock-stand-in-p-password@{node}}'],
  ['P=http://{node}/?token=hunter', 'P=http://{node}/?token=drydock-stand-in-p-token'],
])('%j gets a stand-in', (variable, expected) => {
  expect(safe(variable)).toEqual([expected]);
});

test('one secret gets one stand-in', () => {
  expect(safe('TOKEN=hunter', 'PEER_TOKEN=hunter').map((each) => each.split('=')[1])).toEqual([
    'drydock-stand-in-token',
    'drydock-stand-in-token',
  ]);
});
