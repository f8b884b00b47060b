/** The docker commands that act on a container. */
import { inContext, t } from '../../../i18n/index.ts';
import type { Action } from '../../kit/controls/action.ts';
import { commandAction } from './actions.ts';

/** `reference` is the container's full name, which includes a task's ID. */
export const lookActions = (node: string, reference: string, isRunning: boolean): Action[] => [
  commandAction(t`Show the logs`, node, `docker logs ${reference}`),
  ...(isRunning ? [commandAction(t`Open a shell`, node, `docker exec -it ${reference} sh`)] : []),
];

export function containerActions(
  node: string,
  reference: string,
  state: 'running' | 'paused' | 'stopped',
): Action[] {
  const action = (label: string, verb: string) =>
    commandAction(label, node, `docker ${verb} ${reference}`);
  if (state === 'stopped')
    return [action(inContext('container')`Start`, 'start'), action(t`Remove`, 'rm')];
  const remove = action(t`Remove`, 'rm -f');
  if (state === 'paused') return [action(t`Unpause`, 'unpause'), remove];
  return [action(t`Stop`, 'stop'), action(t`Kill`, 'kill'), remove];
}
