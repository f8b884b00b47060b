/** The parameters that `POST /build?version=2` adds to the classic builder's request. */
import type { StepResources } from './llb.ts';
import type { ApiCall, ApiError } from '../../../../api/index.ts';
import type { Shape } from '../../../../lib/go-compat/index.ts';
import { queryJson, type BuildOptions } from '../dockerfile/options.ts';

export interface BuildKitOptions {
  readonly session: string;
  readonly buildId: string;
  /** The build's `--output` destination; defaults to the daemon's image store. */
  readonly output: BuildKitExport;
}

export interface BuildKitExport {
  readonly type: string;
  readonly attributes: Readonly<Record<string, string>>;
}

/** The name used for a build context that is uploaded in the request body. */
export const UPLOAD_REQUEST = 'upload-request';
export const CLIENT_SESSION = 'client-session';

const EXPORTERS = ['moby', 'local', 'tar', 'cacheonly'];

export function readBuildKitOptions(
  call: ApiCall,
  options: BuildOptions,
): BuildKitOptions | ApiError {
  const text = (name: string) => call.query.get(name) ?? '';
  const outputs = readOutputs(call);
  if ('status' in outputs) return outputs;
  if (outputs.list.length > 1) return { status: 500, message: 'multiple outputs not supported' };
  const network = options.networkMode;
  if (!['', 'default', 'host', 'none'].includes(network)) {
    const quoted = JSON.stringify(network);
    return { status: 500, message: `network mode ${quoted} not supported by buildkit` };
  }
  const output = outputs.list[0] ?? { type: 'moby', attributes: {} };
  if (!EXPORTERS.includes(output.type)) {
    const quoted = JSON.stringify(output.type);
    return { status: 500, message: `exporter ${quoted} could not be found` };
  }
  return { session: text('session'), buildId: text('buildid'), output };
}

const OUTPUTS: Shape = {
  list: { struct: 'types.ImageBuildOutput', fields: { Type: 'string', Attrs: { map: 'string' } } },
};

function readOutputs(call: ApiCall): { readonly list: BuildKitExport[] } | ApiError {
  const read = queryJson(call, 'outputs', OUTPUTS);
  if ('flaw' in read) return { status: 400, message: read.flaw };
  const outputs = (read.value ?? []) as { Type?: string; Attrs?: Record<string, string> }[];
  return { list: outputs.map(({ Type = '', Attrs = {} }) => ({ type: Type, attributes: Attrs })) };
}

/**
 * Reads the resource limits for RUN steps. Only buildx can set them, because the `/build` endpoint of Docker 20.10
 * doesn't pass them on to BuildKit.
 */
export function stepResources({
  frontend,
  shmSize,
  limits,
}: BuildOptions): StepResources | undefined {
  if (!frontend || !(shmSize > 0 || limits.Ulimits?.length)) return undefined;
  return { Ulimits: limits.Ulimits ?? null, ...(shmSize > 0 && { ShmSize: shmSize }) };
}
