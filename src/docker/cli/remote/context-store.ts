/**
 * Contexts on the client's disk: `~/.docker/contexts/meta/ID/meta.json` and `tls/ID/ENDPOINT/FILE`, where
 * ID is the sha256 of the name (docker/cli: cli/context/store).
 */
import { CONTEXT_MISSING } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';
import { readJson } from '../json.ts';
import { goQuote } from '../../../lib/go-compat/index.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import { decodeUtf8, encodeUtf8, toHex } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { configFolder, type Environment } from '../config-file.ts';
import { CliError } from '../errors.ts';

/** PEM contents by file name: ca.pem, cert.pem, key.pem. */
export type TlsMaterial = Readonly<Record<string, string>>;

export interface EndpointMeta {
  readonly Host?: string;
  readonly SkipTLSVerify: boolean;
}

export interface ContextMeta {
  readonly Name: string;
  readonly Metadata: { readonly Description?: string; readonly StackOrchestrator?: string };
  readonly Endpoints: Readonly<Record<string, EndpointMeta>>;
}

const NAME = '^[a-zA-Z0-9][a-zA-Z0-9_.+-]+$';

/** Throws if a context name is invalid (`store.ValidateContextName`). */
export function checkContextName(name: string): void {
  if (name === '') throw new CliError('context name cannot be empty');
  if (name === 'default') throw new CliError('"default" is a reserved context name');
  if (!new RegExp(NAME).test(name))
    throw new CliError(
      `context name ${goQuote(name)} is invalid, ` +
        `names are validated against regexp ${goQuote(NAME)}`,
    );
}

function* namesIn(path: string): Sys<string[]> {
  const entries = yield* sys.attempt(sys.readdir(path));
  return entries instanceof SysError ? [] : entries.map(({ name }) => name).sort();
}

export class ContextStore {
  private readonly folder: string;

  constructor(env: Environment) {
    this.folder = `${configFolder(env)}/contexts`;
  }

  place(name: string, part: 'meta' | 'tls'): string {
    return `${this.folder}/${part}/${toHex(sha256(encodeUtf8(name)))}`;
  }

  *find(name: string): Sys<ContextMeta | undefined> {
    return yield* this.read(this.place(name, 'meta'));
  }

  *get(name: string): Sys<ContextMeta> {
    const found = yield* this.find(name);
    if (found) return found;
    throw new CliError(inRelease(CONTEXT_MISSING)(goQuote(name), this.place(name, 'meta')));
  }

  private *read(folder: string): Sys<ContextMeta | undefined> {
    const bytes = yield* sys.attempt(sys.readFile(`${folder}/meta.json`));
    if (bytes instanceof SysError) return undefined;
    const text = decodeUtf8(bytes);
    return parseMeta(text);
  }

  *all(): Sys<ContextMeta[]> {
    const found: ContextMeta[] = [];
    for (const id of yield* namesIn(`${this.folder}/meta`)) {
      const meta = yield* this.read(`${this.folder}/meta/${id}`);
      if (meta) found.push(meta);
    }
    return found;
  }

  *put(meta: ContextMeta): Sys<void> {
    const folder = this.place(meta.Name, 'meta');
    yield* sys.makeDirectories(folder, 0o755);
    yield* sys.writeFile(`${folder}/meta.json`, encodeUtf8(JSON.stringify(meta)), 0o644);
  }

  /** Reads one endpoint's PEM files. */
  *tls(name: string, endpoint: string): Sys<TlsMaterial | undefined> {
    const folder = `${this.place(name, 'tls')}/${endpoint}`;
    const material: Record<string, string> = {};
    for (const file of yield* namesIn(folder))
      material[file] = decodeUtf8(yield* sys.readFile(`${folder}/${file}`));
    return Object.keys(material).length === 0 ? undefined : material;
  }

  /** Replaces the endpoint's TLS material. */
  *putTls(name: string, endpoint: string, material: TlsMaterial | undefined): Sys<void> {
    const folder = `${this.place(name, 'tls')}/${endpoint}`;
    yield* sys.removeAll(folder);
    if (!material) return;
    yield* sys.makeDirectories(folder, 0o700);
    for (const [file, text] of Object.entries(material))
      yield* sys.writeFile(`${folder}/${file}`, encodeUtf8(text), 0o600);
  }

  *remove(name: string): Sys<void> {
    yield* sys.removeAll(this.place(name, 'meta'));
    yield* sys.removeAll(this.place(name, 'tls'));
  }
}

/** Parses a meta.json, with Go's error messages. */
export function parseMeta(text: string): ContextMeta {
  const value = readJson<Partial<ContextMeta> | null>(text);
  return {
    Name: value?.Name ?? '',
    Metadata: value?.Metadata ?? {},
    Endpoints: value?.Endpoints ?? {},
  };
}
