/** The builder's build history (`ListenBuildHistory`; docker/buildx `commands/history`). */
import {
  ProtoWriter,
  readBuildStatus,
  readProto,
  readTimestamp,
  textOf,
} from '../../../api/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import type { Environment } from '../config-file.ts';
import { CliError } from '../errors.ts';
import { askControl } from './control.ts';
import type { BuildxDisplay } from './display.ts';
import { recallContext } from './local-state.ts';

export interface PastBuild {
  readonly ref: string;
  readonly attributes: ReadonlyMap<string, string>;
  /** When the build was created, in Unix microseconds. */
  readonly createdAt: number;
  readonly completedAt: number | undefined;
  /** The build's error message; '' if there was no error. */
  readonly error: string;
  /** The build context, known only for builds that this client started. */
  readonly folder: string;
  readonly steps: { readonly total: number; readonly completed: number; readonly cached: number };
}

/** Lists running builds first, then newest first. */
export function* pastBuilds(env: Environment, builder: string): Sys<PastBuild[]> {
  const request = new ProtoWriter().flag(3, true).finish();
  const builds: PastBuild[] = [];
  for (const event of yield* askControl('ListenBuildHistory', request)) {
    const record = (readProto(event) ?? []).find(({ field }) => field === 2);
    if (!record) continue;
    const build = readBuild(record.bytes);
    builds.push({ ...build, folder: yield* recallContext(env, builder, build.ref) });
  }
  const rank = (build: PastBuild) => (build.completedAt === undefined ? 1 : 0);
  return builds.toSorted((a, b) => rank(b) - rank(a) || b.createdAt - a.createdAt);
}

function readBuild(data: Uint8Array): Omit<PastBuild, 'folder'> {
  const fields = readProto(data) ?? [];
  const find = (number: number) => fields.find(({ field }) => field === number);
  const attributes = new Map<string, string>();
  for (const { field, bytes } of fields) {
    if (field !== 3) continue;
    const parts = readProto(bytes) ?? [];
    const [key, value] = [1, 2].map((n) => parts.find((part) => part.field === n));
    if (key) attributes.set(textOf(key), value ? textOf(value) : '');
  }
  const error = (readProto(find(5)?.bytes ?? new Uint8Array(0)) ?? []).find((f) => f.field === 2);
  const completed = find(7);
  return {
    ref: textOf(find(1)!),
    attributes,
    createdAt: readTimestamp(find(6)?.bytes ?? new Uint8Array(0)),
    completedAt: completed && readTimestamp(completed.bytes),
    error: error ? textOf(error) : '',
    steps: {
      total: find(16)?.number ?? 0,
      completed: find(17)?.number ?? 0,
      cached: find(15)?.number ?? 0,
    },
  };
}

/**
 * Finds a build by its ref (the ID at the end of `BUILDER/NODE/ID`) or by offset (`^1` is the second most
 * recent). Defaults to the most recent.
 */
export function* pastBuild(env: Environment, builder: string, given: string): Sys<PastBuild> {
  const builds = yield* pastBuilds(env, builder);
  const back = /^\^(\d+)$/.exec(given)?.[1];
  const ref = given.slice(given.lastIndexOf('/') + 1);
  const found =
    given === '' || back !== undefined
      ? builds[Number(back ?? '0')]
      : builds.find((build) => build.ref === ref);
  if (found) return found;
  if (given === '') throw new CliError('no records found');
  throw new CliError(`no record found for ref "${given}"`);
}

export function* forgetBuild(ref: string): Sys<void> {
  yield* askControl('UpdateBuildHistory', new ProtoWriter().text(1, ref).flag(3, true).finish());
}

/** Replays a past build's progress output. */
export function* replay({ ref, createdAt }: PastBuild, display: BuildxDisplay): Sys<void> {
  for (const part of yield* askControl('Status', new ProtoWriter().text(1, ref).finish())) {
    const status = readBuildStatus(part);
    if (status) display.update(status, createdAt);
  }
  yield* display.show(true);
}
