/**
 * The paths whose owner and mode a fix may change. A trial can't show this kind of damage, which appears only at
 * the next login, boot or start of another container.
 */
import { baseOf, dirOf, joinPath } from '../../../lib/go-compat/index.ts';
import { isWithin, type Site } from './site.ts';

const SYSTEM_TREE = /^\/(etc|usr|s?bin|lib(32|64)?|boot|dev|proc|sys|run|snap|var)\//;
/** The places for users' own data within those trees. */
const USER_TREE = /^\/(var\/(www|tmp)|usr\/src)\/.|^\/var\/lib\/docker\/volumes\/[^/]+\/_data\//;
const HOME_SETTINGS = /^\/(root|home\/[^/]+)\/\./;

/** A directory that every Linux system has, or a home directory. What it contains may be the user's own. */
export const isStandardFolder = (path: string): boolean =>
  /^\/(root|home(\/[^/]+)?|srv|opt|mnt|media|tmp|run|usr|sbin|var(\/(log|run))?)?$/.test(path);

export const isSystemPath = (path: string): boolean =>
  isStandardFolder(path) ||
  HOME_SETTINGS.test(path) ||
  (SYSTEM_TREE.test(`${path}/`) && !USER_TREE.test(`${path}/`));

/** Whether a path on the host holds only the data of the site's container. */
export async function isOwnData({ q, node, container }: Site, given: string): Promise<boolean> {
  const path = joinPath(given);
  if (isSystemPath(path)) return false;
  // A symlink could lead anywhere.
  for (let part = path; part !== '/'; part = dirOf(part)) {
    const entries = await q.folder(node, dirOf(part));
    if (entries?.some(({ name, type }) => name === baseOf(part) && type === 'symlink'))
      return false;
  }
  const removed = (await q.evidenceOf(node, 'container-removed')).map(({ fact }) => fact.details);
  for (const { Id, Mounts } of [...(await q.containers(node)), ...removed]) {
    if (Mounts.length === 0) continue;
    const other = await q.container(node, Id);
    // Replicas, predecessors and earlier attempts need the same access.
    const isAlike =
      other?.Name === container?.Name ||
      (other?.Config.Image === container?.Config.Image &&
        other?.Config.User === container?.Config.User);
    if (
      !isAlike &&
      other?.Mounts.some(
        ({ Source }) => Source && (isWithin(path, Source) || isWithin(Source, path)),
      )
    )
      return false;
  }
  return true;
}

export const octal = (mode: number): string => mode.toString(8).padStart(3, '0');
