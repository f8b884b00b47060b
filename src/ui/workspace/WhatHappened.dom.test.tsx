/** Tests of which command the story row shows. */
import { act, render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { expectText, textsOf } from '../../testing/dom';
import { SECOND_US } from '../../lib/base';
import type { Beat } from '../../model';
import { useCommands, type CommandRecord } from '../state/command-store';
import { usePage } from '../state/page-store';
import { useSeek } from '../state/seek';
import { useVisit } from './story/visit-store';
import { WhatHappened } from './WhatHappened';

const typed = (id: number, text: string): CommandRecord => ({
  id,
  at: id * SECOND_US,
  wallAt: 0,
  node: 'node1',
  text,
  did: 'type',
  changes: true,
  by: undefined,
});
const BEAT: Beat = {
  fact: { kind: 'container-stopped', code: 0 },
  names: ['web'],
  at: 3 * SECOND_US,
  until: 3 * SECOND_US,
  isRough: false,
  tone: 'good',
  objects: [],
};

test('an error comes before a visited command, the latest command and the first hint', async () => {
  const { container } = render(<WhatHappened first="Type a command" />);
  expect(container.textContent).toBe('Type a command');
  act(() => useSeek.setState({ underway: true }));
  expect(container.textContent).toBe('');

  const command = typed(1, 'docker stop web');
  act(() => useCommands.setState({ commands: [command, typed(2, 'docker rm db')] }));
  await expectText('docker rm db');

  const present = { now: 4 * SECOND_US, paused: true, isLatest: true };
  act(() => useVisit.setState({ visit: { command, beats: [BEAT], present } }));
  // A beat's time counts from its command.
  expect(container.textContent).toMatch(/Back to the present2\.0\ss/);

  act(() => usePage.setState({ errorMessage: 'No such node' }));
  expect(textsOf('alert')).toEqual(['No such node']);
});
