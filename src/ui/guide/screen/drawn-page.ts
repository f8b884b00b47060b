/**
 * Keeps the browser in a step's picture up to date. The page is requested on a copy of the cluster, so looking at
 * it meets no goal and leaves no line in a log.
 */
import { useEffect } from 'react';
import type { LabShow } from '../../../labs/index.ts';
import { nodeNamed } from '../../../model/index.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { useModel } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { drawPage } from '../../state/screen-store.ts';
import { onFileWritten } from '../../terminal/editor/machine-files.ts';
import { workStamp } from '../checks/goal-store.ts';

/** A command's changes arrive in several updates. */
const DELAY_MS = 150;

export function useDrawnPage(show: LabShow | undefined): void {
  const { browser: port, inside: node = 'node1' } = show ?? {};
  const work = useCommands((s) => port && workStamp(s));
  const isWaiting = useLab(isBusy);
  const containers = useModel(
    (model) =>
      port &&
      nodeNamed(model, node)
        ?.engine?.containers.map(({ id, state }) => id + state)
        .join(),
  );
  useEffect(() => {
    drawPage(port ? { node, port, text: '', isError: false } : undefined);
    return () => drawPage(undefined);
  }, [node, port]);
  useEffect(() => {
    if (!port || isWaiting || containers === undefined) return undefined;
    let isStale = false;
    const load = () =>
      void import('./read-page.ts')
        .then(({ readPage }) => readPage(node, port))
        .then((page) => isStale || drawPage(page), console.warn);
    const timer = setTimeout(load, DELAY_MS);
    const stop = onFileWritten(load);
    return () => {
      isStale = true;
      clearTimeout(timer);
      stop();
    };
  }, [node, port, work, containers, isWaiting]);
}
