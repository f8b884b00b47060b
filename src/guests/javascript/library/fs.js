/** The module `fs`: what is called back, or promised, is done in a later turn of the event loop. */
'use strict';
const { Readable, Writable } = require('stream');
const { URL, fileURLToPath } = require('url');
const KINDS = { file: 1, dir: 2, symlink: 3, fifo: 4, socket: 5, char: 6, block: 7 };
const at = (path) => {
  if (path instanceof URL) return fileURLToPath(path);
  if (path instanceof Uint8Array) return path.toString();
  if (typeof path !== 'string')
    throw $.invalid('path', 'of type string or an instance of Buffer or URL', path);
  return path;
};
const encodingOf = (options) =>
  typeof options === 'string' ? options : options ? options.encoding : undefined;
class Stats {
  constructor(fields) {
    Object.assign(this, fields);
    for (const name of ['atime', 'mtime', 'ctime', 'birthtime'])
      this[name] = new Date(this[name + 'Ms']);
  }
  _is(type) {
    return (this.mode & 0o170000) === type;
  }
  isFile() {
    return this._is(0o100000);
  }
  isDirectory() {
    return this._is(0o040000);
  }
  isSymbolicLink() {
    return this._is(0o120000);
  }
  isFIFO() {
    return this._is(0o010000);
  }
  isSocket() {
    return this._is(0o140000);
  }
  isCharacterDevice() {
    return this._is(0o020000);
  }
  isBlockDevice() {
    return this._is(0o060000);
  }
}
Object.defineProperty(Stats.prototype, '_is', { enumerable: false });
const kind = Symbol('type');
class Dirent {
  constructor(name, path, type) {
    this.name = name;
    this.path = path;
    this[kind] = KINDS[type];
  }
  isFile() {
    return this[kind] === 1;
  }
  isDirectory() {
    return this[kind] === 2;
  }
  isSymbolicLink() {
    return this[kind] === 3;
  }
}
const toText = (bytes, options) => {
  const encoding = encodingOf(options);
  return encoding && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;
};
const fs = {
  openSync(path, flags, mode) {
    return $.open(at(path), flags, mode);
  },
  closeSync(fd) {
    $.close(fd);
  },
  readFileSync: undefined,
  _readFileSync: function readFileSync(path, options) {
    if (typeof path === 'number') return toText($.readAll(path), options);
    const fd = fs.openSync(path, (options && options.flag) || 'r');
    try {
      return toText($.readAll(fd), options);
    } finally {
      $.close(fd);
    }
  },
  writeFileSync(path, data, options) {
    // Before Node 14 anything was made text.
    if (typeof data === 'number' && parseInt(process.versions.node, 10) < 14) data = String(data);
    if (typeof data !== 'string' && !ArrayBuffer.isView(data))
      throw $.invalid(
        'data',
        'of type string or an instance of Buffer, TypedArray, or DataView',
        data,
      );
    const bytes = typeof data === 'string' ? Buffer.from(data, encodingOf(options)) : data;
    const isOpen = typeof path === 'number';
    const fd = isOpen ? path : fs.openSync(path, options?.flag || 'w', options?.mode);
    try {
      $.write(fd, bytes);
      if (options?.flush) $.fsync(fd);
    } finally {
      if (!isOpen) $.close(fd);
    }
  },
  appendFileSync(path, data, options) {
    fs.writeFileSync(path, data, {
      encoding: encodingOf(options),
      flag: 'a',
      flush: options?.flush,
    });
  },
  readSync(fd, buffer, offset = 0, length = buffer.length - offset, position = null) {
    if (position !== null) $.seek(fd, position);
    const bytes = $.read(fd, length);
    buffer.set(bytes, offset);
    return bytes.length;
  },
  writeSync(fd, data, offset, length) {
    if (typeof data === 'string') return $.write(fd, data);
    return $.write(
      fd,
      data.subarray(offset || 0, length === undefined ? undefined : (offset || 0) + length),
    );
  },
  statSync(path, options) {
    return quiet(options, () => new Stats($.stat(at(path))));
  },
  lstatSync(path, options) {
    return quiet(options, () => new Stats($.lstat(at(path))));
  },
  fstatSync(fd) {
    return new Stats($.fstat(fd));
  },
  existsSync(path) {
    return typeof path === 'string' || path instanceof URL ? $.kind(at(path)) !== undefined : false;
  },
  accessSync(path, mode) {
    $.access(at(path), mode);
  },
  readdirSync(path, options) {
    const folder = at(path),
      list = $.readdir(folder),
      made = [];
    for (let i = 0; i < list.length; i += 2) {
      made.push(
        options && options.withFileTypes ? new Dirent(list[i], folder, list[i + 1]) : list[i],
      );
      if (options && options.recursive && list[i + 1] === 'dir')
        for (const each of fs.readdirSync(folder + '/' + list[i], { recursive: true }))
          made.push(list[i] + '/' + each);
    }
    return made;
  },
  mkdirSync(path, options) {
    const full = at(path),
      mode = typeof options === 'object' && options ? options.mode : options;
    if (!options || !options.recursive) {
      $.mkdir(full, mode);
      return;
    }
    let first;
    const parts = full.split('/');
    for (let i = 1; i <= parts.length; i++) {
      const each = parts.slice(0, i).join('/');
      if (each === '' || $.kind(each) === 'dir') continue;
      $.mkdir(each, mode);
      first = first || each;
    }
    return first;
  },
  rmdirSync(path, options) {
    if (options && options.recursive) fs.rmSync(path, options);
    else $.rmdir(at(path));
  },
  unlinkSync(path) {
    $.unlink(at(path));
  },
  rmSync(path, options = {}) {
    const full = at(path);
    let stat;
    try {
      stat = fs.lstatSync(full);
    } catch (error) {
      if (options.force) return;
      throw error;
    }
    if (!stat.isDirectory()) {
      $.unlink(full);
      return;
    }
    if (!options.recursive)
      throw $.coded(
        Error,
        'ERR_FS_EISDIR',
        'Path is a directory: rm returned EISDIR (is a directory) ' + full,
        { errno: 21, syscall: 'rm', path: full },
      );
    for (const each of fs.readdirSync(full)) fs.rmSync(full + '/' + each, options);
    $.rmdir(full);
  },
  renameSync(from, to) {
    $.rename(at(from), at(to));
  },
  copyFileSync(from, to) {
    $.copyFile(at(from), at(to));
  },
  cpSync(from, to, options = {}) {
    if (!fs.statSync(from).isDirectory()) {
      $.copyFile(at(from), at(to));
      return;
    }
    fs.mkdirSync(to, { recursive: true });
    for (const each of fs.readdirSync(from))
      fs.cpSync(at(from) + '/' + each, at(to) + '/' + each, options);
  },
  symlinkSync(target, path) {
    $.symlink(target, at(path));
  },
  linkSync(from, to) {
    $.link(at(from), at(to));
  },
  readlinkSync(path) {
    return $.readlink(at(path));
  },
  realpathSync(path) {
    const full = require('path').resolve(at(path));
    let made = '';
    for (const part of full.split('/').slice(1)) {
      const each = made + '/' + part;
      if (fs.lstatSync(each).isSymbolicLink())
        made = fs.realpathSync(require('path').resolve(made || '/', $.readlink(each)));
      else made = each;
      if (made === '/') made = '';
    }
    return made || '/';
  },
  chmodSync(path, mode) {
    $.chmod(at(path), typeof mode === 'string' ? parseInt(mode, 8) : mode);
  },
  chownSync(path, uid, gid) {
    $.chown(at(path), uid, gid);
  },
  utimesSync(path, atime, mtime) {
    $.utimes(
      at(path),
      +atime * (atime instanceof Date ? 1 : 1000),
      +mtime * (mtime instanceof Date ? 1 : 1000),
    );
  },
  truncateSync(path, size = 0) {
    const fd = fs.openSync(path, 'r+');
    $.truncate(fd, size);
    $.close(fd);
  },
  ftruncateSync(fd, size) {
    $.truncate(fd, size);
  },
  fsyncSync(fd) {
    $.fsync(fd);
  },
  fdatasyncSync(fd) {
    $.fsync(fd);
  },
  mkdtempSync(prefix) {
    const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
    const path =
      prefix +
      Array.from({ length: 6 }, () => letters[Math.floor(Math.random() * letters.length)]).join('');
    $.mkdir(path, 0o700);
    return path;
  },
};
const readBytes = fs._readFileSync;
delete fs._readFileSync;
fs.readFileSync = (path, options) =>
  /^utf-?8$/i.test(encodingOf(options)) && typeof path === 'string'
    ? $.readText(path)
    : readBytes.call(fs, path, options);
