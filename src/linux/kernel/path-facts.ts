/** Descriptions of the path or the program that a failed call was about, for evidence. */
import type { ExecFailure, PathFacts } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { attempt } from './attempt.ts';
import { LOADERS, elfKind, linkageOf } from './elf.ts';
import { find, pathOf, type Walker } from './files/walk.ts';
import { SysError } from './syscalls.ts';

const HEAD_BYTES = 256;

function inodeAt(walker: Walker, path: string, follow = true) {
  const place = attempt(() => find(walker, path, follow));
  return place instanceof SysError ? undefined : place.inode;
}

/** Whether a lookup could send a request to a file server, and so change the run. */
export const hasRemoteMount = (namespace: Walker['namespace']): boolean =>
  namespace.mounts.some(({ fs }) => fs.type.startsWith('fuse'));

export function describePath(walker: Walker, given: string): PathFacts | undefined {
  if (hasRemoteMount(walker.namespace)) return undefined;
  const cwd = pathOf(walker.namespace, walker.root, walker.cwd) ?? '/';
  const names: string[] = [];
  for (const name of (given.startsWith('/') ? given : `${cwd}/${given}`).split('/'))
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  let { inode } = walker.root;
  let known = '';
  let brokenLink: string | undefined;
  for (const name of names) {
    const next = inodeAt(walker, `${known}/${name}`);
    if (!next) {
      const link = names[0] !== 'proc' && inodeAt(walker, `${known}/${name}`, false);
      if (link && link.type === 'symlink') brokenLink = link.fs.readlink(link);
      break;
    }
    inode = next;
    known += `/${name}`;
  }
  const stat = attempt(() => inode.fs.stat(inode));
  if (stat instanceof SysError) return undefined;
  const reached = { path: known || '/', type: stat.type, mode: stat.mode & 0o777, uid: stat.uid };
  return { path: `/${names.join('/')}`, cwd, uid: walker.credentials.uid, reached, brokenLink };
}

export function describeExec(
  walker: Walker,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
  cwd = '.',
): ExecFailure {
  const [name = ''] = argv;
  const failure = { kind: 'exec-failed', argv } as const;
  if (name === '' || hasRemoteMount(walker.namespace)) return failure;
  const path = name.includes('/')
    ? name.replace(/^(?!\/)/, () => `${cwd}/`)
    : env['PATH']
        ?.split(':')
        .map((folder) => `${folder}/${name}`)
        .find((each) => inodeAt(walker, each));
  if (path === undefined) return failure;
  const file = describePath(walker, path);
  const inode = inodeAt(walker, path);
  const bytes = inode?.type === 'file' && attempt(() => inode.fs.read(inode, 0, HEAD_BYTES));
  if (!bytes || bytes instanceof SysError) return { ...failure, file };
  const linkage = linkageOf(bytes) ?? 'static';
  const interpreter = /^#![ \t]*([^ \t\n]+)/.exec(decodeUtf8(bytes))?.[1];
  const needed = linkage === 'static' ? interpreter : LOADERS[linkage];
  const needs = needed && needed !== 'drydock' && !inodeAt(walker, needed) ? needed : undefined;
  const kind = elfKind(bytes);
  const format =
    kind === 'foreign' ? kind : kind === 'native' ? 'binary' : interpreter ? 'script' : 'text';
  return { ...failure, file, needs, format };
}
