/** The Engine API's `/containers/X/archive`, `/changes`, `/export` and `/commit` routes. */
import {
  compareVersions,
  decodeBody,
  isApiError,
  queryBool,
  route,
  type ApiCall,
  type ApiError,
  type Router,
  type RouteParams,
} from '../../../api/index.ts';
import type { Shape } from '../../../lib/go-compat/index.ts';
import { TAGS_STRICTLY } from '../../../api/versions/index.ts';
import type { EngineCore } from '../core.ts';
import { archiveOf, extractArchive, findPath } from './archive.ts';
import { changesOf } from './changes.ts';
import { Commit, nameOf } from './commit.ts';
import { emptyConfig, type ContainerConfig } from '../../content/index.ts';
import { mergeSettings } from './create.ts';
import type { Container } from './container.ts';
import { changedConfig } from './config-changes.ts';
import { recordCopy } from './evidence.ts';
import { exportArchive } from './export.ts';
import { CREATE_SHAPE } from './host-config.ts';
import { queryList } from './query-list.ts';
import { resolveUser } from './users.ts';
import { layerLimitError } from '../files/upper-tree.ts';

const NO_PATH: ApiError = { status: 400, message: 'bad parameter: pathcannot be empty' };
const COPY: Shape = { struct: 'types.CopyConfig', fields: { Resource: 'string' } };
const TAR = { 'Content-Type': 'application/x-tar' };

type Ask = (core: EngineCore, call: ApiCall, container: Container, name: string) => void;

function asked(ask: Ask) {
  return (core: EngineCore, call: ApiCall, { name = '' }: Readonly<Record<string, string>>) => {
    const container = core.container(name);
    if (isApiError(container)) refuse(call, container);
    else ask(core, call, container, name);
  };
}

/** Sends an error, without a body for a HEAD request. */
function refuse(call: ApiCall, error: ApiError): void {
  if (call.method !== 'HEAD') return call.fail(error);
  call.begin(error.status, { 'Content-Type': 'application/json' });
  call.end();
}

function readArchive(core: EngineCore, call: ApiCall, container: Container, name: string): void {
  const path = call.query.get('path') ?? '';
  if (path === '') return refuse(call, NO_PATH);
  core.volumeEvents(container, 'mount');
  const found = findPath(core, container, path, name);
  if (isApiError(found) || call.method === 'HEAD') core.volumeEvents(container, 'unmount');
  if (isApiError(found)) return refuse(call, found);
  const stat = { 'X-Docker-Container-Path-Stat': found.header };
  if (call.method === 'HEAD') {
    call.begin(200, stat);
    return call.end();
  }
  call.begin(200, { ...TAR, ...stat });
  call.write(archiveOf(container, found));
  core.containerEvent(container, 'archive-path');
  core.volumeEvents(container, 'unmount');
  call.end();
}

/** Handles `POST /containers/X/copy`, which `docker cp` used before API 1.20. It was removed in API 1.24. */
function copy(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  if (compareVersions(call.version, '1.24') >= 0) return call.empty(404);
  const decoded = decodeBody(call, COPY, 'bare');
  if (isApiError(decoded)) return call.fail(decoded);
  const { Resource: path = '' } = (decoded.value ?? {}) as { Resource?: string };
  if (path === '') return call.fail({ status: 400, message: 'Path cannot be empty' });
  const container = core.container(name);
  if (isApiError(container)) return call.fail(container);
  const found = findPath(core, container, path, name);
  if (isApiError(found)) return call.fail(found);
  call.begin(200, TAR);
  call.write(archiveOf(container, found));
  core.containerEvent(container, 'copy');
  call.end();
}

function putArchive(core: EngineCore, call: ApiCall, container: Container, name: string): void {
  const path = call.query.get('path') ?? '';
  if (path === '') return call.fail(NO_PATH);
  let owner: { uid: number; gid: number } | undefined;
  if (queryBool(call, 'copyUIDGID') && container.config.User !== '') {
    const user = resolveUser(container.fs, container.config.User);
    if (isApiError(user)) return call.fail({ ...user, status: 500 });
    owner = { uid: user.uid, gid: user.gid };
  }
  const options = { noOverwriteDirNonDir: queryBool(call, 'noOverwriteDirNonDir'), owner };
  core.volumeEvents(container, 'mount');
  const flaw = extractArchive(core, container, path, name, call.body, options);
  if (!flaw) core.containerEvent(container, 'extract-to-dir');
  core.volumeEvents(container, 'unmount');
  if (flaw) return call.fail(flaw);
  call.empty(200);
}

function changes(_core: EngineCore, call: ApiCall, container: Container): void {
  const list = changesOf(container.fs);
  call.json(200, list.length > 0 ? list : null);
}

function exportContainer(core: EngineCore, call: ApiCall, container: Container): void {
  call.begin(200, { 'Content-Type': 'application/octet-stream' });
  call.write(exportArchive(container.fs));
  core.containerEvent(container, 'export');
  recordCopy(core, container);
  call.end();
}

function commit(core: EngineCore, call: ApiCall): void {
  const text = (name: string) => call.query.get(name) ?? '';
  const reference = nameOf(text('repo'), text('tag'), call);
  const readsFirst = call.inRelease(TAGS_STRICTLY);
  const given = call.body.length > 0 ? decodeBody(call, CREATE_SHAPE, 'container') : undefined;
  if (readsFirst && isApiError(given)) return call.fail(given);
  if (readsFirst && reference && isApiError(reference)) return call.fail(reference);
  const container = core.container(text('container'));
  if (isApiError(container)) return call.fail(container);
  if (isApiError(given)) return call.fail(given);
  const body = given?.value;
  const own = isConfig(body);
  const base = own ? { ...emptyConfig(), ...configOf(body) } : container.config;
  const config = changedConfig(base, queryList(call, 'changes'), call);
  if (isApiError(config)) return call.fail(config);
  // Config from the request overrides the container's.
  if (own) mergeSettings(config, container.config);
  const tooLarge = layerLimitError(container.fs.root.upper);
  if (tooLarge !== undefined) return call.fail({ status: 501, message: tooLarge });
  // The container is paused during the commit unless the client opts out.
  const asked = text('pause') === '' || queryBool(call, 'pause');
  const pauses = asked && container.isRunning && !container.paused;
  if (pauses) core.containerEvent(container, 'pause');
  const options = {
    reference,
    author: text('author'),
    comment: text('comment'),
    config,
  };
  new Commit(core, call, container, options, pauses).begin();
}

function isConfig(given: unknown): given is Partial<ContainerConfig> {
  return typeof given === 'object' && given !== null && Object.keys(given).length > 0;
}

/** The config fields of the request body, without the empty ones. */
function configOf(given: Partial<ContainerConfig>): Partial<ContainerConfig> {
  const known = Object.keys(emptyConfig());
  const entries = Object.entries(given).filter(
    ([key, value]) => known.includes(key) && value !== null && value !== undefined,
  );
  return Object.fromEntries(entries);
}

export const ARCHIVE_ROUTES: Router<EngineCore> = [
  route('HEAD /containers/{name:.*}/archive', asked(readArchive)),
  route('GET /containers/{name:.*}/archive', asked(readArchive)),
  route('PUT /containers/{name:.*}/archive', asked(putArchive)),
  route('GET /containers/{name:.*}/changes', asked(changes)),
  route('GET /containers/{name:.*}/export', asked(exportContainer)),
  { ...route('POST /containers/{name:.*}/copy', copy), until: '1.44' },
  route('POST /commit', commit),
];
