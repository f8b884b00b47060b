/** Tests of which command the story row shows. */
import { act, render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { expectText, textsOf } from '../../testing/dom.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { useCommands, type CommandRecord } from '../state/command-store.ts';
import { usePage } from '../state/page-store.ts';
import { useSeek } from '../state/seek.ts';
import { WhatHappened } from './WhatHappened.tsx';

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

test('an error comes before the latest command and the first hint', async () => {
  const { container } = render(<WhatHappened first="Type a command" />);
  expect(container.textContent).toBe('Type a command');
  act(() => useSeek.setState({ underway: true }));
  expect(container.textContent).toBe('');

  const command = typed(1, 'docker stop web');
  act(() => useCommands.setState({ commands: [command, typed(2, 'docker rm db')] }));
  await expectText('docker rm db');

  act(() => usePage.setState({ errorMessage: 'No such node' }));
  expect(textsOf('alert')).toEqual(['No such node']);
});
