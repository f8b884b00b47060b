/** A copy destination: a filesystem, and the owner of anything created in it. */
import { rejection, type IgnoreRules } from '../../../../api/index.ts';
import { descend, down, type Descent } from '../../../../lib/base/index.ts';
import { applyMode, type FileSystem, type Inode } from '../../../../linux/kernel/index.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { readAll, resolveIn } from '../dockerfile/source.ts';
import type { UnionFs } from '../../files/union-fs.ts';
import type { CopyAction } from './llb.ts';

export interface FileOwner {
  readonly uid: number;
  readonly gid: number;
}

function changedMode(given: CopyAction['mode'], mode: number, isDirectory: boolean): number {
  return typeof given === 'string'
    ? applyMode(given, { mode, isDirectory, umask: 0 })!
    : (given ?? mode);
}

export class Target {
  readonly fs: UnionFs;
  /** The path of the target filesystem's root, as shown in error messages. */
  readonly rootName: string;
  readonly owner: FileOwner;
  /** Exclude patterns, matched against paths relative to the copied directory. */
  readonly excludes: IgnoreRules | undefined;

  constructor(fs: UnionFs, rootName: string, owner: FileOwner, excludes?: IgnoreRules) {
    this.fs = fs;
    this.rootName = rootName;
    this.owner = owner;
    this.excludes = excludes;
  }

  /** Creates missing directories, owned by the target's owner, like fsutil's `MkdirAll`. */
  makeFolder(path: string, mode = 0o755): Inode {
    const { known, rest } = resolveIn(this.fs, path);
    let at: Inode = known.inode;
    if (at.type !== 'dir') {
      const shown = `${this.rootName}/${known.path}`;
      const [next] = rest;
      throw new BuildFailure(
        next === undefined
          ? `mkdir ${shown}: not a directory`
          : `lstat ${shown}/${next}: not a directory`,
      );
    }
    for (const name of rest) {
      const next = at.type === 'dir' ? this.fs.lookup(at, name) : undefined;
      if (next && next.type !== 'dir') {
        const shown = `${this.rootName}${joinPath('/', path)}`;
        throw new BuildFailure(`mkdir ${shown}: not a directory`);
      }
      at = next ?? this.fs.create(at, name, { type: 'dir', mode, ...this.owner });
    }
    return at;
  }

  /** Copies a directory's contents into another directory. */
  fillFolder(
    from: FileSystem,
    source: Inode,
    into: Inode,
    owner: FileOwner | undefined,
    mode: CopyAction['mode'],
  ): void {
    descend(this.fill(from, source, into, owner, mode, ''));
  }

  private *fill(
    from: FileSystem,
    source: Inode,
    into: Inode,
    owner: FileOwner | undefined,
    mode: CopyAction['mode'],
    below: string,
  ): Descent<void> {
    for (const { name } of from.entries(source)) {
      const child = from.lookup(source, name);
      if (!child || this.excludes?.matches(`${below}${name}`) === true) continue;
      const old = this.fs.lookup(into, name);
      if (child.type === 'dir') {
        if (old && old.type !== 'dir')
          throw new BuildFailure(`cannot copy to non-directory: ${this.shown(old, name)}`).because(
            rejection('copy-onto-file', below + name),
          );
        const stat = from.stat(child);
        const who = owner ?? { uid: stat.uid, gid: stat.gid };
        const own = { type: 'dir', mode: changedMode(mode, stat.mode, true), ...who } as const;
        const made = old ?? this.fs.create(into, name, own);
        yield* down(this.fill(from, child, made, owner, mode, `${below}${name}/`));
        this.fs.setAttributes(made, { mode: own.mode, ...who, mtimeUs: stat.mtimeUs });
        continue;
      }
      if (old?.type === 'dir')
        throw new BuildFailure(
          `cannot replace to directory ${this.shown(old, name)} with file`,
        ).because(rejection('copy-onto-directory', below + name));
      if (old) this.fs.unlink(into, name);
      this.putFile(from, child, into, name, owner, mode);
    }
  }

  private shown(inode: Inode, _name: string): string {
    return `${this.rootName}${this.fs.pathOf(inode as never)}`;
  }

  /** Copies a file of any type except a directory. The destination name must not exist yet. */
  putFile(
    from: FileSystem,
    source: Inode,
    parent: Inode,
    name: string,
    owner: FileOwner | undefined,
    given: CopyAction['mode'],
  ): void {
    const { type, mode, uid, gid, rdev, mtimeUs } = from.stat(source);
    const who = owner ?? { uid, gid };
    const link = type === 'symlink' ? { target: from.readlink(source) } : {};
    const bits = type === 'symlink' ? mode : changedMode(given, mode, false);
    const made = this.fs.create(parent, name, { type, mode: bits, rdev, ...who, ...link });
    if (type === 'file') {
      const data = readAll(from, source);
      if (data.length > 0) this.fs.write(made, 0, data);
    }
    this.fs.setAttributes(made, { ...who, mtimeUs, ...(type === 'symlink' ? {} : { mode: bits }) });
  }
}
