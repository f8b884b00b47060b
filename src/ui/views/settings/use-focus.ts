/** The settings that the lab's step and the latest commands are about, if the lab allows drawing them. */
import { useMemo } from 'react';
import { focusOf, type Focus } from '../../../model/host/topics.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useCommands } from '../../state/command-store.ts';
import { useScreen } from '../../state/screen-store.ts';

const NO_FOCUS: Focus = { topics: [], names: [] };

export function useFocus(): Focus {
  const isAllowed = useHelp('settings');
  const topics = useScreen((s) => s.topics);
  const names = useScreen((s) => s.highlight);
  // As text, the focus compares by value.
  const text = useCommands(({ commands }) => {
    // A command that only looks adds to the subject of the last change.
    const change = commands.findLastIndex(({ changes }) => changes);
    const calls = commands.slice(Math.max(0, change)).flatMap(({ facts }) => facts?.docker ?? []);
    return JSON.stringify(isAllowed ? focusOf(calls, { topics, names }) : NO_FOCUS);
  });
  return useMemo(() => JSON.parse(text) as Focus, [text]);
}
