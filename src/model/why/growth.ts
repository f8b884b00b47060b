/** The part of a trial that tells whether a higher memory limit lasts. */
import type { ContainerDetails, ContainerXray } from '../../api/index.ts';
import type { Sandbox } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { modelOf } from '../cluster/model.ts';
import type { Harm } from './harm.ts';
import { readAll } from './vitals.ts';

const MEBIBYTE = 2 ** 20;
/** The pause before each reading, in seconds. The first reading comes after the program's startup. */
const PAUSE = 10;
/** Less growth between two readings is noise. */
const LEAST_BYTES = MEBIBYTE / 4;

/** A warning if a service or container grows between all readings. Undefined if it is killed again. */
export async function growthOf(sandbox: Sandbox, name: string): Promise<Harm[] | undefined> {
  const first = await readMemory(sandbox, name);
  const second = first && (await readMemory(sandbox, name));
  const third = second && (await readMemory(sandbox, name));
  if (!third) return undefined;
  if (Math.min(second.bytes - first.bytes, third.bytes - second.bytes) < LEAST_BYTES) return [];
  const perMinute = (60 * (third.bytes - first.bytes)) / (2 * PAUSE);
  return [{ kind: 'grows', name, node: undefined, mebibytes: Math.round(perMinute / MEBIBYTE) }];
}

/** The memory of the largest container. Undefined if the kernel has killed a process in one. */
async function readMemory(sandbox: Sandbox, name: string) {
  const { nodes, services } = modelOf((await sandbox.step({ forUs: PAUSE * SECOND_US })).report);
  const tasks = services.find((each) => each.name === name)?.tasks ?? [];
  const ids = tasks.map(({ container }) => container?.id);
  const own = nodes.flatMap(({ name: node, engine }) =>
    (engine?.containers ?? [])
      .filter((each) => each.name === name || ids.includes(each.id))
      .map(({ id }) => ({ node, id })),
  );
  const looks = (path: (id: string) => string) =>
    own.map(({ node, id }) => ({ node, path: path(id) }));
  const details = await readAll<ContainerDetails>(
    sandbox,
    looks((id) => `/containers/${id}/json`),
  );
  if (details.some((each) => each?.State.OOMKilled)) return undefined;
  const xrays = await readAll<ContainerXray>(
    sandbox,
    looks((id) => `/xray/containers/${id}`),
  );
  return { bytes: Math.max(0, ...xrays.map((each) => each?.cgroup?.memoryBytes ?? 0)) };
}
