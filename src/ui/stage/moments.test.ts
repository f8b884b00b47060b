import { expect, test } from 'vitest';
import type { DemoLine } from '../../api';
import { DEMO_GROUPS } from '../../host';
import { solutionOf } from '../../labs';
import { allLabs } from '../../labs/every-lab';
import { momentIn } from '../share/moment';
import { failureMoments } from './failure-moments';
import { labMoments } from './lab-moments';

test('the moments of a lab run its whole solution in order', () => {
  for (const lab of allLabs())
    expect(labMoments(lab, 0).flatMap(({ does }) => does)).toEqual(solutionOf(lab));
});

test('a prediction is shown before the command that answers it', () => {
  const lab = allLabs().find(({ id }) => id === '01-first-container')!;
  const [, asked, answered] = labMoments(lab, 2);
  expect(asked).toMatchObject({ does: [], lines: [{}, { choices: ['yes', 'no'], right: [] }] });
  expect(answered!.lines.slice(1)).toEqual([
    { kind: 'choices', choices: ['yes', 'no'], right: [1] },
    { kind: 'typed', node: 'node1', text: 'curl localhost:80' },
  ]);
});

test('a failure scenario starts after its setup, and pauses before each action', () => {
  const demo = DEMO_GROUPS[0]![1].find(({ name }) => name === 'leader-crash')!;
  const typed = (text: string, until = ''): DemoLine => ({ kind: 'typed', node: '', text, until });
  const parts = [
    { at: 10, lines: [{ kind: 'said', text: demo.title }, typed('docker swarm init')] },
    { at: 5000, lines: [typed('chaos crash node1'), typed('docker node ls', 'one leads')] },
    { at: 9000, lines: [{ kind: 'said', text: 'node2 leads' }, typed('docker node update')] },
    { at: 9500, lines: [{ kind: 'answer', text: 'The end.' }] },
  ] as const;
  const moments = failureMoments(demo, { name: demo.name, state: 'done', cause: 1, parts });
  expect(moments.map(({ from, lines }) => [from, ...lines.map(({ kind }) => kind)])).toEqual([
    [4999, 'said'],
    [4999, 'typed', 'until', 'said'],
    [8999, 'said', 'typed'],
  ]);
  expect(moments[1]!.to).toBe(8999);
});

test('a link with an invalid moment opens just the run', () => {
  const moment = { from: 1, to: 2, view: 'raft', terminal: '', caption: 'Look' };
  expect(momentIn(moment)).toEqual(moment);
  for (const wrong of [{ from: -1 }, { to: 0 }, { to: 1e15 }, { caption: {} }, { from: '1' }])
    expect(momentIn({ ...moment, ...wrong })).toBeUndefined();
  expect(momentIn(null)).toBeUndefined();
});
