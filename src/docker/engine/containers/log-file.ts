/**
 * A container's log file (`LogPath` in `docker inspect`): one JSON object per line, rotated according to
 * `max-size` and `max-file` (moby `daemon/logger/jsonfilelog`, `loggerutils/logfile.go`). Difference from
 * Docker: without `max-size`, the file is truncated after 8 MiB (less if there are many containers), because
 * memory in the browser is limited.
 */
import { isApiError, type Labels } from '../../../api/index.ts';
import type { Wakeable } from '../../../lib/base/index.ts';
import { oncePer, english } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { attempt, type Inode } from '../../../linux/kernel/index.ts';
import { containerFolder, type EngineCore } from '../core.ts';
import type { Container } from './container.ts';
import { missingLines } from './log.ts'; // deferred
import { JsonLines } from './log-json.ts';
import type { LineVisitor, LogEntry } from './log-lines.ts';
import { rotationOf, type Rotation } from './log-rotation.ts';

const FILE_BYTES_MAX = 8 << 20;
/** Total size limit for all log files on a node. With many containers, each gets an equal share. */
const FILES_BYTES_MAX = 16 << 20;
/** Minimum size of a line in the file: its time, its stream and the JSON syntax around them. */
const LINE_BYTES_MIN = 70;

const fileRotation = oncePer((options: Labels) => rotationOf(options));

/**
 * Returns the container labels, environment variables and tag that `--log-opt` adds to log entries, keyed by
 * name.
 */
export function logAttributes(container: Container): Labels {
  const { labels = '', env = '', tag } = container.hostConfig.LogConfig.Config;
  const found: Record<string, string> = {};
  if (labels === '' && env === '' && tag === undefined) return found;
  for (const name of labels.split(',')) {
    const { Labels: labels } = container.config;
    if (labels && Object.hasOwn(labels, name)) found[name] = labels[name]!;
  }
  for (const entry of container.config.Env ?? []) {
    const mark = entry.indexOf('=');
    if (env.split(',').includes(entry.slice(0, mark)))
      found[entry.slice(0, mark)] = entry.slice(mark + 1);
  }
  if (tag !== undefined) found['tag'] = tagOf(container, tag);
  return Object.fromEntries(Object.entries(found).sort(([a], [b]) => compareText(a, b)));
}

/** Expands a log tag template, which supports the documented fields. */
function tagOf({ id, name, imageId, config }: Container, template: string): string {
  const fields: Readonly<Record<string, string>> = {
    ID: id.slice(0, 12),
    FullID: id,
    Name: name,
    ImageID: imageId.replace('sha256:', '').slice(0, 12),
    ImageFullID: imageId,
    ImageName: config.Image,
    DaemonName: 'docker',
  };
  return template.replace(/\{\{\s*\.(\w+)\s*\}\}/g, (all, field: string) => fields[field] ?? all);
}

/** Creates the log file when the container starts, so that it exists even if nothing is logged. */
export function openLogFile({ kernel, disk }: EngineCore, container: Container): void {
  if (container.hostConfig.LogConfig.Type !== 'json-file') return;
  attempt(() => {
    const path = containerFolder(disk.root, container.id);
    kernel.makeDirectories(path);
    const inode = findOrCreate(kernel.find(path).inode, `${container.id}-json.log`);
    container.log.file ??= { inode, size: 0 };
  });
}

function findOrCreate(folder: Inode, name: string): Inode {
  const made = { type: 'file', mode: 0o640, uid: 0, gid: 0 } as const;
  return folder.fs.lookup(folder, name) ?? folder.fs.create(folder, name, made);
}

/** Appends new log lines to the file on the node's disk. They are lost if the disk is full. */
export function writeLogFile(core: EngineCore, container: Container): void {
  const lines = container.log.takeNew();
  const { Type, Config } = container.hostConfig.LogConfig;
  if (lines.count === 0 || Type !== 'json-file') return;
  if (container.log.isFileDeleted) {
    const text = english`Real Docker keeps a deleted log file open, so its disk space stays in use until the container stops. Here, the space is freed at once.`;
    core.runtime.notice('json-file', text);
    return;
  }
  const rotation = fileRotation(Config);
  if (isApiError(rotation)) return;
  const failed = attempt(() => {
    const { inode: folder } = core.kernel.find(containerFolder(core.disk.root, container.id));
    const room = fileQuota(core);
    const writer = new LogFileWriter(folder, container, rotation, room);
    // Skip the oldest lines if the log file has no room to keep them anyway.
    const most = rotation.maxBytes === undefined ? Math.ceil(room / LINE_BYTES_MIN) : Infinity;
    writer.isCut = lines.count > most;
    lines.visit(writer, most);
    writer.flush();
  });
  if (!failed || failed.errno !== 'ENOSPC') return;
  const path = `${containerFolder(core.disk.root, container.id)}/${container.id}-json.log`;
  const error = `error writing log entry: write ${path}: no space left on device`;
  core.runtime.log('error', 'Error writing log message', { driver: Type, error });
}

