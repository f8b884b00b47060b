/** The service or task that the scene highlights. */
import { create } from 'zustand';
import { useModel } from '../../state/cluster-store.ts';
import { lastChange, useCommands } from '../../state/command-store.ts';
import { usePage } from '../../state/page-store.ts';
import { subjectOf } from './subject.ts';

/** The ID of the service that is selected in the Services panel, while that panel is open. */
export const useChosenService = create<{ readonly service: string | undefined }>(() => ({
  service: undefined,
}));

/** Whether this service, or this task or container, is selected in the inspector or the Services panel. */
export function useHighlight(service: string | undefined, id?: string): boolean {
  const isChosen = useChosenService((s) => service !== undefined && s.service === service);
  const isSelected = usePage(({ selection }) => {
    if (selection?.kind === 'service') return selection.service === service;
    if (selection?.kind === 'task') return selection.task === id;
    return selection?.kind === 'container' && selection.id === id;
  });
  return isChosen || isSelected;
}

export const highlightService = (service: string | undefined): void =>
  useChosenService.setState({ service });

/** Whether the last command was about this object, which is written as `KIND:NAME`. */
export function useIsSubject(object: string): boolean {
  const facts = useCommands(({ commands }) => lastChange(commands)?.facts);
  return useModel((model) => facts !== undefined && subjectOf(facts, model) === object);
}
