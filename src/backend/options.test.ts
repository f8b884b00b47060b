import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readOptions } from './options.ts';

const folder = mkdtempSync(join(tmpdir(), 'options-'));
afterAll(() => rmSync(folder, { recursive: true }));

function withConfig(content: string | Buffer, ...flags: string[]) {
  const file = join(folder, 'drydock.json');
  writeFileSync(file, content);
  return readOptions(['--config', file, ...flags]);
}

it('reads a config file in UTF-8 or UTF-16, with numbers or text', () => {
  const text = '\uFEFF{\r\n"sessions": "31", "port": 80, "cpus": "0.5"\r\n}\r\n';
  const wide = () => Buffer.from(text, 'utf16le');
  for (const content of [text, wide(), wide().swap16()])
    expect(withConfig(content)).toMatchObject({ sessions: 31, port: 80, cpus: 0.5 });
});

it('lets a flag override the file under either of its names', () => {
  expect(withConfig('{"host": "0.0.0.0"}').listen).toBe('0.0.0.0');
  expect(withConfig('{"host": "0.0.0.0"}', '--listen', '::1').listen).toBe('::1');
  expect(withConfig('{"listen": "0.0.0.0"}', '--host', '::1').listen).toBe('::1');
});

it.each(['port', 'sessions', 'nodes-max', 'cpus', 'pids'])(
  'accepts only a number for %s',
  (name) => {
    for (const value of ['', ' ', true, false, null, [], [5], {}, '0x5', '1e2', '2,5', -1])
      expect(() => withConfig(JSON.stringify({ [name]: value }))).toThrow(
        new RegExp(`drydock.json: "${name}": expected a (whole )?number from \\d+ to \\d+, not `),
      );
  },
);

it.each([
  ['{"sessions": 2.5}', '"sessions": expected a whole number from 1 to 1000, not 2.5'],
  ['{"memory": 512}', '"memory": expected a string such as 512m or 2g'],
  ['{"together": "no"}', '"together": Invalid input: expected boolean'],
  ['{"session": 3}', 'drydock.json: Unrecognized key: "session"'],
  ['{"config": "other.json"}', '"config" can only be set on the command line'],
  ['{"delete-clusters": true}', '"delete-clusters" can only be set on the command line'],
  ...['null', '[]', '31', 'true'].map((text) => [text, 'expected a JSON object']),
])('rejects the config %s', (text, message) => {
  expect(() => withConfig(text)).toThrow(message);
});

it.each([
  [['--port', ''], '--port: expected a whole number from 0 to 65535, not ""'],
  [['--on-interrupt', 'yes'], '--on-interrupt: Invalid option'],
  [['--online', 'yes'], '--online: expected images or web'],
  [['--online', 'web', '--driver', 'swarm'], "--online web can't be used with --driver swarm"],
  [['--online', 'images', '--attach', 'unix:///a'], "--online can't be used with --attach"],
  [['--cache', '5g'], '--cache needs --online'],
  [['--online', 'web', '--allow', 'https://a.test'], '--allow: expected a name such as'],
  [['--online', 'web', '--deny', '192.0.2/24'], '--deny: expected an address range'],
  [['--online', 'web', '--hub', 'https://me:secret@a.test'], '--hub: pulls are anonymous'],
  [['--online', 'web', '--hub', 'mirror.test'], '--hub: expected a URL such as'],
  [['--pull', 'nginx'], '--pull needs --online'],
  [['--online', 'web', '--pull', 'Nginx'], '--pull: "Nginx": invalid reference format'],
  [['--online', 'web', '--pull', 'quay.io/a/b'], "the cache holds only Docker Hub's images"],
  [['--online', 'web', '--pull', 'lab/shop'], 'lab/ images are built in'],
  [['--delete-clusters', '--install'], "--delete-clusters can't be used with"],
])('rejects the flags %j', (flags, message) => {
  expect(() => readOptions(flags)).toThrow(message);
});
