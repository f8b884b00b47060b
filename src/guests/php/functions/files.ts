/** Files and folders by their paths. */
import { toRadix } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../../linux/kernel/index.ts';
import { fromBytes, toBytes } from '../texts.ts';
import { arrayOf, record, textOf, truthOf, wholeOf, type Value } from '../values.ts';
import { define, type Php } from './define.ts';

const stat = (path: Value) => sys.attempt(sys.stat(fromBytes(textOf(path))));
function* isKind(path: Value, kind?: string): Sys<boolean> {
  const found = yield* stat(path);
  return !(found instanceof SysError) && (kind === undefined || found.type === kind);
}
/** Says what went wrong, and answers false. */
function* tried(php: Php, name: string, path: Value, work: Sys<unknown>): Sys<boolean> {
  const done = yield* sys.attempt(work);
  if (!(done instanceof SysError)) return true;
  php.complain('Warning', `${name}(${textOf(path)}): ${errnoText(done.errno)}`);
  return false;
}
const baseOf = (path: string) => path.replace(/\/+$/, '').replace(/^.*\//, '');

export const FILES = define({
  'file_exists/1': function* (_p, [x]) { return yield* isKind(x!); }, // prettier-ignore
  'is_file/1': function* (_p, [x]) { return yield* isKind(x!, 'file'); }, // prettier-ignore
  'is_dir/1': function* (_p, [x]) { return yield* isKind(x!, 'dir'); }, // prettier-ignore
  'is_readable/1': function* (_p, [x]) {
    return !(
      (yield* sys.attempt(sys.access(fromBytes(textOf(x!)), { read: true }))) instanceof SysError
    );
  },
  'is_writable/1 is_writeable/1': function* (_p, [x]) {
    return !(
      (yield* sys.attempt(sys.access(fromBytes(textOf(x!)), { write: true }))) instanceof SysError
    );
  },
  'filesize/1': function* (_p, [x]) {
    const found = yield* stat(x!);
    return found instanceof SysError ? false : found.size;
  },
  'filemtime/1 filectime/1': function* (_p, [x]) {
    const found = yield* stat(x!);
    return found instanceof SysError ? false : Math.floor(found.mtimeUs / 1e6);
  },
  'unlink/1': function* (php, [x]) {
    return yield* tried(php, 'unlink', x!, sys.unlink(fromBytes(textOf(x!))));
  },
  'rmdir/1': function* (php, [x]) {
    return yield* tried(php, 'rmdir', x!, sys.rmdir(fromBytes(textOf(x!))));
  },
  'rename/2': function* (php, [x, y]) {
    return yield* tried(
      php,
      'rename',
      x!,
      sys.rename(fromBytes(textOf(x!)), fromBytes(textOf(y!))),
    );
  },
  'chmod/2': function* (php, [x, mode]) {
    return yield* tried(php, 'chmod', x!, sys.chmod(fromBytes(textOf(x!)), wholeOf(mode!)));
  },
  'mkdir/1': function* (php, [x, mode = 0o777, all = false]) {
    const path = fromBytes(textOf(x!));
    if (!truthOf(all)) return yield* tried(php, 'mkdir', 'mkdir', sys.mkdir(path, wholeOf(mode)));
    yield* sys.attempt(sys.makeDirectories(path, wholeOf(mode)));
    return true;
  },
  'touch/1': function* (_p, [x]) {
    const fd = yield* sys.attempt(sys.open(fromBytes(textOf(x!)), { write: true, create: true }));
    if (fd instanceof SysError) return false;
    yield* sys.close(fd);
    return true;
  },
  'copy/2': function* (_p, [x, y]) {
    const data = yield* sys.attempt(sys.readFile(fromBytes(textOf(x!))));
    if (data instanceof SysError) return false;
    yield* sys.writeFile(fromBytes(textOf(y!)), data);
    return true;
  },
  'scandir/1': function* (php, [x]) {
    const found = yield* sys.attempt(sys.readdir(fromBytes(textOf(x!))));
    if (!(found instanceof SysError))
      return arrayOf(['.', '..', ...found.map(({ name }) => toBytes(name)).sort()]);
    php.complain(
      'Warning',
      `scandir(${textOf(x!)}): Failed to open directory: ${errnoText(found.errno)}`,
    );
    return false;
  },
  'glob/1': function* (_p, [x]) {
    const [, folder = '', name = ''] = /^(.*\/)?([^/]*)$/.exec(textOf(x!)) ?? [];
    const found = yield* sys.attempt(sys.readdir(fromBytes(folder || '.')));
    const pattern = new RegExp(
      `^${name
        .replace(/[.+^$()|\\]/g, '\\$&')
        .replace(/\{([^}]*)\}/g, (_all, list: string) => `(?:${list.replaceAll(',', '|')})`)
        .replace(/\*/g, '.*')
        .replace(/\?/g, '.')}$`,
    );
    return arrayOf(
      found instanceof SysError
        ? []
        : found
            .map((each) => toBytes(each.name))
            .filter((each) => pattern.test(each) && !each.startsWith('.'))
            .sort()
            .map((each) => folder + each),
    );
  },
  'realpath/1': function* (php, [x]) {
    return (yield* isKind(x!)) ? ((yield* php.locate(textOf(x!))) ?? false) : false;
  },
  'tempnam/2': (php, [folder, prefix]) =>
    `${textOf(folder!)}/${textOf(prefix!)}${toRadix(php.chance(), 36).slice(0, 6)}`,
  sys_get_temp_dir: () => '/tmp',
  getcwd: function* () { return toBytes(yield* sys.getcwd()); }, // prettier-ignore
  'chdir/1': function* (php, [x]) {
    return yield* tried(php, 'chdir', x!, sys.chdir(fromBytes(textOf(x!))));
  },
  'basename/1': (_p, [x, end = '']) => {
    const name = baseOf(textOf(x!));
    return textOf(end) !== '' && name.endsWith(textOf(end)) && name !== end
      ? name.slice(0, -textOf(end).length)
      : name;
  },
  'dirname/1': (_p, [x, levels = 1]) => {
    let path = textOf(x!);
    for (let i = 0; i < wholeOf(levels); i++)
      path = path.includes('/') ? path.replace(/\/[^/]*\/*$/, '') || '/' : '.';
    return path;
  },
  'pathinfo/1': (_p, [x, part]) => {
    const name = baseOf(textOf(x!));
    const dot = name.lastIndexOf('.');
    const found = record({
      dirname: textOf(x!).includes('/') ? textOf(x!).replace(/\/[^/]*$/, '') || '/' : '.',
      basename: name,
      ...(dot < 0 ? {} : { extension: name.slice(dot + 1) }),
      filename: dot < 0 ? name : name.slice(0, dot),
    });
    return part === undefined
      ? found
      : (found.get(
          { 1: 'dirname', 2: 'basename', 4: 'extension', 8: 'filename' }[wholeOf(part)] ?? '',
        ) ?? '');
  },
});
