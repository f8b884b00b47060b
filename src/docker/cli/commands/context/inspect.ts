/** `docker context inspect` (docker/cli: cli/command/context/inspect.go). */
import type { Command } from '../../command.ts';
import { anyArgs } from '../../command.ts';
import { inspectAll } from '../../inspect.ts';
import type { Invocation } from '../../invocation.ts';
import { ContextStore, type ContextMeta, type TlsMaterial } from '../../remote/context-store.ts';
import { TypedStruct, type Shapes } from '../../typed.ts';
import { contextNamed } from './create.ts';

/**
 * The Go fields that a `--format` template can access. As in the real client, `.Metadata` is an embedded struct,
 * so the JSON output's `Metadata` is `.Metadata.Metadata` in a template.
 */
const SHAPES: Shapes = {
  Context: { Name: 's', Metadata: 'any', Endpoints: 'any', TLSMaterial: 'm', Storage: 'any' },
};

class ContextObject extends TypedStruct {
  private readonly meta: ContextMeta;

  constructor(
    meta: ContextMeta,
    files: Readonly<Record<string, readonly string[]>>,
    storage: Readonly<Record<string, string>>,
  ) {
    super(SHAPES, 'context.contextWithTLSData', 'Context', {
      ...meta,
      TLSMaterial: files,
      Storage: storage,
    });
    this.meta = meta;
  }

  override get(name: string): unknown {
    if (name !== 'Metadata') return super.get(name);
    const shapes: Shapes = { Metadata: { Name: 's', Metadata: 'any', Endpoints: 'any' } };
    return new TypedStruct(shapes, 'store.Metadata', 'Metadata', { ...this.meta });
  }

  override toJson(): unknown {
    return { ...(super.toJson() as object), Metadata: this.meta.Metadata };
  }
}

function filesOf(tls: TlsMaterial | undefined): Record<string, readonly string[]> {
  return tls ? { docker: Object.keys(tls).sort() } : {};
}

function* find(c: Invocation, name: string) {
  const { meta, tls } = yield* contextNamed(c, name);
  const store = new ContextStore(c.env);
  const place = (part: 'meta' | 'tls') =>
    name === 'default' ? '<IN MEMORY>' : store.place(name, part);
  const storage = { MetadataPath: place('meta'), TLSPath: place('tls') };
  return { raw: meta, typed: new ContextObject(meta, filesOf(tls), storage), keepsRaw: false };
}

export const contextInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] [CONTEXT] [CONTEXT...]',
  summary: 'Display detailed information on one or more contexts',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
  ],
  args: anyArgs,
  *run(c) {
    const names = c.args.length === 0 ? [c.client.context] : c.args;
    yield* inspectAll(names, c.flags.text('format'), (name) => find(c, name));
  },
};
