/** `--output` and its shorthands (docker/buildx `util/buildflags/export.go`, `build/opt.go: CreateExports`). */
import { splitCsv } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import type { SessionOffer } from '../buildkit/index.ts';
import { CliError } from '../errors.ts';
import { errnoText } from '../files.ts';

export interface Output {
  readonly type: string;
  /** The output's destination path; '' if it has none. */
  readonly dest: string;
  readonly attributes: ReadonlyMap<string, string>;
}

export function parseOutput(text: string): Output {
  const fields = splitCsv(text);
  if (typeof fields === 'string') throw new CliError(fields);
  if (fields.length === 1 && fields[0] === text && !text.startsWith('type='))
    return { type: text === '-' ? 'tar' : 'local', dest: text, attributes: new Map() };
  let type = '';
  let dest = '';
  const attributes = new Map<string, string>();
  for (const field of fields) {
    const mark = field.indexOf('=');
    if (mark < 0) throw new CliError(`invalid value ${field}`);
    const key = field.slice(0, mark).toLowerCase().trim();
    const value = field.slice(mark + 1);
    if (key === 'type') type = value;
    else if (key === 'dest') dest = value;
    else attributes.set(key, value);
  }
  if (type === '') throw new CliError('type is required for output');
  if (type !== 'registry') return { type, dest, attributes };
  return { type: 'image', dest, attributes: attributes.set('push', 'true') };
}

/** Applies `--load` and `--push`, which modify an existing output or else add one. */
export function withShorthands(outputs: readonly Output[], load: boolean, push: boolean): Output[] {
  const list = [...outputs];
  const at = list.findIndex(({ type }) => type === 'image');
  const pushing = new Map([['push', 'true']]);
  if (push && at >= 0)
    list[at] = { ...list[at]!, attributes: new Map([...list[at]!.attributes, ...pushing]) };
  else if (push) list.push({ type: 'image', dest: '', attributes: pushing });
  if (load && !list.some(({ type, dest }) => type === 'docker' && dest === ''))
    list.push({ type: 'docker', dest: '', attributes: new Map() });
  return list;
}

/** Opens the destination for output files before the build starts. */
export function* openOutput(
  outputs: readonly Output[],
): Sys<{ readonly target: SessionOffer['target'] }> {
  let target: SessionOffer['target'];
  for (const { type, dest } of outputs) {
    if (type === 'local') target = yield* openFolder(dest);
    else if (type === 'tar') target = yield* openFile(dest || '-');
  }
  return { target };
}

function* openFolder(dest: string): Sys<SessionOffer['target']> {
  if (dest === '') throw new CliError('dest is required for local exporter');
  if (dest === '-') throw new CliError('dest cannot be stdout for local exporter');
  const stat = yield* sys.attempt(sys.stat(dest));
  if (!(stat instanceof SysError) && stat.type !== 'dir')
    throw new CliError(`destination directory ${dest} is a file`);
  return { folder: dest };
}

function* openFile(dest: string): Sys<SessionOffer['target']> {
  if (dest === '-') {
    if (!(yield* sys.isatty(1))) return { fd: 1 };
    const why = 'refusing to write to console';
    throw new CliError(`dest file is required for tar exporter. ${why}`);
  }
  const stat = yield* sys.attempt(sys.stat(dest));
  if (!(stat instanceof SysError) && stat.type === 'dir')
    throw new CliError(`destination file ${dest} is a directory`);
  const fd = yield* sys.attempt(sys.open(dest, { write: true, create: true, truncate: true }));
  if (fd instanceof SysError) throw new CliError(`failed to open open ${dest}: ${errnoText(fd)}`);
  return { fd };
}
