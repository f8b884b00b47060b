/** Requests of npm and pip to registries outside the simulation. The run keeps the responses. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import type { FetchAnswer, FetchJob, FetchedFile } from '../../api/index.ts';
import { decodeUtf8, encodeUtf8, wordTable } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';

/** The responses, or a sentence if the requests were not allowed. */
export function* fetchOutside(job: Required<FetchJob>): Sys<readonly FetchedFile[] | string> {
  const answer = yield* sys.compute<FetchAnswer>(job);
  return 'fetched' in answer
    ? answer.fetched
    : `${answer.missing} was not contacted: ${answer.why}`;
}

export const textIn = ({ data }: FetchedFile): string =>
  typeof data === 'string' ? data : decodeUtf8(data);
export const bytesIn = ({ data }: FetchedFile): Uint8Array =>
  typeof data === 'string' ? encodeUtf8(data) : data;

/** A registry's URL without credentials, which are never sent; undefined if it is not an HTTP URL. */
export const registryUrl = (text: string): string | undefined =>
  /^https?:\/\/[^\s/]/i.test(text)
    ? text.replace(/\/\/[^/]*@/, '//').replace(/\/+$/, '')
    : undefined;

/** Replaces `${NAME}`, as npm does in .npmrc and pip in requirements files. */
export const withVariables = (text: string, env: Readonly<Record<string, string>>): string =>
  text.replace(/\$\{(\w+)\}/g, (whole, name: string) =>
    Object.hasOwn(env, name) ? env[name]! : whole,
  );

/** Added to a 401 or 403, where credentials might have helped. */
export const NO_LOGIN = 'not simulated: logging in to a registry; no credentials were sent';

/** From the weakest to the strongest. */
export const DIGESTS: Readonly<Record<string, (bytes: Uint8Array) => Uint8Array>> = wordTable({
  md5,
  sha1,
  sha224,
  sha256,
  sha384,
  sha512,
});
