/** The last container that a command both created and removed, as `docker run --rm` does. */
import { plainImage } from '../../api/index.ts';
import { STOPPED_CODES } from './container-state.ts';
import type { Details, Effect, HostContainer, HostModel, HostMount } from './objects.ts';

function endOf(id: string, { events, removed }: Details) {
  const last = (action: string) =>
    events.findLast((event) => event.key === `container:${id}` && event.action === action);
  const ended = (kind: Effect['kind'], isBroken: boolean, value = '') =>
    ({ effect: { motion: 'remove', kind, value }, tone: isBroken ? 'broken' : 'stopped' }) as const;
  const reason = removed[id]?.State.Error;
  if (reason) return { ...ended('never-ran', true), reason };
  if (!last('start')) return ended('never-ran', false);
  const code = Number(last('die')?.attributes['exitCode'] ?? 0);
  return STOPPED_CODES.includes(code)
    ? ended('ran', false)
    : ended('ran-and-failed', true, `${code}`);
}

export function oneOffIn(
  before: HostModel,
  now: HostModel,
  details: Details,
): HostContainer | undefined {
  const { events } = details;
  const destroyed = events.findLast(
    ({ key, action }) =>
      action === 'destroy' &&
      key.startsWith('container:') &&
      // The events may be newer than the list of containers.
      ![...before.containers, ...now.containers].some((known) => known.key === key) &&
      events.some((event) => event.key === key && event.action === 'create'),
  );
  const { name = '', image = '' } = destroyed?.attributes ?? {};
  const used = now.images.find(({ tags }) => tags.map(plainImage).includes(plainImage(image)));
  if (!destroyed || !used) return undefined;
  const id = destroyed.key.slice('container:'.length);
  const joins = events.filter((e) => e.action === 'connect' && e.attributes['container'] === id);
  const { Entrypoint, Cmd } = details.removed[id]?.Config ?? {};
  return {
    ...endOf(id, details),
    key: destroyed.key,
    id,
    name,
    label: name,
    image,
    imageId: used.id,
    kind: 'container',
    state: { kind: 'absent' },
    // Its arguments may hold a password.
    command: (Cmd ?? Entrypoint)?.[0] ?? '',
    networks: joins.flatMap(({ attributes }) => attributes['name'] ?? []),
    needs: [],
  };
}

/** Adds a one-off container to the mounts that it used and that have outlived it. */
export function withMountsOf(
  { id, key }: HostContainer,
  mounts: readonly HostMount[],
  { removed }: Details,
): HostMount[] {
  const all = new Map(mounts.map((mount) => [mount.key, mount]));
  for (const { Type, Name, Source: name } of removed[id]?.Mounts ?? []) {
    const bind = { key: `bind:${name}`, id: name, name, kind: 'bind', members: [] } as const;
    const mount = Type === 'bind' ? (all.get(bind.key) ?? bind) : all.get(`volume:${Name}`);
    if (mount) all.set(mount.key, { ...mount, members: [...new Set([...mount.members, key])] });
  }
  return [...all.values()];
}
