/** Reads the details of a host through the Engine API, whenever its state changes or its clock advances. */
import { useEffect, useRef, useState } from 'react';
import type { ContainerSummary, NodeScreen } from '../../../api';
import { useCluster } from '../../state/cluster-store';
import { lookJson } from '../layers/images';
import { listedImages, NO_DETAILS, type Details } from './model';

const EVERY_US = 1_000_000;
/** At full speed, a virtual second passes with every update. */
const PAUSE_MS = 400;

/** Undefined if the engine doesn't respond, or the object was just removed. */
const read = <T>(node: string, path: string) => lookJson<T>(node, path).catch(() => undefined);

async function readDetails(screen: NodeScreen, known: Details): Promise<Details> {
  const { name: node } = screen;
  const layers: Record<string, readonly string[]> = {};
  for (const { Id } of listedImages(screen)) {
    type Image = { RootFS: { Layers?: string[] } };
    const own = known.layers[Id] ?? (await read<Image>(node, `/images/${Id}/json`))?.RootFS.Layers;
    if (own) layers[Id] = own;
  }
  const sized = (await read<ContainerSummary[]>(node, '/containers/json?all=1&size=1')) ?? [];
  const oomKilled: string[] = [];
  for (const { Id } of sized.filter(({ Status }) => Status.startsWith('Exited (137)'))) {
    const record = await read<{ State: { OOMKilled: boolean } }>(node, `/containers/${Id}/json`);
    if (record?.State.OOMKilled) oomKilled.push(Id);
  }
  const list = await read<{ Volumes: { Name: string }[] | null }>(node, '/volumes');
  return {
    layers,
    writableBytes: Object.fromEntries(sized.map(({ Id, SizeRw = 0 }) => [Id, SizeRw])),
    oomKilled,
    volumes: (list?.Volumes ?? []).map(({ Name }) => Name).toSorted(),
  };
}

export function useDetails(screen: NodeScreen): Details {
  const [details, setDetails] = useState(NO_DETAILS);
  const second = useCluster((s) => Math.floor(s.clock.now / EVERY_US));
  // One read at a time: a change during a read causes one more read after it.
  const reader = useRef({ wanted: undefined as NodeScreen | undefined, isBusy: false, details });
  useEffect(() => {
    const own = reader.current;
    own.wanted = screen;
    const work = async () => {
      own.isBusy = true;
      for (let next = own.wanted; next; next = own.wanted) {
        own.wanted = undefined;
        const fresh = await readDetails(next, own.details);
        if (JSON.stringify(fresh) !== JSON.stringify(own.details))
          setDetails((own.details = fresh));
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      }
      own.isBusy = false;
    };
    if (!own.isBusy) void work();
  }, [screen, second]);
  return details;
}
