/**
 * Redirections: opens their targets and maps them to a command's descriptors. Models bash `redir.c` and ash
 * `redir.c: openredirect`, including their error messages.
 */
import { wordTable } from '../../../lib/base/index.ts';
import {
  sys,
  SysError,
  type FdMap,
  type OpenFlags,
  type Sys,
  isUnresolved,
} from '../../kernel/index.ts';
import type { Redirect } from '../syntax/index.ts';
import { expandQuoted, expandText, expandToFields, moveHigh } from './expand.ts';
import type { Shell } from './shell.ts';

/**
 * A command's prepared redirections. `changes` has [command's descriptor, shell's descriptor] pairs, and
 * `opened` lists the descriptors to close afterward.
 */
export interface Plan {
  readonly changes: FdMap;
  readonly opened: readonly number[];
}

/** A failed redirection whose error has already been printed. */
export class RedirectFault extends Error {}

interface Draft {
  readonly map: Map<number, number>;
  readonly opened: number[];
}

export function* openRedirects(sh: Shell, redirects: readonly Redirect[]): Sys<Plan> {
  const draft: Draft = { map: new Map(), opened: [] };
  try {
    for (const redirect of redirects) {
      sh.line = redirect.line;
      yield* openOne(sh, redirect, draft);
    }
  } catch (error) {
    for (const fd of draft.opened) yield* closeQuietly(fd);
    throw error;
  }
  yield* makeRoom(draft);
  return { changes: [...draft.map], opened: draft.opened };
}

/** The lowest descriptor number that is above 9 and above all descriptors that the command names. */
const floorOf = (named: Iterable<number>) => Math.max(9, ...named) + 1;

/**
 * Renumbers the descriptors that the shell opened for redirections if their numbers clash with ones that the
 * command redirects, such as 10 in `exec 10>log`.
 */
function* makeRoom({ map, opened }: Draft): Sys<void> {
  for (const [i, fd] of opened.entries()) {
    if (!map.has(fd)) continue;
    const moved = yield* sys.dup(fd, floorOf(map.keys()));
    yield* sys.close(fd);
    opened[i] = moved;
    for (const [target, ours] of map) if (ours === fd) map.set(target, moved);
  }
}

function* closeQuietly(fd: number): Sys<void> {
  yield* sys.attempt(sys.close(fd));
}

export function* closePlan(plan: Plan): Sys<void> {
  for (const fd of plan.opened) yield* closeQuietly(fd);
}

function* fail(sh: Shell, text: string): Sys<never> {
  yield* sh.complain(text, undefined);
  throw new RedirectFault(text);
}

function current(sh: Shell, draft: Draft, fd: number): number {
  const changed = draft.map.get(fd);
  if (changed !== undefined) return changed;
  return sh.userFds.has(fd) ? fd : -1;
}

function* openOne(sh: Shell, redirect: Redirect, draft: Draft): Sys<void> {
  const { op } = redirect;
  const input = op === '<' || op === '<>' || op === '<&' || op.startsWith('<<');
  const fd = redirect.fd ?? (input ? 0 : 1);
  if (op === '<<' || op === '<<-' || op === '<<<') {
    const text = yield* documentText(sh, redirect);
    yield* place(sh, redirect, fd, yield* documentPipe(text), draft);
    return;
  }
  if (op === '<&' || op === '>&') {
    yield* duplicate(sh, redirect, fd, draft);
    return;
  }
  const path = yield* targetPath(sh, redirect);
  const file = yield* openTarget(sh, path, op, draft);
  yield* place(sh, redirect, fd, file, draft);
  if (op === '&>' || op === '&>>') draft.map.set(2, file.fd);
}

interface OpenedFile {
  readonly fd: number;
  /** True if the shell must close this descriptor afterward. */
  readonly own: boolean;
}

/** Parses `{name}` or `{name[0]}` before a redirection. */
function variableOf(fdName: string): { name: string; index?: string } {
  const [, name = fdName, index] = /^(\w+)\[(\w+)\]$/.exec(fdName) ?? [];
  return index === undefined ? { name } : { name, index };
}

function elementOf(sh: Shell, name: string, index: string): string | undefined {
  const variable = sh.vars.lookup(name);
  return variable?.assoc ? variable.assoc.get(index) : variable?.array?.get(Number(index));
}

