/**
 * The manifest that distribution 2.8 makes for clients that do not say that they know its second version,
 * curl above all (`manifest/schema1/config_builder.go`), signed as libtrust signs JSON.
 */
import {
  RandomStream,
  concatBytes,
  decodeGoJson,
  encodeUtf8,
  recordOf,
  toBase64,
} from '../../lib/base/index.ts';
import { compareText } from '../../lib/go-compat/index.ts';
import { bytesOf, elements, newKey, numberOf, publicInfo, sign } from '../../lib/pki/index.ts';
import { sha256Hex } from '../../docker/content/index.ts';

/** Of the layer that an instruction without files has: a gzipped tar of nothing. */
const EMPTY = 'sha256:a3ed95caeb02ffe68cdd9fd84406680ae93d633cb16422d00e8a7c22955b46d4';
export const SCHEMA1 = 'application/vnd.docker.distribution.manifest.v1+prettyjws';

interface HistoryEntry {
  readonly created?: string;
  readonly created_by?: string;
  readonly author?: string;
  readonly comment?: string;
  readonly empty_layer?: boolean;
}

export interface OldManifest {
  /** What the digest is of. */
  readonly payload: string;
  readonly signed: string;
}

/** `configText` is the image's configuration as pushed, `layers` the digests of its blobs. */
export function oldManifest(
  subject: { readonly name: string; readonly tag: string; readonly host: string },
  configText: string,
  layers: readonly string[],
  now: string,
): OldManifest | undefined {
  const config = recordOf(decodeGoJson(configText));
  const steps = (config['history'] ?? []) as readonly HistoryEntry[];
  if (steps.length === 0) return undefined;
  const blobs = [...layers];
  const sums = steps.map((step) => (step.empty_layer ? EMPTY : (blobs.shift() ?? EMPTY)));
  const history: string[] = [];
  let parent = '';
  steps.forEach((step, i) => {
    const hex = sums[i]!.slice(7);
    const isLast = i === steps.length - 1;
    const id = sha256Hex(`${hex} ${parent}${isLast ? ` ${configText}` : ''}`);
    const entry = isLast ? topEntry(config, id, parent, step) : lowerEntry(id, parent, step);
    history.unshift(goJson(entry));
    parent = id;
  });
  const manifest = {
    schemaVersion: 1,
    name: subject.name,
    tag: subject.tag,
    architecture: config['architecture'],
    fsLayers: [...sums].reverse().map((blobSum) => ({ blobSum })),
    history: history.map((v1Compatibility) => ({ v1Compatibility })),
  };
  const payload = JSON.stringify(manifest, undefined, 3);
  return { payload, signed: withSignature(payload, subject.host, now) };
}

function lowerEntry(id: string, parent: string, step: HistoryEntry): Record<string, unknown> {
  return {
    id,
    ...(parent === '' ? {} : { parent }),
    ...(step.comment ? { comment: step.comment } : {}),
    created: step.created,
    container_config: { Cmd: [step.created_by ?? ''] },
    ...(step.author ? { author: step.author } : {}),
    ...(step.empty_layer ? { throwaway: true } : {}),
  };
}

/** The configuration itself, with its keys in order. */
function topEntry(
  config: Record<string, unknown>,
  id: string,
  parent: string,
  step: HistoryEntry,
): Record<string, unknown> {
  const { rootfs: _rootfs, history: _history, ...rest } = config;
  const more = {
    ...(parent === '' ? {} : { parent }),
    ...(step.empty_layer ? { throwaway: true } : {}),
  };
  const entries = Object.entries({ ...rest, id, ...more });
  return Object.fromEntries(entries.sort(([a], [b]) => compareText(a, b)));
}

/** Go's encoder writes these three as escapes. */
function goJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[<>&]/g,
    (ch) => `\\u00${ch.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
}

const base64Url = (data: Uint8Array) =>
  toBase64(data).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');

/** Each registry has a key of its own; here it follows from the container's name. */
function withSignature(payload: string, host: string, now: string): string {
  const key = newKey(new RandomStream(0, host), 'ec');
  if (key.kind !== 'ec') return payload;
  const tail = '\n}';
  const body = payload.slice(0, -tail.length);
  const header = {
    formatLength: encodeUtf8(body).length,
    formatTail: base64Url(encodeUtf8(tail)),
    time: now,
  };
  const protectedPart = base64Url(encodeUtf8(JSON.stringify(header)));
  const message = encodeUtf8(`${protectedPart}.${base64Url(encodeUtf8(payload))}`);
  const [sequence] = elements(sign(key, message));
  const pair = elements(sequence!.content).map((part) => bytesOf(numberOf(part.content), 32));
  const jwk = {
    crv: 'P-256',
    kid: keyId(publicInfo(key)),
    kty: 'EC',
    x: base64Url(key.point.slice(1, 33)),
    y: base64Url(key.point.slice(33)),
  };
  const signature = base64Url(concatBytes(pair));
  const signatures = [{ header: { jwk, alg: 'ES256' }, signature, protected: protectedPart }];
  const text = JSON.stringify({ signatures }, undefined, 3);
  return `${body},${text.slice(1)}`;
}

/** Twelve groups of four letters of the key's digest. */
function keyId(info: Uint8Array): string {
  const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
  const bits = [...sha256Hex(info)].map((ch) => parseInt(ch, 16).toString(2).padStart(4, '0'));
  const letters = bits.join('').slice(0, 240).match(/.{5}/g)!;
  const text = letters.map((five) => digits[parseInt(five, 2)]!).join('');
  return text.match(/.{4}/g)!.join(':');
}
