/** The interface through which a cluster's Hub gets public images (`--online`). It throws `RegistryRefusal`. */
import type { Writable } from 'node:stream';

export interface Manifest {
  readonly digest: string;
  readonly mediaType: string;
  readonly bytes: Buffer;
}

export interface RemoteBlob {
  /** Undefined while a blob of unknown size is being downloaded. */
  readonly size: number | undefined;
  /** Writes the bytes from `start` on. Rejects before the last one if the blob turns out to be damaged. */
  send(to: Writable, start: number): Promise<void>;
}

export interface Remote {
  /** Whether the cluster reaches other public hosts too. That can change while it runs. */
  hasWeb(): boolean;
  /** `what` is a tag or a digest. */
  manifest(repository: string, what: string): Promise<Manifest>;
  blob(repository: string, digest: string): Promise<RemoteBlob>;
  tags(repository: string): Promise<readonly string[]>;
  /** The file of a cached blob that a pushed image may link to; undefined if it must be uploaded. */
  lend(digest: string): string | undefined;
}
