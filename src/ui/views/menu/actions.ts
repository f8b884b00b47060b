/** The actions on the objects in the scene. Each one is a command that also works in a terminal. */
import { localized, t } from '../../../i18n/index.ts';
import type { LinkFacts, NetworkFacts, NodeFacts } from '../../../model/index.ts';
import type { Action } from '../../kit/controls/action.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { host } from '../../state/cluster.ts';
import { chaos } from '../../state/session.ts';

/** `line` has the arguments of `chaos`. */
export const faultAction = (label: string, command: string): Action => ({
  label,
  command,
  applies: () => host().can.own && !(command.split(' ')[1]! in host().can.refuses),
  run: () => void chaos(command.replace(/^chaos /, '')),
});

/** An action that undoes faults for the learner, where the open lab allows that. */
export const healing = (action: Action): Action[] => (allowsHelp('heal') ? [action] : []);

/** Types a command into a node's terminal. */
export const commandAction = (label: string, node: string, text: string): Action => ({
  label,
  command: text,
  applies: () => host().can.change,
  run: () =>
    void import('../../lab-state/run-command.ts').then(({ runCommand }) =>
      runCommand({ node, text }),
    ),
});

export const CLEAR_FAULTS = localized(() => faultAction(t`Clear all faults`, 'chaos mend'));

export function nodeActions(
  { name, power, faults }: NodeFacts,
  network: NetworkFacts,
): readonly Action[] {
  if (power === 'off') return [faultAction(t`Power on`, `chaos start ${name}`)];
  const isAlone = network.partitions.some((group) => group.join() === name);
  const isDiskHealthy = !faults.some((fault) => fault.of === 'disk');
  return [
    faultAction(t`Power off`, `chaos crash ${name}`),
    faultAction(t`Restart`, `chaos restart ${name}`),
    faultAction(t`Shut down gracefully`, `chaos stop ${name}`),
    power === 'frozen'
      ? faultAction(t`Unfreeze`, `chaos thaw ${name}`)
      : faultAction(t`Freeze`, `chaos freeze ${name}`),
    ...(isAlone ? [] : [faultAction(t`Isolate`, `chaos partition ${name}`)]),
    ...(isDiskHealthy
      ? [
          faultAction(t`Fill the disk`, `chaos disk-full ${name}`),
          faultAction(t`Slow down the disk`, `chaos slow-disk ${name} 500ms`),
        ]
      : []),
    faultAction(t`Set the clock back an hour`, `chaos skew ${name} -1h`),
  ];
}

/** The actions on all nodes and links at once. */
export function clusterActions(nodes: readonly NodeFacts[]): readonly Action[] {
  const down = nodes.some(({ faults }) => faults.some((fault) => fault.of === 'registry'));
  return [
    faultAction(t`Power off all nodes`, 'chaos power-cut'),
    down
      ? faultAction(t`Restore the registry`, 'chaos registry up')
      : faultAction(t`Take the registry down`, 'chaos registry down'),
    faultAction(t`Drop 10% of all messages`, 'chaos loss all 10%'),
    faultAction(t`Delay all messages by 100 ms`, 'chaos delay all 100ms'),
    faultAction(t`Duplicate 10% of all messages`, 'chaos duplicate all 10%'),
    faultAction(t`Reorder 10% of all messages`, 'chaos reorder all 10%'),
    ...[faultAction(t`Undo the last fault`, 'chaos undo'), CLEAR_FAULTS].flatMap(healing),
  ];
}

export function linkActions(
  a: string,
  b: string,
  there: LinkFacts | undefined,
  back: LinkFacts | undefined,
): readonly Action[] {
  const actions: Action[] = [];
  if (!there?.isCut || !back?.isCut)
    actions.push(faultAction(t`Cut both ways`, `chaos cut ${a} ${b}`));
  if (!there?.isCut) actions.push(faultAction(t`Cut ${a} to ${b}`, `chaos cut ${a} to ${b}`));
  if (!back?.isCut) actions.push(faultAction(t`Cut ${b} to ${a}`, `chaos cut ${b} to ${a}`));
  actions.push(
    faultAction(t`Delay by 200 ms`, `chaos delay ${a} ${b} 200ms`),
    faultAction(t`Drop 20% of messages`, `chaos loss ${a} ${b} 20%`),
    faultAction(t`Duplicate 20% of messages`, `chaos duplicate ${a} ${b} 20%`),
    faultAction(t`Reorder 20% of messages`, `chaos reorder ${a} ${b} 20%`),
    faultAction(t`Drop the next message from ${a}`, `chaos drop ${a} to ${b}`),
  );
  return actions;
}
