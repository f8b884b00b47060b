/**
 * A thread that reads one `docker save` archive from an engine, and posts listings or a file (image-listings.ts).
 */
import { createHash } from 'node:crypto';
import { parentPort, workerData } from 'node:worker_threads';
import { gunzipSync, gzipSync } from 'node:zlib';
import { isGzip } from '../../lib/base/index.ts';
import {
  barePath,
  MAX_TEXT_BYTES,
  readImageArchive,
  readTar,
  type ImageConfig,
  type TarFile,
} from '../../model/host/image-archive.ts';
import { ANSWER_MAX_BYTES, get, getJson } from './exchange.ts';

export interface ImageJob {
  readonly socket: string;
  readonly image: string;
  /** The keys of the layers that need no listing. */
  readonly known?: readonly string[];
  readonly file?: { readonly layer: string; readonly path: string };
}

/** An image's config, or a layer's listing. */
export interface Listed {
  /** `config` or `layer`, and the digest. The same bytes can be read as either. */
  readonly key: string;
  readonly body: Uint8Array;
  /** Whether it was read from data that has this digest. */
  readonly isVerified: boolean;
}

const SAVE_MS = 60_000;
const MAX_LISTING_BYTES = 4 << 20;
const TOO_LARGE = `real mode lists images of up to ${ANSWER_MAX_BYTES >> 20} MB`;

const hashOf = (data: Uint8Array) => createHash('sha256').update(data).digest('hex');
const unpacked = (layer: Uint8Array) =>
  isGzip(layer) ? gunzipSync(layer, { maxOutputLength: 2 * ANSWER_MAX_BYTES }) : layer;

async function save({ socket, image }: ImageJob) {
  const { Size = 0 } = (await getJson<{ Size?: number }>(socket, `/images/${image}/json`)) ?? {};
  if (Size > ANSWER_MAX_BYTES) throw new Error(TOO_LARGE);
  const { status, body } = await get(socket, `/images/${image}/get`, SAVE_MS);
  if (status === 200) return readImageArchive(body);
  throw new Error(Buffer.from(body).toString().slice(0, 500) || "the engine didn't send the image");
}

function listed(digest: string, source: Uint8Array, value: ImageConfig | TarFile[]): Listed {
  const body = new Uint8Array(gzipSync(JSON.stringify(value)));
  if (body.length > MAX_LISTING_BYTES) throw new Error('the image has too many files to list');
  const key = `${Array.isArray(value) ? 'layer' : 'config'} ${digest}`;
  return { key, body, isVerified: digest === `sha256:${hashOf(source)}` };
}

async function list(job: ImageJob): Promise<Listed[]> {
  const { config, configFile, layers } = await save(job);
  const { history, rootfs } = config;
  const listings = rootfs.diff_ids.flatMap((digest, i) => {
    if (job.known?.includes(`layer ${digest}`) || rootfs.diff_ids.indexOf(digest) < i) return [];
    const tar = unpacked(layers[i]!);
    const files = readTar(tar).map(({ data, ...file }) =>
      file.type === 'file' ? { ...file, digest: hashOf(data).slice(0, 12) } : file,
    );
    return listed(digest, tar, files);
  });
  return [...listings, listed(job.image, configFile, { history, rootfs })];
}

async function read(job: ImageJob, { layer, path }: NonNullable<ImageJob['file']>) {
  const { config, layers } = await save(job);
  const files = readTar(unpacked(layers[config.rootfs.diff_ids.indexOf(layer)] ?? Uint8Array.of()));
  const named = (name: string) => files.findLast((each) => barePath(each.name) === barePath(name));
  const entry = named(path);
  const file = entry?.type === 'link' ? named(entry.target) : entry;
  if (!file) throw new Error(`no such file: ${path}`);
  // Posting a view would copy the whole archive.
  return new Uint8Array(file.data.subarray(0, MAX_TEXT_BYTES));
}

const { job } = workerData as { job: ImageJob };
parentPort!.postMessage(await (job.file ? read(job, job.file) : list(job)));
