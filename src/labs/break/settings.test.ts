import { expect, it } from 'vitest';
import { startCommands } from './commands.ts';
import { expanded } from './placeholders.ts';
import { readSettings, type TypedSettings } from './settings.ts';

it.each([
  ['{node} {number} {index} {address}:{port}', 'node2 2 1 192.168.0.12:80'],
  ['{peers} {nodes}', 'node1,node3 node1,node2,node3'],
  ['{node}={peers:{number}=http://{node}:{port}}', 'node2=1=http://node1:80,3=http://node3:80'],
  ['{"peers":[{peers:"{node}"}]} ${HOME}', '{"peers":["node1","node3"]} ${HOME}'],
])('expands %s', (text, expected) => {
  expect(expanded(readSettings({ args: [text] }).args[0]!, { number: 2, count: 3, port: 80 })).toBe(
    expected,
  );
});

it.each<[TypedSettings, string]>([
  [{ promise: 'fast' }, 'Use no-lost-write, agreement'],
  [{ within: '5' }, 'Only the promise of agreement'],
  [{ replicas: '2' }, 'from 3 to 7'],
  [{ port: '80.5' }, 'from 1 to 65535'],
  [{ field: ' ' }, "can't be empty"],
  [{ absent: '200' }, 'Use a text'],
  [{ write: '/kv/{key}' }, 'Give a method'],
  [{ write: 'PUT /kv/{key}' }, 'Use {key} and {value}'],
  [{ read: 'GET /kv/{key}/{value}' }, 'no other placeholder'],
  [{ write: 'POST /set {key:{key},value:{value}}' }, 'double quotes'],
  [{ env: ['PEERS'] }, 'NAME=VALUE'],
  [{ env: ['ID={{.Node.Hostname}}'] }, "isn't a placeholder"],
  [{ args: ['{peers:{name}}'] }, "{name} isn't a placeholder"],
])('refuses %j', (typed, message) => {
  expect(() => readSettings(typed)).toThrow(message);
});

it('passes arguments as text, whatever a shell would make of them', () => {
  const settings = readSettings({ args: ["it's $(id) {node}", ''] });
  expect(startCommands(settings, 80).at(-1)?.command).toMatch(
    / store 'it'\\''s \$\(id\) node3' ''$/,
  );
});
