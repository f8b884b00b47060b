/** Execution of COPY, ADD and WORKDIR (moby/buildkit `solver/llbsolver/file`, fsutil `copy`). */
import { MILLISECOND_US, encodeUtf8, type Wakeable } from '../../../../lib/base/index.ts';
import { ignoreRules, isPatternFailure, rejection } from '../../../../api/index.ts';
import { DOCKERFILE_FRONTEND, SHOWS_BUILD_MOUNT } from '../../../../api/versions/index.ts';
import {
  attempt,
  removeTree,
  SysError,
  type FileSystem,
  type Inode,
} from '../../../../linux/kernel/index.ts';
import { archiveIn, readTree } from '../dockerfile/context-tar.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { findIn, readAll, resolveIn } from '../dockerfile/source.ts';
import type { UnionFs } from '../../files/union-fs.ts';
import { freezeUpper } from '../../files/upper-tree.ts';
import { newId } from '../../ids.ts';
import { BUILD_MOUNT, wildcardMatches, hasWildcards } from './content-digest.ts';
import { Target, type FileOwner } from './file-target.ts';
import type { CopyAction, FileAction, MkdirAction, MkfileAction, Operation } from './llb.ts';
import { hasName, ownerNamed } from './owners.ts';
import { Snapshot } from './snapshot.ts';
import type { StepHost } from './step-host.ts';
import { EMPTY_RESULT, notesIn, type StepWork, type Vertex } from './vertex.ts';
import { skipStep } from '../../placeholders/build-steps.ts';

const STEP_US = 24 * MILLISECOND_US;
const BYTES_PER_US = 180;

export class FileWork implements StepWork, Wakeable {
  private readonly solver: StepHost;
  private readonly vertex: Vertex;
  private readonly op: Extract<Operation, { kind: 'file' }>;
  private readonly notes: string[] = [];

  constructor(solver: StepHost, vertex: Vertex, op: Extract<Operation, { kind: 'file' }>) {
    this.solver = solver;
    this.vertex = vertex;
    this.op = op;
  }

  begin(): void {
    const { solver, vertex } = this;
    vertex.work = this;
    const fs = solver.open(vertex.inputs[0]?.result ?? EMPTY_RESULT);
    const root = `/var/lib/docker/overlay2/${newId(solver.core.ids)}/merged`;
    try {
      for (const action of this.op.actions) this.perform(fs, action, root);
    } catch (error) {
      fs.release();
      if (!(error instanceof BuildFailure)) throw error;
      const { message, reason } = error;
      solver.core.runtime.setTimer(STEP_US, this, 'failed', { message, reason });
      return;
    }
    const snapshot = new Snapshot(freezeUpper(fs.root.upper!));
    snapshot.notes = this.notes;
    fs.release();
    const us = STEP_US + Math.ceil(snapshot.size / BYTES_PER_US);
    solver.core.runtime.setTimer(us, this, 'done', snapshot);
  }

  wake(tag: string, data: unknown): void {
    const { solver, vertex } = this;
    if (vertex.work !== this) return;
    if (tag === 'failed') {
      const { message, reason } = data as Pick<BuildFailure, 'message' | 'reason'>;
      solver.fail(vertex, message, '', reason);
    } else solver.completeWritten(vertex, data as Snapshot);
  }

  cancel(): void {}

  private perform(fs: UnionFs, action: FileAction, root: string): void {
    // An empty layer has no /etc/passwd to look a name up in.
    if (!this.vertex.inputs[0] && hasName(action.owner))
      throw new BuildFailure('invalid user index: -1');
    const owner = ownerNamed(fs, action.owner);
    const excludes = action.kind === 'copy' ? (action.excludes ?? []) : [];
    const rules = excludes.length === 0 ? undefined : ignoreRules(excludes);
    if (rules && isPatternFailure(rules))
      throw new BuildFailure(
        `invalid excludepatterns: [${excludes.join(' ')}]: syntax error in pattern`,
      );
    const target = new Target(fs, root, owner, rules);
    const failed = attempt(() => {
      if (action.kind === 'mkdir') makeFolder(target, action);
      else if (action.kind === 'mkfile') makeFile(fs, action);
      else this.copyOrSkip(target, action);
    });
    if (!(failed instanceof SysError)) return;
    if (failed.errno !== 'ENOSPC') throw failed;
    throw noSpace(joinPath(root, action.kind === 'copy' ? action.dest : action.path));
  }

  private copyOrSkip(target: Target, action: CopyAction): void {
    try {
      this.copy(target, action);
    } catch (error) {
      const notes = notesIn(this.vertex.inputs[action.from]?.result);
      const note =
        error instanceof BuildFailure && skipStep(this.solver.core, `COPY ${action.src}`, notes);
      if (!note) throw error;
      this.notes.push(note);
    }
  }

  private copy(target: Target, action: CopyAction): void {
    const result = this.vertex.inputs[action.from]?.result ?? EMPTY_RESULT;
    const source = this.solver.open(result);
    const paths =
      action.wildcard && hasWildcards(action.src) ? this.matches(source, action.src) : [action.src];
    for (const path of paths) {
      if (target.excludes?.matches(joinPath('/', path).slice(1)) === true) continue;
      if (action.unpack && this.unpack(target, action, source, path)) continue;
      copyOne(target, withParents(action, path), source, path);
    }
  }

