/** The failures of an exited container that `docker ps` and a task's status don't show. */
import { useCallback } from 'react';
import type { ContainerDetails } from '../../../api/index.ts';
import type { ContainerFacts } from '../../../model/index.ts';
import { stateOf, troubleOf } from '../../../model/host/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { readJson } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';

export function useContainerState(node: string | undefined, container: ContainerFacts | undefined) {
  const hasReasons = useHelp('reasons');
  const id = hasReasons && container?.state === 'exited' ? container.id : undefined;
  const read = useCallback(async () => {
    const found =
      node && id && (await readJson<ContainerDetails>(node, `/v1.41/containers/${id}/json`));
    return found ? troubleOf(found) : undefined;
  }, [node, id]);
  const trouble = useReading(`${node} ${id}`, read);
  return container && stateOf(container, trouble).state;
}
