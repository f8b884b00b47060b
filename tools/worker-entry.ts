/** The script that a built site's simulator workers start with. */

/** A module's name, and the bundler's hash. A chunk such as `cluster-attributes-HASH.js` doesn't match. */
const ENTRY = /^cluster-[\w-]{8}\.js$/;

/** Finds that script among the names of a build's assets. */
export function workerEntry(assets: readonly string[]): string {
  const entries = assets.filter((file) => ENTRY.test(file));
  if (entries.length !== 1)
    throw new Error(`expected one worker entry file, found ${entries.join(', ') || 'none'}`);
  return entries[0]!;
}