/** The maximum time that a container's lines are buffered before being written as a batch. */
const GATHERED_US = 1000;
/** The same for a steady trickle of lines, such as an access log under traffic. `docker logs` isn't delayed. */
const TRICKLE_US = 500_000;
/** A trickle is this many batches in a row, each with at most `TRICKLE_BYTES`. */
const TRICKLE_BATCHES = 50;
const TRICKLE_BYTES = 16_384;

/** Batches writes to log files, since writing a hundred lines takes as long as writing one. */
export class LogFiles implements Wakeable {
  private readonly core: EngineCore;
  private readonly waiting = new Set<Container>();

  constructor(core: EngineCore) {
    this.core = core;
  }

  /** Schedules a write of the container's log file, because the container has new log lines. */
  note(container: Container): void {
    if (this.waiting.has(container)) return;
    this.waiting.add(container);
    const { runtime } = this.core;
    const { trickle } = container.log;
    const pauseUs = runtime.now - trickle.writtenAt;
    if (pauseUs > TRICKLE_US) trickle.batches = 0;
    else if (pauseUs > GATHERED_US) trickle.batches++;
    runtime.setTimer(
      trickle.batches > TRICKLE_BATCHES ? TRICKLE_US : GATHERED_US,
      this,
      'write',
      container,
    );
  }

  wake(_tag: string, data: unknown): void {
    const container = data as Container;
    this.waiting.delete(container);
    const { trickle, newBytes } = container.log;
    trickle.writtenAt = this.core.runtime.now;
    if (newBytes > TRICKLE_BYTES) trickle.batches = 0;
    writeLogFile(this.core, container);
  }
}

function fileQuota({ disk: { containers } }: EngineCore): number {
  return Math.min(FILE_BYTES_MAX, Math.floor(FILES_BYTES_MAX / Math.max(1, containers.size)));
}

/** Buffers lines for the file, and rotates it when it is full. */
class LogFileWriter implements LineVisitor {
  private readonly folder: Inode;
  private readonly container: Container;
  private readonly rotation: Rotation;
  private readonly room: number;
  private readonly json: JsonLines;
  private readonly name: string;
  private size: number;
  /**
   * True if the pending lines don't all fit in the log file, so the oldest of them were skipped. The file is
   * then truncated before the next write, so that it has no gap in the middle.
   */
  isCut = false;

  constructor(folder: Inode, container: Container, rotation: Rotation, room: number) {
    this.folder = folder;
    this.container = container;
    this.rotation = rotation;
    this.room = room;
    this.json = new JsonLines(logAttributes(container));
    this.name = `${container.id}-json.log`;
    const known = folder.fs.lookup(folder, this.name);
    this.size = known ? folder.fs.stat(known).size : 0;
  }

  line(stream: LogEntry['stream'], at: number, data: Uint8Array, from: number, to: number): void {
    const { json, rotation } = this;
    const size = this.size + json.size;
    if (size > 0 && rotation.maxBytes !== undefined && size >= rotation.maxBytes) {
      this.flush();
      rotate(this.folder, this.container, this.name, rotation.maxFiles);
      this.size = 0;
    } else if (this.isCut || size >= this.room) {
      this.reset(at);
    }
    json.line(stream, at, data, from, to);
  }

  /** Truncates the file and writes a notice that lines are missing. */
  private reset(at: number): void {
    this.isCut = false;
    const { folder, json } = this;
    const known = folder.fs.lookup(folder, this.name);
    if (known) folder.fs.truncate(known, 0);
    this.size = 0;
    this.container.log.countLines(json.count);
    json.clear();
    const { stream, line } = missingLines(at);
    json.line(stream, at, line, 0, line.length);
  }

  flush(): void {
    const { folder, json, name } = this;
    if (json.size === 0) return;
    const { fs } = folder;
    const file = findOrCreate(folder, name);
    this.container.log.countLines(json.count);
    const bytes = json.take();
    fs.write(file, this.size, bytes);
    this.size += bytes.length;
    this.container.log.file = { inode: file, size: this.size };
  }
}

/** Renames NAME to NAME.1 and so on. The oldest file's contents are dropped. */
function rotate(folder: Inode, container: Container, name: string, maxFiles: number): void {
  const { fs } = folder;
  for (let i = maxFiles - 1; i >= 1; i--) {
    const from = i === 1 ? name : `${name}.${i - 1}`;
    if (fs.lookup(folder, from)) fs.rename(folder, from, folder, `${name}.${i}`);
  }
  if (maxFiles === 1) fs.unlink(folder, name);
  container.log.rotate(maxFiles);
}

/** Deletes a removed container's files from the node's disk. */
export function removeContainerFolder({ kernel, disk }: EngineCore, id: string): void {
  attempt(() => {
    const { inode: parent } = kernel.find(`${disk.root}/containers`);
    const folder = parent.fs.lookup(parent, id);
    if (!folder) return;
    for (const { name } of folder.fs.entries(folder)) folder.fs.unlink(folder, name);
    parent.fs.rmdir(parent, id);
  });
}
