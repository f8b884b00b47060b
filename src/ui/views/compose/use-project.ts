/** Reads a machine's Compose projects again and again while somebody looks. */
import { useEffect, useState } from 'react';
import {
  jsonRequest,
  type ContainerStateRecord,
  type ContainerSummary,
  type ProjectLocation,
  type ProjectsXray,
} from '../../../api';
import { decodeUtf8 } from '../../../lib/base';
import { host } from '../../state/cluster';
import type { Wanted } from './chosen';
import { placesOf, projectFilter, viewOf, type ProjectView } from './project-view';

export interface Reading {
  readonly places: readonly ProjectLocation[];
  readonly project: ProjectView | undefined;
  readonly lacksCompose?: true | undefined;
}

const POLL_MS = 600;
/** Between readings of a large project, which take their machine's time. */
const POLL_MAX_MS = 2500;

export function useProject(node: string, wanted: Wanted | undefined): Reading | undefined {
  const [reading, setReading] = useState<Reading & { readonly node: string }>();
  const { name = '', folder = '' } = wanted ?? {};
  useEffect(() => {
    let isWanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const read = async () => {
      const startedMs = performance.now();
      const next = await readProject(node, { name, folder });
      if (!isWanted) return;
      // Most readings are like the one before: nothing is drawn for them.
      setReading((had) =>
        had?.node === node && JSON.stringify({ ...next, node }) === JSON.stringify(had)
          ? had
          : { ...next, node },
      );
      const tookMs = performance.now() - startedMs;
      timer = setTimeout(() => void read(), Math.min(POLL_MAX_MS, Math.max(POLL_MS, 4 * tookMs)));
    };
    void read();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [node, name, folder]);
  return reading?.node === node ? reading : undefined;
}

async function readProject(node: string, { name, folder }: Wanted): Promise<Reading> {
  const query = new URLSearchParams({ project: name, folder });
  const told = await get<ProjectsXray>(node, `/xray/projects?${query}`);
  if (!told) return readReal(node, name);
  const { projects: places, shown, lacksCompose } = told;
  if (!shown) return { places, project: undefined, lacksCompose };
  return { places, project: viewOf(shown, shown.containers, shown.records, shown) };
}

/** By the Engine API alone. */
async function readReal(node: string, name: string): Promise<Reading> {
  const places = placesOf(await list(node, ''));
  const place = places.find((project) => project.name === name) ?? places[0];
  if (!place) return { places, project: undefined };
  const containers = await list(node, `&filters=${projectFilter(place.name)}`);
  const records = await Promise.all(
    containers.map(({ Id }) => get<ContainerStateRecord>(node, `/v1.41/containers/${Id}/json`)),
  );
  const known = records.filter((record) => record !== undefined);
  return { places, project: viewOf(place, containers, known, undefined) };
}

const list = async (node: string, more: string) =>
  (await get<ContainerSummary[]>(node, `/v1.41/containers/json?all=1${more}`)) ?? [];

async function get<T>(node: string, path: string): Promise<T | undefined> {
  const { status, body } = await host().look(node, jsonRequest('GET', path));
  return status === 200 ? (JSON.parse(decodeUtf8(body)) as T) : undefined;
}