Object.defineProperty(fs.readFileSync, 'name', { value: '' });
const quiet = (options, make) => {
  try {
    return make();
  } catch (error) {
    if (options && options.throwIfNoEntry === false && error.code === 'ENOENT') return undefined;
    throw error;
  }
};
const withoutTrace = (error) => {
  if (error instanceof Error) error.stack = error.name + ': ' + error.message;
  return error;
};
// The way by which Node calls back from `readFile`, which traces show.
class ReadFileContext {
  constructor(callback) {
    this.callback = callback;
  }
}
class FSReqCallback {
  constructor(oncomplete, callback) {
    this.oncomplete = oncomplete;
    this.context = new ReadFileContext(callback);
  }
}
function readFileAfterOpen(error) {
  this.context.callback(error);
}
function readFileAfterClose(data) {
  const { callback } = this.context;
  callback(null, data);
}
const promises = {};
for (const name of Object.keys(fs)) {
  if (!name.endsWith('Sync')) continue;
  const plain = name.slice(0, -4),
    run = fs[name];
  promises[plain] = (...args) =>
    new Promise((resolve, reject) =>
      $.later(() => {
        try {
          resolve(run(...args));
        } catch (error) {
          reject(withoutTrace(error));
        }
      }),
    );
  if (plain === 'exists') {
    fs.exists = (path, done) => $.later(() => done(fs.existsSync(path)));
    continue;
  }
  fs[plain] = (...args) => {
    const done = args.pop();
    if (typeof done !== 'function') throw $.invalid('cb', 'of type function', done);
    $.later(() => {
      let made;
      try {
        made = run(...args);
      } catch (error) {
        if (plain === 'readFile')
          new FSReqCallback(readFileAfterOpen, done).oncomplete(withoutTrace(error));
        else done(withoutTrace(error));
        return;
      }
      if (plain === 'readFile') new FSReqCallback(readFileAfterClose, done).oncomplete(made);
      else if (made === undefined) done(null);
      else if (plain === 'read') done(null, made, args[1]);
      else done(null, made);
    });
  };
}
// Each method of a FileHandle is the function of that name, or with an "f" before it, on its descriptor.
class FileHandle {
  constructor(fd) {
    this.fd = fd;
  }
  async read(buffer, ...rest) {
    return { bytesRead: await promises.read(this.fd, buffer, ...rest), buffer };
  }
  async write(buffer, ...rest) {
    return { bytesWritten: await promises.write(this.fd, buffer, ...rest), buffer };
  }
  async close() {
    const { fd } = this;
    this.fd = -1;
    if (fd >= 0) await promises.close(fd);
  }
}
for (const name of 'readFile writeFile appendFile stat truncate sync datasync'.split(' '))
  FileHandle.prototype[name] = function (...args) {
    return (promises['f' + name] ?? promises[name])(this.fd, ...args);
  };
