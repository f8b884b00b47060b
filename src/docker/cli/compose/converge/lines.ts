/** Line splitting for container output (docker/compose: pkg/utils/writer.go). */
import { NO_BYTES, concatBytes, decodeUtf8 } from '../../../../lib/base/index.ts';

const LINE_FEED = 10;

export class LineSplitter {
  private rest: Uint8Array = NO_BYTES;

  feed(data: Uint8Array): string[] {
    const all = this.rest.length === 0 ? data : concatBytes([this.rest, data]);
    const lines: string[] = [];
    let from = 0;
    for (let end = all.indexOf(LINE_FEED); end >= 0; end = all.indexOf(LINE_FEED, from)) {
      lines.push(decodeUtf8(all.subarray(from, end)));
      from = end + 1;
    }
    this.rest = all.slice(from);
    return lines;
  }

  /** Returns the unterminated last line, if there is one, and clears the buffer. */
  end(): string[] {
    const last = this.rest.length === 0 ? [] : [decodeUtf8(this.rest)];
    this.rest = NO_BYTES;
    return last;
  }
}