  /**
   * Returns the paths that match a wildcard pattern. As in fsutil's `ResolveWildcards`, it is an error if the
   * directory before the first wildcard (`src` in `src/*.js`) does not exist.
   */
  private matches(source: FileSystem, pattern: string): string[] {
    const folder = joinPath('/', pattern).replace(/\/[^/]*[*?[].*/s, '');
    if (folder !== '' && !findIn(source, folder)) {
      const mount = this.solver.core.inRelease(SHOWS_BUILD_MOUNT) ? BUILD_MOUNT : '';
      throw new BuildFailure(`lstat ${mount}${folder}: no such file or directory`).because(
        rejection('no-copy-source', folder),
      );
    }
    return wildcardMatches(source, pattern).map(({ path }) => path);
  }

  /** Unpacks an archive for ADD. Returns false if the file is not an archive. */
  private unpack(target: Target, action: CopyAction, source: FileSystem, path: string): boolean {
    const found = findIn(source, path);
    if (found?.inode.type !== 'file') return false;
    const packed = archiveIn(readAll(source, found.inode));
    if (!packed) return false;
    const archive = this.solver.open({ ...EMPTY_RESULT, tree: readTree(packed) });
    const into = target.makeFolder(action.dest);
    const isOwned = action.owner !== '' && this.solver.core.inRelease(DOCKERFILE_FRONTEND).isModern;
    target.fillFolder(archive, archive.root, into, isOwned ? target.owner : undefined, undefined);
    return true;
  }
}

function withParents(action: CopyAction, path: string): CopyAction {
  if (action.parentsFrom === undefined) return action;
  const partsOf = (text: string) => joinPath('/', text).split('/').filter(Boolean);
  const kept = partsOf(path).slice(partsOf(action.parentsFrom).length);
  return { ...action, dest: joinPath(action.dest, ...kept) };
}

function makeFolder(target: Target, { path, mode }: MkdirAction): void {
  target.makeFolder(path, mode);
}

function makeFile(fs: UnionFs, { path, mode, text }: MkfileAction): void {
  const made = fs.create(fs.root, path, { type: 'file', mode, uid: 0, gid: 0 });
  fs.write(made, 0, encodeUtf8(text));
}

/** Copies one source to the target, like fsutil's `copy.Copy`. */
function copyOne(target: Target, action: CopyAction, source: FileSystem, path: string): void {
  const found = findIn(source, path);
  const { dest, mode } = action;
  const slash = dest.lastIndexOf('/');
  const folder = dest.slice(0, slash);
  // The destination's directory, up to the last slash, is always created, even if the source is missing.
  if (folder !== '') target.makeFolder(folder);
  if (!found) {
    const shown = `${target.rootName}${joinPath('/', path)}`;
    throw new BuildFailure(`lstat ${shown}: no such file or directory`);
  }
  const owner: FileOwner | undefined = action.owner === '' ? undefined : target.owner;
  if (found.inode.type === 'dir') {
    const place = resolveIn(target.fs, dest);
    if (place.rest.length === 0 && place.known.inode.type !== 'dir')
      throw new BuildFailure(
        `cannot copy to non-directory: ${target.rootName}${joinPath('/', dest)}`,
      ).because(rejection('copy-onto-file', dest));
    const into = target.makeFolder(dest);
    target.fillFolder(source, found.inode, into, owner, mode);
    return;
  }
  copyFile(target, source, found.inode, dest, baseName(path), owner, mode);
}

function copyFile(
  target: Target,
  source: FileSystem,
  inode: Inode,
  dest: string,
  name: string,
  owner: FileOwner | undefined,
  mode: CopyAction['mode'],
): void {
  const place = resolveIn(target.fs, dest);
  const isDir = place.rest.length === 0 && place.known.inode.type === 'dir';
  const path = isDir || dest.endsWith('/') ? joinPath(dest, name) : joinPath('/', dest);
  const slash = path.lastIndexOf('/');
  const parent = target.makeFolder(path.slice(0, slash));
  const last = path.slice(slash + 1);
  const old = target.fs.lookup(parent, last);
  if (old?.type === 'symlink') {
    const { known, rest } = resolveIn(target.fs, path);
    const resolved = joinPath('/', known.path, ...rest);
    if (resolved !== path) {
      copyFile(target, source, inode, resolved, name, owner, mode);
      return;
    }
  }
  if (old?.type === 'dir') {
    const shown = `${target.rootName}${path}`;
    throw new BuildFailure(`cannot replace to directory ${shown} with file`);
  }
  const failed = attempt(() => {
    if (old) removeTree(parent, last);
    target.putFile(source, inode, parent, last, owner, mode);
  });
  if (failed instanceof SysError && failed.errno === 'ENOSPC')
    throw noSpace(target.rootName + path);
  if (failed instanceof SysError)
    throw new BuildFailure(`open ${target.rootName}${path}: ${failed.errno}`);
}

const noSpace = (path: string) =>
  new BuildFailure(
    `failed to copy files: userspace copy failed: write ${path}: no space left on device`,
  );

function baseName(path: string): string {
  const clean = joinPath('/', path);
  return clean.slice(clean.lastIndexOf('/') + 1);
}
