/**
 * Registry reader for an image's manifest, config and blobs (moby distribution/pull_v2.go). Content that
 * doesn't match the requested digest is rejected.
 */
import { decodeUtf8, recordOf } from '../../../lib/base/index.ts';
import { familiarString, type ApiError, type ImageReference } from '../../../api/index.ts';
import { decodeWholeJson, isJsonFailure } from '../../../lib/go-compat/index.ts';
import {
  digestOf,
  LIST_TYPE,
  MANIFEST_TYPE,
  readConfig,
  ArchiveError,
  type ReadConfig,
  type ImageIndex,
} from '../../content/index.ts';
import { RegistrySession, errorText, type BasicAuth, type RegistryHost } from './session.ts';
import type { HttpAnswer } from './http-exchange.ts';
import { ATTESTS, HOST_PLATFORM, childrenOf, isFor } from '../containerd/content.ts';
import { noPlatform } from '../images/remote-words.ts';

export interface Descriptor {
  readonly digest: string;
  readonly size: number;
}

export interface ReadManifest {
  readonly digest: string;
  readonly size: number;
  readonly mediaType: string;
  readonly text: string;
  readonly layers: readonly Descriptor[];
  readonly config: Descriptor;
  readonly configText: string;
  readonly image: ReadConfig;
  /** The index that led to the manifest, and the manifest's attestations if they were asked for. */
  readonly index?: Omit<ImageIndex, 'images'>;
}

export interface ManifestReader {
  manifestRead(result: ReadManifest | ApiError): void;
  /** Receives a downloaded blob, or the daemon's error if the download failed. */
  blobRead(digest: string, result: Uint8Array | ApiError): void;
}

const ACCEPT = [
  MANIFEST_TYPE,
  LIST_TYPE,
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.oci.image.index.v1+json',
].join(', ');

/** Media types of manifest lists, which reference one manifest per platform. */
const LIST = /manifest\.list|image\.index/;

export class RegistryReader extends RegistrySession {
  private readonly reference: ImageReference;
  private readonly reader: ManifestReader;
  /** The platform that the containerd image store asks for. It also keeps that platform's attestations. */
  private readonly platform: string | undefined;
  private manifest: Omit<ReadManifest, 'configText' | 'image'> | undefined;
  /** The manifest list that led to the manifest. Its digest is the image's digest. */
  private list: Pick<ReadManifest, 'digest' | 'size' | 'mediaType'> | undefined;
  private index: { readonly text: string; readonly blobs: string[] } | undefined;
  /** The paths of the attestation manifests and blobs that are still to be fetched. */
  private readonly attestations: string[] = [];

  constructor(
    host: RegistryHost,
    reference: ImageReference,
    auth: BasicAuth,
    reader: ManifestReader,
    platform?: string,
  ) {
    super(host, reference.domain, auth);
    this.reference = reference;
    this.reader = reader;
    this.platform = platform;
  }

  protected reached(): void {
    const { digest, tag = 'latest' } = this.reference;
    this.askManifest(digest ?? tag);
  }

  protected override unauthorized(hasCredentials: boolean): string {
    const words = super.unauthorized(hasCredentials);
    const { path, digest, tag = 'latest' } = this.reference;
    const url = this.url(`/v2/${path}/manifests/${digest ?? tag}`);
    return hasCredentials ? words : `${digest === undefined ? 'Head' : 'Get'} "${url}": ${words}`;
  }

  private askManifest(reference: string): void {
    const path = `/v2/${this.reference.path}/manifests/${reference}`;
    this.ask(`manifest ${reference}`, { method: 'GET', path, headers: { Accept: ACCEPT } });
  }

  fetchBlob(digest: string): void {
    const path = `/v2/${this.reference.path}/blobs/${digest}`;
    this.ask(`blob ${digest}`, { method: 'GET', path });
  }

  protected answered(tag: string, answer: HttpAnswer): void {
    const [kind, name = ''] = tag.split(' ');
    if (kind === 'manifest') this.takeManifest(name, answer);
    else if (kind === 'attestation') this.takeAttestation(name, answer);
    else if (kind === 'config') this.takeConfig(answer);
    else if (answer.status !== 200)
      this.reader.blobRead(name, { status: 500, message: errorText(answer) });
    else this.reader.blobRead(name, answer.body);
  }

  protected failed(error: ApiError): void {
    this.reader.manifestRead(error);
  }

