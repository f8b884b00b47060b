/** Collector that buffers one Engine API exchange into a complete response. */
import { concatBytes, decodeUtf8 } from '../../lib/base/index.ts';
import type { ApiHead } from '../../api/index.ts';
import type { ApiHandlers, ApiResponse } from '../protocol/cluster-host.ts';

/** A response whose body can be read as text. */
export class CollectedResponse implements ApiResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;

  constructor(status: number, headers: Readonly<Record<string, string>>, body: Uint8Array) {
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  text(): string {
    return decodeUtf8(this.body);
  }
}

export class ApiCollector implements ApiHandlers {
  private readonly done: ((response: CollectedResponse) => void) | undefined;
  ended = false;
  private headOfAnswer: ApiHead | undefined;
  private readonly parts: Uint8Array[] = [];

  /** `done` is called once, with the whole response. */
  constructor(done?: (response: CollectedResponse) => void) {
    this.done = done;
  }

  head(head: ApiHead): void {
    this.headOfAnswer = head;
  }

  data(bytes: Uint8Array): void {
    this.parts.push(bytes);
  }

  end(): void {
    this.ended = true;
    this.done?.(this.response());
  }

  /** The response received so far; the status is 0 if no headers have arrived. */
  response(): CollectedResponse {
    const { status, headers } = this.headOfAnswer ?? { status: 0, headers: {} };
    return new CollectedResponse(status, headers, concatBytes(this.parts));
  }
}
