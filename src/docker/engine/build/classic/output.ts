/**
 * A build's output to its client, as JSON lines. The HTTP headers aren't sent until the first line is, so
 * that an early failure can be an ordinary error response (moby `api/server/router/build/build_routes.go`,
 * `pkg/streamformatter`).
 */
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { NOTES_HEADER, withNotes, type ApiCall } from '../../../../api/index.ts';
import { DOCKERFILE_FRONTEND } from '../../../../api/versions/index.ts';
import { withSuggestion } from '../dockerfile/suggest.ts';
import type { BuildFailure } from '../dockerfile/failure.ts';

export class BuildOutput {
  private readonly call: ApiCall;
  private readonly quiet: boolean;
  private begun = false;
  /** Output that is held back because the build is quiet (`q=1` in the request). */
  private held: unknown[] = [];
  private notes: readonly string[] = [];

  constructor(call: ApiCall, quiet: boolean) {
    this.call = call;
    this.quiet = quiet;
  }

  stdout(text: string): void {
    this.line({ stream: text });
  }

  /** Sends text in red, even if the client has no terminal. */
  stderr(text: string): void {
    this.line({ stream: `\u001b[91m${text}\u001b[0m` });
  }

  runOutput(stream: 'stdout' | 'stderr', data: Uint8Array): void {
    if (this.quiet) this.notes = withNotes(this.notes, decodeUtf8(data));
    if (stream === 'stdout') this.stdout(decodeUtf8(data));
    else this.stderr(decodeUtf8(data));
  }

  line(value: unknown): void {
    if (this.quiet) this.held.push(value);
    else this.send(value);
  }

  /** Ends the response to a successful build. For a quiet build, sends the image ID first. */
  finish(imageId: string): void {
    if (this.quiet) this.send({ stream: `${imageId}\n` });
    if (!this.begun) this.begin();
    this.call.end();
  }

  fail(failure: BuildFailure): void {
    // Discard the collected "not simulated" notes, because the buffered output that is sent next already
    // contains them.
    this.notes = [];
    for (const value of this.held.splice(0)) this.send(value);
    const { code, status } = failure;
    const said = this.call.sentence(failure.message);
    const advises = this.call.inRelease(DOCKERFILE_FRONTEND).advises;
    const message = advises ? withSuggestion(said, []) : said;
    if (!this.begun) return this.call.fail({ status, message });
    const detail = code === undefined ? { message } : { code, message };
    this.send({ errorDetail: detail, error: message });
    this.call.end();
  }

  private begin(): void {
    this.begun = true;
    const notes = encodeURIComponent(this.notes.map((note) => `${note}\n`).join(''));
    this.call.begin(200, {
      'Content-Type': 'application/json',
      ...(notes && { [NOTES_HEADER]: notes }),
    });
  }

  private send(value: unknown): void {
    if (!this.begun) this.begin();
    this.call.write(`${JSON.stringify(value)}\r\n`);
  }
}
