/**
 * One `Solve` call (a build request) to BuildKit's control service, from request to response. Internally, the
 * call is run as a `POST /build` request. The progress updates in that request's response are forwarded to the
 * client's `Status` call.
 */
import {
  ApiCall,
  GRPC_OK,
  GRPC_UNIMPLEMENTED,
  GRPC_UNKNOWN,
  isApiError,
  writeErrorDetails,
  type ApiHead,
  type ApiSink,
  type GrpcStatus,
  type SourceLocation,
} from '../../../../api/index.ts';
import { NO_BYTES, decodeUtf8, fromBase64 } from '../../../../lib/base/index.ts';
import { readBuildOptions, type BuildOptions } from '../dockerfile/options.ts';
import type { Sessions } from '../buildkit/client-sessions.ts';
import type { Answer } from '../buildkit/requests.ts';
import type { BuildHistory, BuildRecord } from './history.ts';
import { buildQuery, frontendOptions, refuseSolve } from './attributes.ts';
import { writeGatewayResult, writeSolved, type SolveMessage } from './messages.ts';
import { Upload, isUpload, type UploadTaker } from './upload.ts';

const OK: GrpcStatus = { code: GRPC_OK, message: '' };

export interface Builder {
  readonly history: BuildHistory;
  readonly unixUs: number;
  readonly sessions: Sessions;
  /** Runs a build as `POST /build` does. */
  build(call: ApiCall, options: BuildOptions): void;
  /** Returns details of a build's outcome that the `POST /build` response does not include. */
  outcomeOf(ref: string): BuildOutcome | undefined;
}

export interface BuildOutcome {
  /** The Dockerfile location of the build's error. */
  readonly failedAt: SourceLocation | undefined;
  /** The result of a BuildKit subrequest, which queries the Dockerfile instead of building it. */
  readonly answered: Answer | undefined;
  /** The digest that buildx prints instead of the image's ID. */
  readonly configDigest: string | undefined;
}

/** A client call whose response is pending. */
export interface OpenAnswer {
  message(data: Uint8Array): void;
  end(status: GrpcStatus): void;
}

/**
 * The client's request to BuildKit's gateway service. It may arrive before the `Solve` call that it belongs
 * to.
 */
type GatewayPart = Pick<SolveMessage, 'frontend' | 'attributes' | 'hasDefinition'>;

export class Solve implements ApiSink, UploadTaker {
  private readonly builder: Builder;
  private readonly ref: string;
  private request: SolveMessage | undefined;
  private part: GatewayPart | undefined;
  /** True once the client has finished its gateway calls by sending `Return`. */
  private isReturned = false;
  /** The client call that is waiting for the result of a subrequest (a query about the Dockerfile). */
  private asked: OpenAnswer | undefined;
  private answer: OpenAnswer | undefined;
  private readonly watchers: OpenAnswer[] = [];
  /** Status updates buffered before any client requested the status. */
  private readonly said: Uint8Array[] = [];
  private call: ApiCall | undefined;
  private failure = '';
  private imageId = '';
  private over = false;

  private record: BuildRecord | undefined;

  constructor(builder: Builder, ref: string) {
    this.builder = builder;
    this.ref = ref;
  }

  /**
   * Handles BuildKit's `Control.Solve` call. If the request names no frontend, the client drives the build
   * through the gateway API instead.
   */
  ask(request: SolveMessage, answer: OpenAnswer): void {
    this.answer = answer;
    this.request = request;
    if (request.frontend !== '' || request.hasDefinition) this.begin(request);
    else this.goOn();
  }

  /** Streams the build's progress in response to BuildKit's `Control.Status` call. */
  watch(watcher: OpenAnswer): void {
    const past = this.request ? undefined : this.ref && this.builder.history.find(this.ref);
    if (past && past.completedAt !== undefined) {
      for (const part of past.told) watcher.message(part);
      return watcher.end(OK);
    }
    for (const part of this.said) watcher.message(part);
    if (this.over) watcher.end(OK);
    else this.watchers.push(watcher);
  }

  /**
   * Handles the `Solve` call on BuildKit's gateway API, in which the client names the frontend. As in
   * BuildKit, it returns without building yet, except for a subrequest (a query about the Dockerfile), which
   * is evaluated immediately.
   */
  name(part: GatewayPart, build: string, answer: OpenAnswer): void {
    this.part = part;
    const refused = refuseSolve({ ref: '', session: '', exporters: [], ...part });
    if (refused !== undefined) return answer.end({ code: GRPC_UNKNOWN, message: refused });
    if (part.attributes.has('requestid')) this.asked = answer;
    else {
      answer.message(writeGatewayResult(build));
      answer.end(OK);
    }
    this.goOn();
  }

