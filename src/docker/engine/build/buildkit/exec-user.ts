/**
 * User resolution for RUN (moby/buildkit `executor/oci/user.go`), with the error messages for an unknown
 * user.
 */
import { isApiError } from '../../../../api/index.ts';
import { resolveUser, type ContainerUser } from '../../containers/users.ts';
import { findIn } from '../dockerfile/source.ts';
import type { UnionFs } from '../../files/union-fs.ts';

export type ExecUser = ContainerUser;

/** Resolves the user that a RUN step runs as. Returns an error message instead if the user does not exist. */
export function execUser(fs: UnionFs, spec: string): ExecUser | string {
  if (spec === '') return { uid: 0, gid: 0, home: homeOf(fs, 0), groups: [] };
  const name = spec.split(':')[0]!;
  const numeric = /^-?\d+$/.test(name);
  if (!numeric && !findIn(fs, '/etc/passwd'))
    return `unable to find user ${name}: invalid argument`;
  const user = resolveUser(fs, spec);
  if (isApiError(user)) return user.message;
  // Unlike in a container, the primary group is not among the supplementary groups.
  return { ...user, groups: user.groups.slice(1) };
}

function homeOf(fs: UnionFs, uid: number): string {
  const user = resolveUser(fs, String(uid));
  return isApiError(user) ? '/' : user.home;
}
