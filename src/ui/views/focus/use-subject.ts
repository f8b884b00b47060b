/** The node, container and image that a view of one object shows, unless the user picks another. */
import { useShallow } from 'zustand/react/shallow';
import { nodeNamed } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';
import { useScreen } from '../../state/screen-store.ts';
import { subjectOf, type Subject } from './subject.ts';

/** `chosenNode` is the node that the user picked in the view, if any. */
export function useSubject(chosenNode: string | undefined): Subject {
  const front = usePage((s) => s.terminal);
  const highlight = useScreen((s) => s.highlight);
  return useModel(
    useShallow((model) => {
      const names = model.nodes.map(({ name }) => name);
      const chosen = names.filter((name) => name === chosenNode);
      const engineOf = (name: string) => nodeNamed(model, name)?.engine;
      return subjectOf(highlight, engineOf, chosen.length > 0 ? chosen : [front, ...names]);
    }),
  );
}
