/** Buttons and menus that type a command, on a simulated swarm with its terminals. */
import { render, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { click, expectText } from '../../testing/dom.ts';
import { simulated, startSession } from '../state/cluster.ts';
import { currentModel } from '../state/cluster-store.ts';
import { chaos } from '../state/session.ts';
import { select, setShells, usePage } from '../state/page-store.ts';
import { firstShells, frontShell, nameOf } from '../state/shells.ts';
import { frontTerminal, keepTerminals, terminalOf } from '../terminal/terminal-session.ts';
import { Inspector } from '../views/inspector/Inspector.tsx';
import { runCommand, runLabCommand } from '../lab-state/run-command.ts';

const front = () => nameOf(frontShell(usePage.getState().shells));
const printed = (text: string | RegExp) =>
  waitFor(() => expect(frontTerminal().tail).toMatch(text));

/** Closes all terminals, and types into a new one on node1. */
async function occupy(keys: string, until: RegExp) {
  keepTerminals([], firstShells('node1'));
  setShells(() => firstShells('node1'));
  const session = terminalOf('node1', 'dark');
  session.start();
  await waitFor(() => expect(session.idleOn()).toBe('node1'));
  session.type(keys);
  await printed(until);
  await session.drawn();
  return session;
}

beforeAll(async () => {
  await startSession({ nodes: 2, managers: 1, seed: 1, kind: 'inline' });
  const command = 'docker run -d --name box --hostname node1 alpine sleep 999';
  await simulated().exec({ node: 'node1', command });
}, 60_000);
afterAll(() => simulated().stop());

const slow = { tags: ['slow' as const] };

test('a command leaves an editor alone, and the next one reuses its shell', async () => {
  const editor = await occupy('nano notes.txt\r', /Exit/);
  const { received } = editor;
  await Promise.all([1, 2].map((n) => runCommand({ node: 'node1', text: `echo $((${n} * 111))` })));
  await printed(/111[^]*222/);
  expect([front(), usePage.getState().shells.more.length]).toEqual(['node1:2', 1]);
  expect(editor.received).toBe(received);
});

test.for([
  ['a pager', 'seq 99 | less\r', /\n21\b/],
  ["a container's shell", 'docker exec -it box sh\r', /\/ # /],
  ['an ssh session', 'ssh node2\r', /\[node2\]/],
  ['a shell for another engine', 'export DOCKER_HOST=ssh://node2\r', /node2\r\n[^]*# $/],
  ['a running command', 'sleep 99\r', /99\r\n/],
  ['a half-typed line', 'echo #', /echo #/],
  ['an open quote', "echo 'a\r", /> $/],
] as const)('a command gets a new shell beside %s', slow, async ([, keys, until]) => {
  const busy = await occupy(keys, until);
  const { received } = busy;
  await runCommand({ node: 'node1', text: 'echo on-$(hostname)' });
  await printed('on-node1');
  expect([front(), busy.received]).toEqual(['node1:2', received]);
});

test.for([
  ['a command that has just ended', 'sleep 0.3\r', /3\r\n/],
  ['a line that was erased', 'ab\x7f\x7f', /ab[^]*# \S*$/],
  ['a directory with a space', 'mkdir "a b"; cd "a b"\r', /~\/a b # $/],
  ['exit', 'exit\r', /exit/],
] as const)('a command stays in the shell after %s', slow, async ([, keys, until]) => {
  await occupy(keys, until);
  await runCommand({ node: 'node1', text: 'echo on-$(hostname)' });
  await printed('on-node1');
  expect(front()).toBe('node1');
});

test("a lab's command goes on in a container's shell, but a fix doesn't", slow, async () => {
  await occupy('docker exec -it box sh\r', /\/ # /);
  await runLabCommand({ node: 'node1', text: 'cat /etc/os-release' });
  await printed('alpine');
  await runLabCommand({ node: 'node1', text: 'docker ps' }, true);
  await printed('box');
  expect(front()).toBe('node1:2');
});

test("a lab's command doesn't go into an editor", slow, async () => {
  await occupy('vi notes.txt\r', /~\r?\n?.*notes/s);
  await runLabCommand({ node: 'node1', text: 'echo $((2 * 111))' });
  await printed('222');
  expect(front()).toBe('node1:2');
});

test("a task's inspector opens its logs and a shell, on its node", slow, async () => {
  const command = 'docker service create --name web --constraint node.role==worker nginx:alpine';
  await simulated().exec({ node: 'node1', command });
  await waitFor(() => expect(currentModel().services[0]?.tasks[0]?.container).toBeDefined());
  select({ kind: 'task', task: currentModel().services[0]!.tasks[0]!.id });
  render(<Inspector />);
  await expectText('web.1');
  await click('Open a shell');
  await printed('/ # ');
  expect(front()).toBe('node2');
  await click('Show the logs');
  await printed(/worker process|ready for start up/);
  expect(front()).toBe('node2:2');
});

test('a node without power says so', slow, async () => {
  await chaos('crash node2');
  await waitFor(() => expect(currentModel().nodes[1]!.power).toBe('off'));
  await runCommand({ node: 'node2', text: 'ls' });
  expect(usePage.getState().errorMessage).toContain('node2 is powered off');
});