  returned(error: string | undefined): void {
    this.isReturned = true;
    this.failure = error ?? '';
    this.goOn();
  }

  private goOn(): void {
    const { request, part, failure } = this;
    if (request && part && this.asked && !this.call) return this.begin({ ...request, ...part });
    if (!request || !this.isReturned) return;
    if (failure !== '') this.finish({ code: GRPC_UNKNOWN, message: failure });
    else if (part) this.begin({ ...request, ...part });
    else this.finish(OK);
  }

  private begin(request: SolveMessage): void {
    const refused = refuseSolve(request);
    if (refused !== undefined) return this.finish({ code: GRPC_UNIMPLEMENTED, message: refused });
    const context = request.attributes.get('context');
    if (!isUpload(context)) return this.build(request, NO_BYTES);
    new Upload(this.builder.sessions, request.session, context, this).begin();
  }

  uploaded(archive: Uint8Array): void {
    const { request, part } = this;
    if (!request || this.over) return;
    const attributes = new Map((part ?? request).attributes).set('context', '');
    this.build({ ...request, ...part, attributes }, archive);
  }

  uploadFailed(message: string): void {
    this.finish({ code: GRPC_UNKNOWN, message });
  }

  private build(request: SolveMessage, body: Uint8Array): void {
    const path = `/build?${buildQuery(request)}`;
    const call = new ApiCall({ method: 'POST', path, headers: {}, body }, this);
    this.call = call;
    if (!request.attributes.has('requestid')) this.record = this.remember(request);
    const options = readBuildOptions(call);
    if (isApiError(options)) call.fail(options);
    else this.builder.build(call, { ...options, frontend: frontendOptions(request) });
  }

  private remember({ ref, attributes, exporters }: SolveMessage): BuildRecord {
    const record: BuildRecord = {
      ref,
      attributes,
      exporters: exporters.map(({ type }) => type),
      error: '',
      createdAt: this.builder.unixUs,
      completedAt: undefined,
      told: this.said,
    };
    this.builder.history.add(record);
    return record;
  }

  cancel(): void {
    if (this.over) return;
    this.call?.hangUp();
    this.finish({ code: 1, message: 'context canceled' });
  }

  // --- the `/build` response

  head(_head: ApiHead): void {}

  data(bytes: Uint8Array): void {
    for (const line of decodeUtf8(bytes).split('\n')) if (line.trim() !== '') this.take(line);
  }

  private take(text: string): void {
    const line = JSON.parse(text) as {
      readonly id?: string;
      readonly aux?: unknown;
      readonly error?: string;
      readonly message?: string;
    };
    if (line.id === 'moby.buildkit.trace') {
      const part = fromBase64(String(line.aux));
      if (!part) return;
      this.said.push(part);
      for (const watcher of this.watchers) watcher.message(part);
    } else if (line.id === 'moby.image.id') this.imageId = (line.aux as { ID: string }).ID;
    else this.failure = line.error ?? line.message ?? this.failure;
  }

  end(): void {
    const { failure, asked } = this;
    const outcome = this.builder.outcomeOf(this.request?.ref ?? '');
    const place = outcome?.failedAt;
    const details = place && writeErrorDetails(GRPC_UNKNOWN, failure, place);
    const status =
      failure === ''
        ? OK
        : { code: GRPC_UNKNOWN, message: failure, ...(details ? { details } : {}) };
    this.asked = undefined;
    if (asked) {
      if (status === OK) asked.message(writeGatewayResult('', outcome?.answered));
      asked.end(status);
    }
    this.finish(status);
  }

  private finish(status: GrpcStatus): void {
    if (this.over) return;
    this.over = true;
    if (this.record) {
      this.record.completedAt = this.builder.unixUs;
      this.record.error = status.message;
    }
    if (status.code === GRPC_OK) this.answer?.message(writeSolved(this.result()));
    this.answer?.end(status);
    for (const watcher of this.watchers.splice(0)) watcher.end(OK);
  }

  private result(): Map<string, string> {
    const { imageId, request } = this;
    if (imageId === '') return new Map();
    return new Map([
      [
        'containerimage.config.digest',
        this.builder.outcomeOf(request?.ref ?? '')?.configDigest ?? imageId,
      ],
      ['containerimage.digest', imageId],
      ['image.name', request?.exporters[0]?.attributes.get('name') ?? ''],
    ]);
  }
}