function* place(
  sh: Shell,
  redirect: Redirect,
  fd: number,
  file: OpenedFile,
  draft: Draft,
): Sys<void> {
  if (redirect.fdName !== undefined) {
    const kept = file.own ? file.fd : yield* sys.dup(file.fd, 10);
    sh.userFds.add(kept);
    const { name, index } = variableOf(redirect.fdName);
    if (index === undefined) sh.vars.set(name, String(kept));
    else sh.vars.setElement(name, index, String(kept));
    return;
  }
  if (file.own) draft.opened.push(file.fd);
  draft.map.set(fd, file.fd);
}

function* targetPath(sh: Shell, redirect: Redirect): Sys<string> {
  if (!sh.isBash) return yield* expandText(sh, redirect.target);
  const fields = yield* expandToFields(sh, redirect.target);
  if (fields.length !== 1) {
    if (fields.length === 0 && /^(['"]{2})+$/.test(redirect.target.text)) return '';
    yield* fail(sh, `${redirect.target.text}: ambiguous redirect`);
  }
  return fields[0]!;
}

function* documentText(sh: Shell, redirect: Redirect): Sys<string> {
  if (redirect.op === '<<<') return `${yield* expandText(sh, redirect.target)}\n`;
  return redirect.body ? yield* expandQuoted(sh, redirect.body) : '';
}

/**
 * Returns a descriptor from which a here-document's text can be read: a pipe or, if the text is too large for
 * a pipe, an unlinked file.
 */
function* documentPipe(text: string): Sys<OpenedFile> {
  if (text.length < 16_000) {
    const [readEnd, writeEnd] = yield* sys.pipe();
    const high = yield* moveHigh(readEnd);
    if (text !== '') yield* sys.write(writeEnd, text);
    yield* sys.close(writeEnd);
    return { fd: high, own: true };
  }
  const path = `/tmp/sh-thd.${yield* sys.getpid()}`;
  yield* sys.writeFile(path, text, 0o600);
  const fd = yield* moveHigh(yield* sys.open(path, { read: true }));
  yield* sys.unlink(path);
  return { fd, own: true };
}

function* duplicate(sh: Shell, redirect: Redirect, fd: number, draft: Draft): Sys<void> {
  const word = yield* expandText(sh, redirect.target);
  if (word === '-') {
    if (redirect.fdName !== undefined) {
      const { name, index } = variableOf(redirect.fdName);
      const value = index === undefined ? sh.vars.get(name) : elementOf(sh, name, index);
      const named = Number(value);
      sh.userFds.delete(named);
      yield* closeQuietly(named);
      return;
    }
    draft.map.set(fd, -1);
    return;
  }
  const match = /^([0-9]+)(-?)$/.exec(word);
  if (!match) {
    const isFile = redirect.op === '>&' && redirect.fd === undefined && sh.dialect !== 'dash';
    if (isFile && (word !== '' || !sh.isBash)) {
      const file = yield* openTarget(sh, word, '>', draft);
      if (file.own) draft.opened.push(file.fd);
      draft.map.set(1, file.fd);
      draft.map.set(2, file.fd);
      return;
    }
    if (sh.isBash) yield* fail(sh, `${word || redirect.target.text}: ambiguous redirect`);
    sh.line++;
    yield* sh.complain(
      `${sh.dialect === 'dash' ? 'Syntax error: B' : 'syntax error: b'}ad fd number`,
      undefined,
    );
    throw sh.fatal(2);
  }
  const from = current(sh, draft, Number(match[1]));
  if (from < 0)
    yield* fail(sh, `${sh.isBash ? redirect.target.text : match[1]!}: Bad file descriptor`);
  yield* place(sh, redirect, fd, { fd: from, own: false }, draft);
  if (match[2] === '-') draft.map.set(Number(match[1]), -1);
}

const FLAGS: Readonly<Record<string, OpenFlags>> = wordTable({
  '<': { read: true },
  '>': { write: true, create: true, truncate: true },
  '>|': { write: true, create: true, truncate: true },
  '&>': { write: true, create: true, truncate: true },
  '>>': { write: true, create: true, append: true },
  '&>>': { write: true, create: true, append: true },
  '<>': { read: true, write: true, create: true },
});

function* openTarget(sh: Shell, path: string, op: string, draft: Draft): Sys<OpenedFile> {
  const std = /^\/dev\/(stdin|stdout|stderr|fd\/([0-9]+))$/.exec(path);
  if (std) {
    const number =
      std[2] === undefined ? ['stdin', 'stdout', 'stderr'].indexOf(std[1]!) : Number(std[2]);
    const from = current(sh, draft, number);
    if (from >= 0) return { fd: from, own: false };
  }
  if (sh.isBash && path.startsWith('/dev/tcp/')) return yield* openSocket(sh, path);
  const protect = sh.has('noclobber') && (op === '>' || op === '&>');
  if (protect && (yield* isRegular(path))) {
    return yield* fail(sh, clobberText(sh, path));
  }
  const fd = yield* sys.attempt(function* () {
    return yield* moveHigh(yield* openUninterrupted(path, FLAGS[op]!));
  });
  if (fd instanceof SysError) return yield* fail(sh, openText(sh, path, op, fd));
  return { fd, own: true };
}

function* openUninterrupted(path: string, flags: OpenFlags): Sys<number> {
  for (;;) {
    const result = yield* sys.attempt(sys.open(path, flags), 'EINTR');
    if (!(result instanceof SysError)) return result;
  }
}

function* openSocket(sh: Shell, path: string): Sys<OpenedFile> {
  const [, , , host = '', port = ''] = path.split('/');
  const fd = yield* sys.attempt(function* () {
    const { addresses } = yield* sys.resolve(host);
    return yield* moveHigh(yield* sys.connect(addresses[0]!, Number(port)));
  });
  if (!(fd instanceof SysError)) return { fd, own: true };
  if (isUnresolved(fd.errno)) {
    yield* sh.complain(`${host}: Name or service not known`, undefined);
    return yield* fail(sh, `${path}: Invalid argument`);
  }
  yield* sh.complain(`connect: ${sh.errorText(fd)}`, undefined);
  return yield* fail(sh, `${path}: ${sh.errorText(fd)}`);
}

function* isRegular(path: string): Sys<boolean> {
  const stat = yield* sys.attempt(sys.stat(path));
  return !(stat instanceof SysError) && stat.type === 'file';
}

function clobberText(sh: Shell, path: string): string {
  if (sh.isBash) return `${path}: cannot overwrite existing file`;
  return `${sh.dialect === 'dash' ? 'cannot create' : "can't create"} ${path}: File exists`;
}

function openText(sh: Shell, path: string, op: string, error: SysError): string {
  if (sh.isBash) return `${path}: ${sh.errorText(error)}`;
  const reading = op === '<';
  const dash = sh.dialect === 'dash';
  const verb = `${dash ? 'cannot' : "can't"} ${reading ? 'open' : 'create'}`;
  let reason = sh.errorText(error);
  if (error.errno === 'ENOENT') {
    if (reading) reason = dash ? 'No such file' : 'no such file';
    else reason = dash ? 'Directory nonexistent' : 'nonexistent directory';
  }
  return `${verb} ${path}: ${reason}`;
}

/** The descriptors to restore after redirections were applied to the shell. */
export interface Saved {
  readonly fds: ReadonlyMap<number, number>;
  readonly visible: ReadonlySet<number>;
}

/** Applies prepared redirections to the shell itself; `restore` undoes them. */
export function* applyPlan(sh: Shell, plan: Plan): Sys<Saved> {
  const saved = new Map<number, number>();
  const floor = floorOf(plan.changes.map(([fd]) => fd));
  for (const [fd] of plan.changes) {
    const kept = yield* sys.attempt(sys.dup(fd, floor));
    saved.set(fd, kept instanceof SysError ? -1 : kept);
  }
  const visible = new Set(sh.userFds);
  for (const [fd, ours] of plan.changes) {
    if (ours < 0) {
      sh.userFds.delete(fd);
      yield* closeQuietly(fd);
      continue;
    }
    yield* sys.dup2(saved.get(ours) ?? ours, fd);
    sh.userFds.add(fd);
  }
  yield* closePlan(plan);
  return { fds: saved, visible };
}

export function* restoreSaved(sh: Shell, saved: Saved): Sys<void> {
  for (const [fd, copy] of saved.fds) {
    if (copy < 0) yield* closeQuietly(fd);
    else {
      yield* sys.dup2(copy, fd);
      yield* sys.close(copy);
    }
    if (saved.visible.has(fd)) sh.userFds.add(fd);
    else sh.userFds.delete(fd);
  }
}

/** Makes applied redirections permanent (`exec > file`). */
export function* keepSaved(saved: Saved): Sys<void> {
  for (const copy of saved.fds.values()) if (copy >= 0) yield* closeQuietly(copy);
}
