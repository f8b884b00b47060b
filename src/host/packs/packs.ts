/**
 * Downloading of packs: package archives that are served next to the simulator's files and that nodes request
 * (`PacksJob`). The page's service worker caches them after the first download. A missing or corrupted pack
 * yields no result, and the requesting program reports the failure.
 */
import type { HashJob, PacksAnswer, PacksJob } from '../../api/index.ts';
import { whyLeftOut } from './left-out.ts';

/**
 * A hash function that the caller passes in from the simulator code, so that this file doesn't have to import
 * it.
 */
type Hash = (job: HashJob) => readonly Uint8Array[];

/** Matches the hex digest at the end of a package archive's name. */
const DIGEST = /-([0-9a-f]{16})$/;

/**
 * Verifies a download against the digest in its name, because some servers return their index page instead of
 * "not found".
 */
function isPack(name: string, bytes: Uint8Array, hashHere: Hash): boolean {
  const [hash] = hashHere({ contents: [[bytes]] });
  const hex = Array.from(hash!.subarray(0, 8), (byte) => byte.toString(16).padStart(2, '0'));
  return DIGEST.exec(name)?.[1] === hex.join('');
}

/**
 * Verifies downloaded packs (archives of npm packages) and builds the reply to a node's request for them.
 * `found` has their contents, in the order of `packs`.
 */
export function packsAnswer(
  { packs }: PacksJob,
  found: readonly (Uint8Array | undefined)[],
  hashHere: Hash,
): PacksAnswer {
  const whole: Uint8Array[] = [];
  for (const [i, pack] of packs.entries()) {
    const bytes = found[i];
    if (!bytes || !isPack(pack, bytes, hashHere))
      return { isKept: true, missing: pack, why: 'the download from the Drydock site failed' };
    whole.push(bytes);
  }
  return whole;
}

async function fetchPack(address: URL): Promise<Uint8Array | undefined> {
  try {
    const answer = await fetch(address);
    return answer.ok ? new Uint8Array(await answer.arrayBuffer()) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Downloads the package archives that a job names. `script` is the URL of the simulator script; the archives
 * are in a sibling directory.
 */
export async function fetchPacks(
  job: PacksJob,
  script: string,
  hashHere: Hash,
): Promise<PacksAnswer> {
  const addresses = job.packs.map((pack) => new URL(`../packs/${pack}.pack`, script));
  const answer = packsAnswer(job, await Promise.all(addresses.map(fetchPack)), hashHere);
  if (!('missing' in answer)) return answer;
  return { ...answer, why: (await whyLeftOut(script)) ?? answer.why };
}
