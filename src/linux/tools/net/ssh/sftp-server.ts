/**
 * The ssh server's `sftp` subsystem, which performs the file operations that sshfs requests (OpenSSH
 * `sftp-server.c`).
 */
import { SFTP_FILE_MAX, type SftpAnswer, type SftpRequest } from '../../../../api/index.ts';
import {
  concatBytes,
  decodeGoJson,
  decodeUtf8,
  fromBase64,
  recordOf,
  toBase64,
} from '../../../../lib/base/index.ts';
import {
  sys,
  SysError,
  type DirEntry,
  type Errno,
  type FileStat,
  type Sys,
} from '../../../kernel/index.ts';
import type { Tool } from '../../tool.ts';

type Answer = SftpAnswer<FileStat, DirEntry, Errno>;

function* withFile<T>(opening: Sys<number>, work: (fd: number) => Sys<T>): Sys<T> {
  const fd = yield* opening;
  try {
    return yield* work(fd);
  } finally {
    yield* sys.close(fd);
  }
}

function* change(request: SftpRequest & { op: 'setstat' }): Sys<void> {
  const { path, mode, uid, gid, atimeUs, mtimeUs } = request;
  const before = yield* sys.stat(path);
  if ((uid ?? before.uid) !== before.uid || (gid ?? before.gid) !== before.gid)
    yield* sys.chown(path, uid ?? before.uid, gid ?? before.gid);
  if (mode !== undefined) yield* sys.chmod(path, mode);
  if (atimeUs !== undefined || mtimeUs !== undefined)
    yield* sys.utimes(path, atimeUs ?? before.atimeUs, mtimeUs ?? before.mtimeUs);
}

function* open({ path, write, truncate }: SftpRequest & { op: 'open' }): Sys<Answer> {
  const stat = yield* withFile(sys.open(path, { write, truncate }), sys.fstat);
  if (stat.size > SFTP_FILE_MAX) return { errno: 'EFBIG' };
  return { stat, data: truncate ? '' : toBase64(yield* sys.readFile(path)) };
}

function* answer(request: SftpRequest): Sys<Answer> {
  const { path } = request;
  switch (request.op) {
    case 'list':
      return { entries: yield* sys.readdir(path) };
    case 'open':
      return yield* open(request);
    case 'remove':
    case 'rmdir':
      yield* request.op === 'remove' ? sys.unlink(path) : sys.rmdir(path);
      return {};
    case 'rename':
      yield* sys.rename(path, request.other);
      return {};
    case 'create':
      yield* sys.close(yield* sys.open(path, { write: true, create: true }, request.mode));
      break;
    case 'mkdir':
      yield* sys.mkdir(path, request.mode);
      break;
    case 'symlink':
      yield* sys.symlink(request.other, path);
      break;
    case 'write':
      yield* withFile(sys.open(path, { write: true }), function* (fd) {
        yield* sys.lseek(fd, request.offset, 'set');
        yield* sys.write(fd, fromBase64(request.data) ?? '');
      });
      break;
    case 'truncate':
      yield* withFile(sys.open(path, { write: true }), (fd) => sys.ftruncate(fd, request.size));
      break;
    case 'setstat':
      yield* change(request);
      break;
    case 'lstat':
  }
  const stat = yield* sys.lstat(path);
  return stat.type === 'symlink' ? { stat, target: yield* sys.readlink(path) } : { stat };
}

const NUMBERS = ['mode', 'offset', 'size', 'uid', 'gid', 'atimeUs', 'mtimeUs'];
const NEEDED = {
  create: 'mode',
  mkdir: 'mode',
  symlink: 'other',
  rename: 'other',
  write: 'offset data',
  truncate: 'size',
};

/** Validates the request, since any user who can log in can send arbitrary input. */
function requestIn(line: string): SftpRequest | undefined {
  const record = recordOf(decodeGoJson(line));
  const needed =
    Object.entries(NEEDED)
      .find(([op]) => op === record['op'])?.[1]
      .split(' ') ?? [];
  const fits = (key: string) =>
    NUMBERS.includes(key)
      ? Number.isSafeInteger(record[key]) && Number(record[key]) >= 0
      : typeof record[key] === 'string';
  const keys = ['path', ...needed, ...NUMBERS.filter((key) => key in record)];
  return keys.every(fits) ? (record as SftpRequest) : undefined;
}

export function* serveSftp(): Sys<number> {
  for (;;) {
    yield* sys.turn('sftp', 0);
    const parts: Uint8Array[] = [];
    while (parts.at(-1)?.at(-1) !== 10) {
      const part = yield* sys.readTo(0, 10);
      if (part.length === 0) return 0;
      parts.push(part);
    }
    const request = requestIn(decodeUtf8(concatBytes(parts)));
    if (!request) return 1;
    const done = yield* sys.attempt(answer(request));
    const told: Answer = done instanceof SysError ? { errno: done.errno } : done;
    yield* sys.write(1, `${JSON.stringify(told)}\n`);
  }
}

export const sftpServer: Tool = { name: 'sftp-server', run: serveSftp };
