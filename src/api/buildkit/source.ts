/**
 * Source locations in a build file (moby/buildkit `solver/pb/ops.proto`, `solver/errdefs`). Warnings and
 * errors point to them, and clients print them.
 */
import { decodeUtf8, encodeUtf8, fromBase64, toBase64 } from '../../lib/base/index.ts';
import { ProtoWriter, readProto, textOf } from '../grpc/index.ts';

export interface SourceLocation {
  readonly filename: string;
  /** The full text of the build file. */
  readonly text: string;
  /** First and last line, 1-based. */
  readonly lines: readonly [first: number, last: number];
}

type Source = Pick<SourceLocation, 'filename' | 'text'>;

export function writeSource({ filename, text }: Source): Uint8Array {
  return new ProtoWriter().text(1, filename).text(2, text).text(4, 'Dockerfile').finish();
}

export function readSource(bytes: Uint8Array): Source {
  let filename = '';
  let text = '';
  for (const field of readProto(bytes) ?? []) {
    if (field.field === 1) filename = textOf(field);
    else if (field.field === 2) text = textOf(field);
  }
  return { filename, text };
}

export function writeRange([first, last]: SourceLocation['lines']): Uint8Array {
  const position = (line: number) => new ProtoWriter().number(1, line).finish();
  return new ProtoWriter().message(1, position(first)).message(2, position(last)).finish();
}

export function readRange(bytes: Uint8Array): SourceLocation['lines'] {
  const line = (number: number) => {
    const position = (readProto(bytes) ?? []).find(({ field }) => field === number);
    return (
      (position && (readProto(position.bytes) ?? []).find(({ field }) => field === 1)?.number) ?? 0
    );
  };
  return [line(1), line(2)];
}

const SOURCE_DETAIL = 'github.com/moby/buildkit/errdefs.Source+json';

/** Encodes a `google.rpc.Status` with the source location as a detail, as carried in response trailers. */
export function writeErrorDetails(
  code: number,
  message: string,
  place: SourceLocation,
): Uint8Array {
  const [first, last] = place.lines;
  const json = {
    info: {
      filename: place.filename,
      data: toBase64(encodeUtf8(place.text)),
      language: 'Dockerfile',
    },
    ranges: [{ start: { line: first }, end: { line: last } }],
  };
  const detail = new ProtoWriter().text(1, SOURCE_DETAIL).text(2, JSON.stringify(json)).finish();
  return new ProtoWriter().number(1, code).text(2, message).message(3, detail).finish();
}

/** Extracts the source locations from an error's details. */
export function readErrorDetails(bytes: Uint8Array): SourceLocation[] {
  return (readProto(bytes) ?? []).flatMap(({ field, bytes: detail }) => {
    if (field !== 3) return [];
    const parts = readProto(detail) ?? [];
    if (!parts.some((part) => part.field === 1 && textOf(part) === SOURCE_DETAIL)) return [];
    const value = parts.find((part) => part.field === 2);
    return value ? (readDetail(textOf(value)) ?? []) : [];
  });
}

interface Detail {
  readonly info?: { readonly filename?: string; readonly data?: string };
  readonly ranges?: readonly { readonly start?: Position; readonly end?: Position }[];
}

function readDetail(text: string): SourceLocation | undefined {
  const detail = parseDetail(text);
  if (!detail) return undefined;
  const { info, ranges } = detail;
  const [range] = ranges ?? [];
  const data = fromBase64(info?.data ?? '');
  if (!range || !data) return undefined;
  const first = range.start?.line ?? 0;
  const lines = [first, Math.max(first, range.end?.line ?? 0)] as const;
  return { filename: info?.filename ?? '', text: decodeUtf8(data), lines };
}

function parseDetail(text: string): Detail | undefined {
  try {
    return JSON.parse(text) as Detail;
  } catch {
    return undefined;
  }
}

interface Position {
  readonly line?: number;
}

/**
 * Formats the lines around a source location, with the location's own lines marked (`errdefs.Source.Print`).
 */
export function showLocation({ filename, text, lines: [first, last] }: SourceLocation): string {
  const all = text.split('\n');
  if (first > all.length || first < 1) return '';
  let start = first;
  let end = Math.min(last, all.length);
  const wanted = end === start ? 4 : 2;
  for (let shown = 0; shown < wanted; shown++) {
    if (start > 1) {
      start--;
      shown++;
    }
    if (end !== all.length) {
      end++;
      shown++;
    }
  }
  const rule = `${'-'.repeat(20)}\n`;
  let out = `${filename}:${first}\n${rule}`;
  for (let at = start; at <= end; at++) {
    const mark = at >= first && at <= last ? '>>>' : '   ';
    out += ` ${String(at).padStart(3)} | ${mark} ${all[at - 1]}\n`;
  }
  return out + rule;
}
