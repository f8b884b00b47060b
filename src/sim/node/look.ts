/**
 * Side-effect-free reads of a node from outside: Engine API GETs that are answered immediately, and kernel
 * state (`/xray/`). Nothing is logged, no event is published, and no timer is set.
 */
import {
  ApiCall,
  jsonRequest,
  type ApiRequest,
  type ContainerSummary,
  type DiskXray,
  type LookAnswer,
} from '../../api/index.ts';
import { NO_BYTES, decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { askBuildLimits, reportProject } from '../../docker/cli/index.ts'; // deferred
import { imageFiles, pathsEndingIn, storageXray } from '../../docker/engine/index.ts'; // deferred
import { attempt, SysError } from '../../linux/kernel/index.ts';
import { containerXray } from './container-xray.ts';
import { gossipXray } from './gossip-xray.ts';
import { projectsXray } from './projects-xray.ts';
import { Collector, askNow, readNow } from './read-now.ts';
import { answerTree } from './shared-files.ts';
import type { System } from './system.ts';

/** The read-only API routes whose handlers respond synchronously. */
const READS: readonly RegExp[] = [
  /^\/images\/json$/,
  /^\/images\/.+\/(json|history|get)$/,
  /^\/images\/get$/,
  /^\/containers\/json$/,
  /^\/containers\/[^/]+\/(json|changes|top|archive)$/,
  /^\/volumes(\/[^/]+)?$/,
];

const NOTHING: LookAnswer = Object.freeze({ status: 0, headers: {}, body: NO_BYTES });
/** Maximum file size that makes sense to open in an editor. */
const FILE_MAX_BYTES = 4 << 20;

export function lookAt(system: System | undefined, request: ApiRequest): LookAnswer {
  if (!system || (request.method !== 'GET' && request.method !== 'HEAD')) return NOTHING;
  const sink = new Collector();
  const call = new ApiCall(request, sink, system.disk.engineVersion);
  if (call.path.startsWith('/xray/')) {
    answerXray(system, call);
    return sink.ended ? sink.answer() : NOTHING;
  }
  const isRead =
    READS.some((read) => read.test(call.path)) || (call.path === '/swarm' && isLeader(system));
  const answer = isRead ? askNow(system, request) : undefined;
  if (!answer) return NOTHING;
  // Let the caller take an image archive without copying it: it is tens of megabytes, and is built only for
  // this response. The body of an error is shared.
  const isArchive = answer.status === 200 && /^\/images\/.*get$/.test(call.path);
  return isArchive ? { ...answer, fresh: true } : answer;
}

/** The answer to a read that works even while the node is powered off. */
export function jsonAnswer(value: unknown): LookAnswer {
  return { status: 200, headers: {}, body: encodeUtf8(JSON.stringify(value)) };
}

/** Only the leader can answer `GET /swarm` immediately; any other manager would have to ask the leader. */
function isLeader({ daemon }: System): boolean {
  return daemon?.swarm.life?.manager?.raftScreen()?.role === 'leader';
}

function answerXray(system: System, call: ApiCall): void {
  const container = /^\/xray\/containers\/([^/]+)$/.exec(call.path)?.[1];
  if (container !== undefined) {
    const found = containerXray(system, container);
    if (found) call.json(200, found);
    else call.fail({ status: 404, message: `No such container: ${container}` });
  } else if (call.path.startsWith('/xray/tasks/')) {
    const scheduler = system.daemon?.swarm.life?.manager?.part('scheduler');
    const found = scheduler?.explainTask?.(call.path.slice('/xray/tasks/'.length));
    if (found) call.json(200, found);
    else call.fail({ status: 404, message: 'no such pending task on this manager' });
  } else if (call.path === '/xray/gossip') {
    const found = gossipXray(system);
    if (found) call.json(200, found);
    else call.fail({ status: 404, message: 'This node is not part of a swarm' });
  } else if (call.path === '/xray/build-limits') answerLimits(system, call);
  else if (call.path === '/xray/project-report')
    call.json(
      200,
      readNow(system, reportProject(call.query.get('folder') ?? '/', { HOME: '/root' })),
    );
  else if (call.path === '/xray/projects') call.json(200, projectsXray(system, call.query));
  else if (call.path === '/xray/firewall')
    call.json(200, system.stack.host.filterTable?.storedLines() ?? []);
  else if (call.path === '/xray/deleted-nat-rules')
    call.json(200, system.stack.host.natTable?.deletedLines() ?? []);
  else if (call.path === '/xray/docker-enabled') call.json(200, system.disk.isDockerEnabled);
  else if (call.path === '/xray/hidden-image')
    call.json(
      200,
      system.daemon?.engine.core.disk.hidesImage(call.query.get('name') ?? '') ?? false,
    );
  else if (call.path === '/xray/sandboxes') call.json(200, system.stack.sandboxes());
  else if (/^\/xray\/(storage\/|image-(paths|files)$)/.test(call.path)) answerStorage(system, call);
  else if (call.path === '/xray/swarm-folder') call.json(200, system.disk.swarm.fault ?? null);
  else if (call.path === '/xray/disk') call.json(200, diskXray(system));
  else if (call.path === '/xray/events') answerEvents(system, call);
  else if (call.path === '/xray/directory')
    call.json(200, system.terminals.directory(call.query.get('terminal') ?? ''));
  else if (call.path === '/xray/files') answerFile(system, call);
  else if (call.path === '/xray/tree') answerTree(system.kernel, call);
  else call.fail({ status: 404, message: `not simulated: ${call.path}` });
}

/** `/xray/storage/ID`, `/xray/image-files`, and `/xray/image-paths?image=ID&suffix=NAME`, which finds files. */
function answerStorage({ daemon, kernel }: System, call: ApiCall): void {
  const disk = daemon?.engine.core.disk;
  const container = disk?.containers.get(call.path.slice('/xray/storage/'.length));
  const id = call.query.get('image') ?? '';
  const user = [...(disk?.containers.values() ?? [])].find(({ imageId }) => imageId === id);
  const image = disk?.images.images.get(id) ?? user?.snapshot?.image;
  const layers = image?.layers.map(({ tree }) => tree);
  if (container) call.json(200, storageXray(kernel, container));
  else if (image && call.path === '/xray/image-files')
    call.json(200, imageFiles(disk!.images, image, call.query.has('visible')));
  else if (layers) call.json(200, pathsEndingIn(layers.reverse(), call.query.get('suffix') ?? ''));
  else call.fail({ status: 404, message: 'no such container or image' });
}

function diskXray(system: System): DiskXray {
  const answer = askNow(system, jsonRequest('GET', '/containers/json?all=1&size=1'));
  const listed =
    answer?.status === 200 ? (JSON.parse(decodeUtf8(answer.body)) as ContainerSummary[]) : [];
  const containers = listed.map(({ Id, SizeRw = 0, SizeRootFs = 0 }) => ({
    id: Id,
    imageBytes: SizeRootFs - SizeRw,
    writableBytes: SizeRw,
  }));
  return { freeBytes: system.kernel.disk.freeBytes, containers };
}

/** Returns the engine's stored events since the virtual time `since`, in microseconds. */
function answerEvents({ daemon }: System, call: ApiCall): void {
  call.begin(200, { 'Content-Type': 'application/json' });
  call.write(daemon?.engine.core.events.linesSince(Number(call.query.get('since'))) ?? '');
  call.end();
}

/**
 * Reports which parts of a Dockerfile on the node won't work in the simulator. The Dockerfile's directory is
 * used as the build context.
 */
function answerLimits(system: System, call: ApiCall): void {
  const dockerfile = call.query.get('path') ?? '';
  const context = dockerfile.slice(0, dockerfile.lastIndexOf('/')) || '/';
  const planned = { context, dockerfile, args: new Map<string, string>(), target: '' };
  const found = readNow(system, askBuildLimits(planned));
  if (found) call.json(200, found);
  else call.fail({ status: 404, message: `${dockerfile}: cannot read or check this Dockerfile` });
}

/**
 * Returns a directory listing or the bytes of a file. A file larger than FILE_MAX_BYTES can be read only in
 * chunks, with the `offset` query parameter. With `stat`, it returns the file's metadata.
 */
function answerFile({ kernel }: System, call: ApiCall): void {
  const path = call.query.get('path') ?? '/';
  const failed = attempt(() => {
    const { inode } = kernel.find(path);
    const { fs } = inode;
    if (call.query.has('stat')) return call.json(200, fs.stat(inode));
    if (inode.type === 'dir') {
      const entries = fs.entries(inode).map(({ name, type }) => {
        const child = type === 'file' ? fs.lookup(inode, name) : undefined;
        return { name, type, size: child ? fs.stat(child).size : 0 };
      });
      call.json(200, entries);
      return;
    }
    if (inode.type !== 'file') {
      return call.fail({ status: 400, message: `${path} is not a regular file` });
    }
    const offset = call.query.get('offset');
    if (offset === undefined && fs.stat(inode).size > FILE_MAX_BYTES) {
      return call.fail({ status: 413, message: `${path} is larger than 4 MB` });
    }
    const mode = (fs.stat(inode).mode & 0o7777).toString(8);
    call.begin(200, { 'Content-Type': 'application/octet-stream', 'X-File-Mode': mode });
    call.write(fs.read(inode, Number(offset ?? 0), FILE_MAX_BYTES));
    call.end();
  });
  if (failed instanceof SysError) call.fail({ status: 404, message: `${path}: ${failed.errno}` });
}
