import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { commandFacts } from '../../model/index.ts';
import { CommandLog } from '../../sim/loop/index.ts';
import { openPty } from '../cluster/pty.ts';
import { ShellMarks } from './shell-marks.ts';

const KEY = '0123456789ab';

test('a real bash reports its commands and their statuses', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-marks-'));
  // This is the only program on the shell's PATH.
  writeFileSync(join(folder, 'docker'), '#!/bin/sh\n[ $1 = ps ] || ! echo refused\n', {
    mode: 0o755,
  });
  const log = new CommandLog();
  const marks = new ShellMarks(KEY, (id, pid, event) =>
    log.add(id, { at: 0, node: 'node1', pid, event }),
  );
  const rc = join(import.meta.dirname, '../disk/root/.bashrc');
  const env = [`PATH=${folder}`, `HOME=${folder}`, 'HISTFILE=', `DRYDOCK_PAGE=page/${KEY}`];
  const shell = openPty(['env', '-i', ...env, '/bin/bash', '--rcfile', rc], 200, 24);
  onTestFinished(() => {
    shell.kill();
    rmSync(folder, { recursive: true });
  });
  let shown = '';
  shell.onData((data) => {
    for (const character of data) shown += marks.take(character);
  });
  const type = (line: string) => {
    const id = ++marks.input;
    shell.write(`${line}\r`);
    const ended = () =>
      log
        .all()
        .map(commandFacts)
        .find((each) => each.id === id && each.status !== undefined);
    return vi.waitUntil(ended, { timeout: 20_000, interval: 5 });
  };
  expect(await type('docker ps | :')).toMatchObject({ status: 0, isAction: false });
  expect(await type("docker run -d --name 'a b' nginx 2>&1")).toMatchObject({
    status: 1,
    error: 'refused',
    isAction: true,
    docker: [
      {
        command: 'container run',
        flags: [
          ['detach', 'true'],
          ['name', 'a b'],
        ],
        args: ['nginx'],
        status: 1,
      },
    ],
  });
  await type('echo "kept $? $_"');
  expect(shown).toContain('kept 1 nginx');
  expect(await type('docker rm $NAME')).toMatchObject({ isAction: true, docker: [] });
  expect(await type('docker -H tcp://node2 ps')).toMatchObject({ docker: [{ isRemote: true }] });
  expect(await type('swarm init')).toMatchObject({ status: 127, notFound: [['swarm', 'init']] });
  expect(shown).not.toContain(KEY);
  const forged = '\x1b]7717;other;end;1\x07';
  expect(marks.take(forged)).toBe(forged);
});

test.each([
  ['--token $(ssh node1 docker swarm join-token -q worker) node2:2377', [['node2:2377']]],
  ['node2:2377 --token=`cat token`', [['node2:2377']]],
  ['--token "$TOKEN" node2:2377', [['node2:2377']]],
  ['--token $TOKEN $MANAGER', []],
])('the known arguments of docker swarm join %s', (rest, expected) => {
  const found: unknown[] = [];
  const marks = new ShellMarks(KEY, (_id, _pid, event) => {
    if (event.kind === 'docker') found.push(event.line.args);
  });
  marks.take(`\x1b]7717;${KEY};start;;docker swarm join ${rest}\x07`);
  expect(found).toEqual(expected);
});
