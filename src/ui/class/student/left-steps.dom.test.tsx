/** Steps that a student leaves before their goals are reached, on a simulated node, and their grades. */
import { strToU8 } from 'fflate';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import '../../../testing/dom.ts';
import { grade, Intake, type Assignment } from '../../../labs/class/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { assignmentOf } from '../../../testing/class/scripted-student.ts';
import { moveStep } from '../../guide/steps/move-step.ts';
import { awaitRun, endLoading, isBusy, noteRunLoaded, useLab } from '../../lab-state/lab-store.ts';
import { keepRun } from '../../runs/go-on.ts';
import { host, simulated, startSession } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { sleep, syncState } from '../../state/cluster-waits.ts';
import { followSeeks } from '../../state/seek.ts';
import { cellsOf, takeAssignment, useDesk } from './desk-store.ts';
import { followWork } from './follow-work.ts';
import { finishCommands, followLeftSteps } from './left-steps.ts';
import { openPart } from './parts.ts';
import { writeWork } from './work-file.ts';

const step = (title: string, command: string, check: string) =>
  `## ${title}\n\n~~~run\n${command}\n~~~\n~~~check${check}\n~~~\n`;
const RUN = 'docker run -d --name web nginx:alpine';
const TOUCH = 'sleep 3; touch /note';
const LAB = [
  '---\ntitle: Hurry\nnodes: 1\n---\n',
  step('Run', RUN, '\ncontainer web is running on node1'),
  step('Note', TOUCH, ' node1 The note exists\ntest -e /note'),
  step('Swarm', 'docker swarm init', '\nnode1 is the leader'),
  step('Look', 'docker ps', '\nnode1 printed "CONTAINER ID"'),
  step('Repaired', 'true', '\ncontainer db is running on node1'),
  `~~~setup node1\ndocker rm -f web; ${RUN}; docker swarm init; touch /note\n~~~\n`,
].join('');

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline' });
  followSeeks();
  await keepRun();
  endLoading();
  noteRunLoaded();
  followWork();
  followLeftSteps();
});
afterAll(async () => {
  // The guide would go on running its scripts.
  awaitRun();
  await sleep(300);
  await host().stop();
});

const until = (check: () => void) => vi.waitFor(check, { timeout: 20_000, interval: 10 });
const states = () => cellsOf(useDesk.getState().parts[0]!).map(({ state }) => state);

async function pause(): Promise<void> {
  await until(() => expect(isBusy()).toBe(false));
  host().pause();
  await syncState();
}

async function pass(seconds: number): Promise<void> {
  await simulated().runTo(useCluster.getState().clock.now + seconds * SECOND_US);
  await syncState();
}

let terminal: ReturnType<ReturnType<typeof host>['openTerminal']> | undefined;

async function start(id: string, allowsSolutions = false): Promise<void> {
  terminal?.close();
  takeAssignment(
    { ...assignmentOf([[['lab.md', LAB]]]), id: `hurry${id}`, allowsSolutions },
    'Ann',
  );
  await openPart(useDesk.getState().parts[0]!);
  await until(() => expect(useLab.getState().starts[0]).toBeDefined());
  await pause();
  terminal = host().openTerminal('node1', 80, 24, { data: () => undefined, closed() {} });
  await pass(3);
}

/** Enters a command, and gives it no time to finish. */
async function enter(line: string): Promise<void> {
  terminal!.write(`${line}\r`);
  await pause();
  await pass(0.05);
}

async function goTo(index: number): Promise<void> {
  moveStep(index);
  await until(() => expect(useLab.getState().progress.step).toBe(index));
  await pause();
}

async function graded(): Promise<string[]> {
  const { assignment, ...own } = useDesk.getState();
  const bytes = strToU8((await writeWork({ ...own, assignment: assignment! })).text);
  const intake = new Intake(assignment as Assignment);
  await intake.add({ name: 'ann.json', size: bytes.length, read: async () => bytes });
  let result: string[] = [];
  await grade(assignment!, intake.accepted, {
    workers: 1,
    host: 'inline',
    onResult: (row) => (result = 'cells' in row ? row.cells.map(({ state }) => state) : []),
  });
  return result;
}

test('a step that is left during its pull counts once the container runs', async () => {
  await start('pull');
  await enter(RUN);
  await goTo(1);
  expect(states()[0]).toBe('failed');
  await pass(20);
  await until(() => expect(states()[0]).toBe('passed'));
  expect(useLab.getState().done).toEqual([0]);
  expect(await graded()).toEqual(['passed', 'failed', 'none', 'none', 'none']);
});

test('a step counts after a short return, or through later work', { tags: ['slow'] }, async () => {
  await start('return');
  await goTo(3);
  await pass(3);
  await goTo(1);
  await enter(TOUCH);
  await goTo(3);
  await pass(5);
  await until(() => expect(states()[1]).toBe('passed'));
  await enter('docker swarm init');
  await pass(5);
  await until(() => expect(states()[2]).toBe('passed'));
  expect(await graded()).toEqual(['failed', 'passed', 'passed', 'failed', 'none']);
});

test('a setup waits for a running command, and earns nothing', { tags: ['slow'] }, async () => {
  await start('setup');
  await enter('docker run -d --name wbe nginx:alpine');
  await pass(20);
  await goTo(1);
  await enter(TOUCH);
  await goTo(4);
  await enter('ls');
  await pass(5);
  await sleep(1000);
  expect(states()).toEqual(['failed', 'passed', 'failed', 'failed', 'working']);
  expect(await graded()).toEqual(['failed', 'passed', 'failed', 'failed', 'failed']);
});

test('Skip and Hand in wait for a running command', { tags: ['slow'] }, async () => {
  await start('skip', true);
  await enter(RUN);
  await goTo(1);
  await enter(TOUCH);
  await finishCommands();
  expect(await graded()).toEqual(['passed', 'passed', 'none', 'none', 'none']);
});