const openDescriptor = promises.open;
promises.open = async (...args) => new FileHandle(await openDescriptor(...args));
class ReadStream extends Readable {
  constructor(path, options = {}) {
    if (typeof options === 'string') options = { encoding: options };
    super(options);
    this.path = path;
    this.fd = options.fd === undefined ? null : options.fd;
    this.bytesRead = 0;
    Object.defineProperty(this, '_left', {
      value: options.end === undefined ? Infinity : options.end + 1 - (options.start || 0),
      writable: true,
    });
    if (this.fd === null)
      this._open(() => {
        this.fd = fs.openSync(path, options.flags || 'r');
        if (options.start) $.seek(this.fd, options.start);
      });
  }
  _open(make) {
    $.later(() => {
      try {
        make();
      } catch (error) {
        this.destroy(withoutTrace(error));
        return;
      }
      this.emit('open', this.fd);
      this.emit('ready');
      if (this._wanted) this._read(this._wanted);
    });
  }
  _read(size) {
    if (this.fd === null) {
      this._wanted = size;
      return;
    }
    $.later(() => {
      if (this.destroyed) return;
      try {
        const bytes = $.read(this.fd, Math.min(size, this._left));
        this._left -= bytes.length;
        this.bytesRead += bytes.length;
        this.push(bytes.length === 0 ? null : bytes);
      } catch (error) {
        this.destroy(withoutTrace(error));
      }
    });
  }
  _destroy(error, done) {
    if (this.fd > 2) {
      $.close(this.fd);
      this.fd = null;
    }
    done();
  }
  close(done) {
    if (done) this.once('close', done);
    this.destroy();
  }
}
class WriteStream extends Writable {
  constructor(path, options = {}) {
    if (typeof options === 'string') options = { encoding: options };
    super(options);
    this.path = path;
    this.fd = null;
    this.bytesWritten = 0;
    Object.defineProperty(this, '_flushes', { value: options.flush });
    ReadStream.prototype._open.call(this, () => {
      this.fd = fs.openSync(path, options.flags || 'w', options.mode);
    });
  }
  _write(chunk, encoding, done) {
    if (this.fd === null) {
      this.once('open', () => this._write(chunk, encoding, done));
      return;
    }
    $.later(() => {
      try {
        this.bytesWritten += $.write(this.fd, chunk);
      } catch (error) {
        done(withoutTrace(error));
        return;
      }
      done();
    });
  }
  _final(done) {
    if (this.fd === null && !this.destroyed) this.once('open', () => done());
    else done();
  }
  _destroy(error, done) {
    if (this.fd !== null) {
      if (this._flushes) $.fsync(this.fd);
      $.close(this.fd);
      this.fd = null;
    }
    done();
  }
  close(done) {
    if (done) this.once('close', done);
    this.end();
  }
}
const constants = {
  F_OK: 0,
  R_OK: 4,
  W_OK: 2,
  X_OK: 1,
  COPYFILE_EXCL: 1,
  O_RDONLY: 0,
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_DSYNC: 4096,
  O_SYNC: 1052672,
};
const watch = () => $.notSimulated('fs.watch');
promises.constants = constants;
module.exports = Object.assign(fs, {
  promises,
  constants,
  ...constants,
  Stats,
  Dirent,
  ReadStream,
  WriteStream,
  watch,
  watchFile: watch,
  unwatchFile() {},
  createReadStream: (path, options) => new ReadStream(path, options),
  createWriteStream: (path, options) => new WriteStream(path, options),
});
