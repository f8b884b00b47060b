/**
 * `docker context export` and `import` (docker/cli: cli/command/context/export.go, import.go,
 * cli/context/store/store.go). Like the real client, export omits the archive's trailer (the last file's
 * padding and the two empty blocks), which makes tar complain.
 */
import { readArchive, withoutEnd } from '../../archive.ts';
import { compareText, goQuote, writeTar, type TarEntry } from '../../../../lib/go-compat/index.ts';
import { NO_BYTES, decodeUtf8, encodeUtf8 } from '../../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { between, exactly } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { errnoText, readUserBytes } from '../../files.ts';
import { err, line, out } from '../../invocation.ts';
import {
  checkContextName,
  ContextStore,
  parseMeta,
  type ContextMeta,
  type TlsMaterial,
} from '../../remote/context-store.ts';
import { checkNewName, contextNamed } from './create.ts';

function entry(name: string, mode: number, data: Uint8Array | undefined): TarEntry {
  const type = data ? 'file' : 'dir';
  return { name, type, mode, uid: 0, gid: 0, mtimeSeconds: 0, data: data ?? NO_BYTES };
}

function packed(meta: ContextMeta, tls: TlsMaterial | undefined): Uint8Array {
  const files = Object.entries(tls ?? {}).sort(([a], [b]) => compareText(a, b));
  const entries = [
    entry('meta.json', 0o644, encodeUtf8(JSON.stringify(meta))),
    entry('tls', 0o700, undefined),
    ...(files.length > 0 ? [entry('tls/docker', 0o700, undefined)] : []),
    ...files.map(([name, text]) => entry(`tls/docker/${name}`, 0o600, encodeUtf8(text))),
  ];
  return withoutEnd(writeTar(entries), entries.at(-1)!.data ?? NO_BYTES);
}

export const contextExport: Command = {
  kind: 'command',
  name: 'export',
  usage: '[OPTIONS] CONTEXT [FILE|-]',
  summary: 'Export a context to a tar or kubeconfig file',
  flags: [{ name: 'kubeconfig', type: 'bool', help: 'Export as a kubeconfig file' }],
  args: between(1, 2),
  *run(c) {
    const { name, flags } = c;
    if (name !== 'default') checkContextName(name);
    const { meta, tls } = yield* contextNamed(c, name);
    if (flags.bool('kubeconfig'))
      throw new CliError(`context ${goQuote(name)} has no kubernetes endpoint`);
    const file = c.args[1] ?? `${name}.dockercontext`;
    const archive = packed(meta, tls);
    if (file === '-') {
      if (yield* sys.isatty(1))
        throw new CliError('cowardly refusing to export to a terminal, please specify a file path');
      yield* out(archive);
      return;
    }
    yield* writeNew(file, archive);
    yield* err(`Written file ${goQuote(file)}\n`);
  },
};

function* writeNew(file: string, data: Uint8Array): Sys<void> {
  const failed = yield* sys.attempt(function* () {
    const fd = yield* sys.open(file, { write: true, create: true, exclusive: true }, 0o600);
    yield* sys.write(fd, data);
    yield* sys.close(fd);
  });
  if (failed instanceof SysError) {
    const why = failed.errno === 'EEXIST' ? 'file exists' : errnoText(failed);
    throw new CliError(`open ${file}: ${why}`);
  }
}

export const contextImport: Command = {
  kind: 'command',
  name: 'import',
  usage: 'CONTEXT FILE|-',
  summary: 'Import a context from a tar or zip file',
  flags: [],
  args: exactly(2),
  *run(c) {
    const [name = '', file = ''] = c.args;
    yield* checkNewName(c, name);
    const bytes =
      file === '-' ? yield* sys.readAll(0, { isHeld: true }) : yield* readUserBytes(file);
    if (decodeUtf8(bytes.subarray(0, 2)) === 'PK')
      throw new CliError('not simulated: contexts in zip files', 125);
    const { meta, tls } = unpacked(bytes);
    const store = new ContextStore(c.env);
    yield* store.put({ ...meta, Name: name });
    for (const [endpoint, material] of tls) yield* store.putTls(name, endpoint, material);
    yield* line(name);
    yield* err(`Successfully imported context ${goQuote(name)}\n`);
  },
};

function unpacked(bytes: Uint8Array): {
  readonly meta: ContextMeta;
  readonly tls: ReadonlyMap<string, TlsMaterial>;
} {
  let meta: ContextMeta | undefined;
  const tls = new Map<string, Record<string, string>>();
  for (const { name, type, data } of readArchive(bytes)) {
    if (type === 'dir') continue;
    if (name === 'meta.json') meta = parseMeta(decodeUtf8(data));
    const [, endpoint, file] = /^tls\/([^/]+)\/([^/]+)$/.exec(name) ?? [];
    if (endpoint !== undefined && file !== undefined)
      tls.set(endpoint, { ...tls.get(endpoint), [file]: decodeUtf8(data) });
  }
  if (!meta) throw new CliError('invalid context: no metadata found');
  return { meta, tls };
}
