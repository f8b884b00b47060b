/**
 * `POST /images/create?fromSrc=`: imports an archive from the request body or from a URL that the daemon
 * downloads (moby `daemon/images/image_import.go`).
 */
import {
  isApiError,
  type ApiCall,
  type ApiError,
  type ImageReference,
} from '../../../api/index.ts';
import { refusePlatform, systemOf } from '../build/dockerfile/platform.ts';
import { giveName, nameOf } from '../containers/commit.ts';
import { changedConfig } from '../containers/config-changes.ts';
import { queryList } from '../containers/query-list.ts';
import { emptyConfig, type ContainerConfig, ArchiveError } from '../../content/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import type { EngineCore } from '../core.ts';
import { noSpaceError } from './disk-space.ts';
import { Download, type DownloadEnd } from '../registry/download.ts';
import type { HttpAnswer } from '../registry/http-exchange.ts';
import { importImage } from './import.ts';
import { progressBar } from './pulling.ts';
import { withOciManifest } from '../containerd/content.ts';

interface ImportRequest {
  readonly source: string;
  readonly message: string;
  readonly reference: ImageReference | undefined;
  readonly config: ContainerConfig;
}

export function importFromRequest(core: EngineCore, call: ApiCall): void {
  const source = call.query.get('fromSrc') ?? '';
  const platform = call.query.get('platform') ?? '';
  const refused = platform === '' ? undefined : refusePlatform(platform);
  if (refused !== undefined) return call.fail({ status: 400, message: refused });
  const reference = nameOf(call.query.get('repo') ?? '', call.query.get('tag') ?? '', call);
  if (isApiError(reference)) return call.fail(reference);
  if (systemOf(platform) !== 'linux')
    return call.fail({ status: 400, message: 'operating system is not supported' });
  const config = changedConfig(emptyConfig(), queryList(call, 'changes'), call);
  if (isApiError(config)) return call.fail(config);
  const request: ImportRequest = {
    source,
    message: call.query.get('message') ?? '',
    reference,
    config,
  };
  if (source !== '-') return new WebImport(core, call, request).begin();
  const id = importArchive(core, call.body, request);
  if (isApiError(id)) return call.fail(id);
  call.begin(200, { 'Content-Type': 'application/json' });
  call.write(`${JSON.stringify({ status: id })}\r\n`);
  call.end();
}

/** Returns the new image's ID. */
function importArchive(
  core: EngineCore,
  archive: Uint8Array,
  request: ImportRequest,
): string | ApiError {
  const { source, message, reference, config } = request;
  const created = formatTime(core.unixUs);
  const { engineVersion } = core;
  try {
    const imported = importImage(archive, { source, message, created, engineVersion, config });
    const noSpace = noSpaceError(core, [imported]);
    if (noSpace) return { status: 500, message: noSpace };
    const { images } = core.disk;
    const image = images.add(images.keepsContent ? withOciManifest(imported, 0) : imported);
    if (reference) giveName(core, image, reference);
    core.events.publish('image', 'import', image.id, { name: image.id });
    return image.id;
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    return { status: 500, message: error.message };
  }
}

/** An import whose archive is still downloading. */
class WebImport implements DownloadEnd {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly request: ImportRequest;

  constructor(core: EngineCore, call: ApiCall, request: ImportRequest) {
    this.core = core;
    this.call = call;
    this.request = request;
  }

  begin(): void {
    const { core, call, request } = this;
    const url = request.source.includes('://') ? request.source : `http://${request.source}`;
    if (/^https?:\/\/[^/]/.test(url)) return new Download(core, url, this).begin();
    const [scheme = ''] = url.split(':');
    const reason = /^https?$/.test(scheme)
      ? 'http: no Host in request URL'
      : `unsupported protocol scheme "${scheme}"`;
    const shown = reason.startsWith('http:') ? `${scheme}:` : url;
    call.fail({ status: 500, message: `Get "${shown}": ${reason}` });
  }

  downloaded(answer: HttpAnswer | ApiError): void {
    const { core, call, request } = this;
    if ('message' in answer) return call.fail(answer);
    call.begin(200, { 'Content-Type': 'application/json' });
    const say = (line: unknown) => call.write(`${JSON.stringify(line)}\r\n`);
    const total = answer.body.length;
    say({ status: `Downloading from ${request.source}` });
    const progressDetail = { current: total, total };
    say({ status: 'Importing', progressDetail, progress: progressBar(total, total) });
    const id = importArchive(core, answer.body, request);
    if (isApiError(id)) say({ errorDetail: { message: id.message }, error: id.message });
    else say({ status: id });
    call.end();
  }
}