  private takeManifest(name: string, answer: HttpAnswer): void {
    if (answer.status !== 200) return this.refuse(answer);
    const digest = digestOf(answer.body);
    if (name.startsWith('sha256:') && name !== digest) {
      const message = `manifest verification failed for digest ${name}`;
      return this.failed({ status: 500, message });
    }
    const text = decodeUtf8(answer.body);
    const parsed = decodeWholeJson(text);
    if (isJsonFailure(parsed)) return this.failed({ status: 500, message: parsed.message });
    const value = recordOf(parsed.value);
    const mediaType = textOf(value['mediaType']) ?? textOf(answer.headers['content-type']) ?? '';
    if (LIST.test(mediaType)) {
      this.list = { digest, size: answer.body.length, mediaType };
      this.index = { text, blobs: [] };
      return this.choose(value);
    }
    const config = descriptorOf(value['config']);
    if (!config) return this.failed({ status: 500, message: 'invalid manifest' });
    const layers = Array.isArray(value['layers']) ? (value['layers'] as unknown[]) : [];
    const found = layers.map(descriptorOf).filter((layer) => layer !== undefined);
    const size = answer.body.length;
    this.manifest = { digest, size, mediaType, text, layers: found, config };
    for (const entry of this.platform && this.index ? childrenOf(this.index.text) : [])
      if (entry.annotations?.[ATTESTS] === digest)
        this.attestations.push(`manifests/${entry.digest}`);
    this.askNext();
  }

  /** Fetches the attestations, and then the config. */
  private askNext(): void {
    const next = this.attestations.shift();
    const path = `/v2/${this.reference.path}/${next ?? `blobs/${this.manifest!.config.digest}`}`;
    if (next) this.ask(`attestation ${next}`, { method: 'GET', path, headers: { Accept: ACCEPT } });
    else this.ask('config', { method: 'GET', path });
  }

  private takeAttestation(path: string, { status, body }: HttpAnswer): void {
    if (status === 200 && path.endsWith(digestOf(body))) {
      const text = decodeUtf8(body);
      this.index!.blobs.push(text);
      if (path.startsWith('manifests/'))
        for (const { digest } of childrenOf(text)) this.attestations.push(`blobs/${digest}`);
    }
    this.askNext();
  }

  /** Picks the manifest for this node's platform from a list. */
  private choose(value: Readonly<Record<string, unknown>>): void {
    const list = Array.isArray(value['manifests']) ? (value['manifests'] as unknown[]) : [];
    const { platform = HOST_PLATFORM } = this;
    for (const entry of list) {
      const { os, architecture } = recordOf(recordOf(entry)['platform']);
      const digest = recordOf(entry)['digest'];
      if (
        isFor({ os: textOf(os) ?? '', architecture: textOf(architecture) ?? '' }, platform) &&
        typeof digest === 'string'
      )
        return this.askManifest(digest);
    }
    this.failed(noPlatform(this.reference, platform));
  }

  private refuse(answer: HttpAnswer): void {
    const text = errorText(answer);
    if (answer.status !== 404) return this.failed({ status: 500, message: text });
    this.failed({
      status: 404,
      message: `manifest for ${familiarString(this.reference)} not found: ${text}`,
      evidence: { kind: 'pull-failed', why: 'no-tag', image: familiarString(this.reference) },
    });
  }

  private takeConfig(answer: HttpAnswer): void {
    const manifest = this.manifest!;
    if (answer.status !== 200) return this.failed({ status: 500, message: errorText(answer) });
    const { digest } = manifest.config;
    if (digestOf(answer.body) !== digest) {
      const message = `image config verification failed for digest ${digest}`;
      return this.failed({ status: 500, message });
    }
    const configText = decodeUtf8(answer.body);
    try {
      const image = readConfig(configText);
      if (image.diffIds.length !== manifest.layers.length)
        throw new ArchiveError("layers from manifest don't match image configuration");
      this.reader.manifestRead({
        ...manifest,
        ...this.list,
        ...(this.index && { index: this.index }),
        configText,
        image,
      });
    } catch (error) {
      if (!(error instanceof ArchiveError)) throw error;
      this.failed({ status: 500, message: error.message });
    }
  }
}

function descriptorOf(value: unknown): Descriptor | undefined {
  const { digest, size } = recordOf(value);
  if (typeof digest !== 'string' || !/^sha256:[0-9a-f]{64}$/.test(digest)) return undefined;
  return { digest, size: typeof size === 'number' ? size : 0 };
}

/** Returns the value if it is a string. A third-party registry's response can have any type in any field. */
function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}
