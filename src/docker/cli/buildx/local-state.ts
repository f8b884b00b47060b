/**
 * The client's records of its own builds, needed because the builder does not know local paths (docker/buildx
 * `localstate`).
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { cleanPath } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { configFolder, type Environment } from '../config-file.ts';
import { readJson } from '../json.ts';
import type { BuildSpec } from './build-spec.ts';

interface State {
  readonly Target: string;
  readonly LocalPath: string;
  readonly DockerfilePath: string;
}

const folders = (env: Environment, builder: string) => {
  const root = configFolder(env);
  return [root, `${root}/buildx`, `${root}/buildx/refs`].concat(
    `${root}/buildx/refs/${builder}`,
    `${root}/buildx/refs/${builder}/${builder}`,
  );
};

export function* rememberContext(
  env: Environment,
  builder: string,
  ref: string,
  { context, dockerfile, target }: BuildSpec,
): Sys<void> {
  const cwd = yield* sys.getcwd();
  const local = (path: string) =>
    path === '' || path === '-' || /^\w+:\/\//.test(path) || path.startsWith('/')
      ? path
      : cleanPath(`${cwd}/${path}`);
  const state: State = {
    Target: target || 'default',
    LocalPath: local(context),
    DockerfilePath: local(dockerfile),
  };
  const places = folders(env, builder);
  for (const place of places) yield* sys.attempt(sys.mkdir(place, 0o700), 'EEXIST');
  yield* sys.writeFile(`${places.at(-1)}/${ref}`, encodeUtf8(JSON.stringify(state)), 0o600);
}

/** Returns a build's context; '' if another client ran the build. */
export function* recallContext(env: Environment, builder: string, ref: string): Sys<string> {
  const path = `${folders(env, builder).at(-1)}/${ref}`;
  const text = yield* sys.attempt(sys.readText(path), 'ENOENT', 'ENOTDIR');
  return text instanceof SysError ? '' : readJson<State>(text).LocalPath;
}
