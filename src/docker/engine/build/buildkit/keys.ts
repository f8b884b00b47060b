/** The parts of an operation that make up its cache key (moby/buildkit `llbsolver/ops`: `CacheMap`). */
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { digestOf } from '../../../content/index.ts';
import type { Selector } from './content-digest.ts';
import type { LlbNode } from './llb.ts';

/**
 * Computes an operation's cache key. The key includes only the base name of a copy's source and only the
 * names of extra hosts, and it excludes proxy variables.
 */
export function operationKey({ op }: LlbNode): string {
  if (op.kind === 'exec') {
    const { args, env, cwd, user, network, mounts } = op;
    const hosts = op.extraHosts.map((host) => host.split(':')[0]!);
    const counted = mounts.map(
      ({ kind, target, from, source, readOnly, id, env, size, mode, uid, gid }) => {
        const named = kind === 'cache' ? id : '';
        const own = [kind, target, from, kind === 'bind' ? source : '', readOnly, named];
        if (kind === 'secret') return [...own, id, env, mode, uid, gid];
        return size === undefined ? own : [...own, size];
      },
    );
    const machine = op.platform === undefined ? [] : [op.platform];
    return digestOf(
      JSON.stringify([
        'exec',
        args,
        env,
        cwd,
        user,
        network,
        hosts,
        counted,
        ...machine,
        ...(op.resources ? [op.resources] : []),
      ]),
    );
  }
  if (op.kind !== 'file') return digestOf(JSON.stringify(op));
  const actions = op.actions.map((action) => {
    if (action.kind !== 'copy' || action.parentsFrom) return action;
    const path = joinPath('/', action.src);
    return { ...action, src: path.slice(path.lastIndexOf('/') + 1) };
  });
  return digestOf(JSON.stringify(['file', actions]));
}

/**
 * Returns the inputs of a build step whose cache keys depend on file content, each with the selectors for the
 * files that count.
 */
export function slowInputs({ op }: LlbNode): ReadonlyMap<number, readonly Selector[]> {
  const out = new Map<number, Selector[]>();
  const add = (index: number, selector: Selector) => {
    if (index > 0) out.set(index, [...(out.get(index) ?? []), selector]);
  };
  if (op.kind === 'file') {
    for (const action of op.actions)
      if (action.kind === 'copy')
        add(action.from, {
          path: action.src,
          wildcard: action.wildcard,
          follow: true,
          excludes: action.excludes ?? [],
        });
  } else if (op.kind === 'exec') {
    for (const mount of op.mounts)
      if (mount.kind === 'bind')
        add(mount.from, { path: mount.source, wildcard: false, follow: false });
  }
  return out;
}
