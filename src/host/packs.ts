/**
 * Packs: files served next to the simulator's own that nodes request (`PacksJob`). The page's service worker
 * caches them after the first download. A missing or corrupted pack yields no result, and the requesting
 * program reports the failure.
 */
import type { HashJob, PacksAnswer, PacksJob } from '../api';

/** Provided with the simulator code, which this file doesn't import. */
type Hash = (job: HashJob) => readonly Uint8Array[];

/** The hex digest at the end of a name. */
const DIGEST = /-([0-9a-f]{16})$/;

/** Some servers return their index page instead of "not found". */
function isPack(name: string, bytes: Uint8Array, hashHere: Hash): boolean {
  const [hash] = hashHere({ contents: [[bytes]] });
  const hex = Array.from(hash!.subarray(0, 8), (byte) => byte.toString(16).padStart(2, '0'));
  return DIGEST.exec(name)?.[1] === hex.join('');
}

/** `found`: the downloaded packs, in the order of the names. */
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

/** `script`: URL of the simulator script, which is in a directory next to the packs' directory. */
export async function fetchPacks(
  job: PacksJob,
  script: string,
  hashHere: Hash,
): Promise<PacksAnswer> {
  const addresses = job.packs.map((pack) => new URL(`../packs/${pack}.pack`, script));
  return packsAnswer(job, await Promise.all(addresses.map(fetchPack)), hashHere);
}
