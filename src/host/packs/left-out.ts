/** The reason for a failed download in a partial copy of the site, such as a SCORM package. */

/**
 * Returns the explanation that a partial copy of the site gives for its missing files; undefined if the site is
 * complete or can't be reached. `script` is the URL of the simulator script.
 */
export async function whyLeftOut(script: string): Promise<string | undefined> {
  try {
    const response = await fetch(new URL('../left-out.json', script));
    const { why } = (await response.json()) as { why?: unknown };
    return typeof why === 'string' ? why : undefined;
  } catch {
    return undefined;
  }
}
