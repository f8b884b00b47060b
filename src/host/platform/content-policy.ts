/**
 * The Content-Security-Policy of this page or worker. Optional features check the policy before they load
 * anything, because the browser would report a blocked attempt to the site's administrator.
 */

/**
 * Whether the policy allows a load: true if the directive, such as `img-src`, lists one of `sources`, or if the
 * policy doesn't restrict that kind of load.
 */
export type ContentPolicy = (directive: string, ...sources: string[]) => boolean;

/** Parses a Content-Security-Policy header. It may hold several comma-separated policies, all of which apply. */
export function parseContentPolicy(header: string): ContentPolicy {
  const policies = header
    .toLowerCase()
    .split(',')
    .map((policy) => policy.split(';').map((directive) => directive.trim().split(/\s+/)));
  return (directive, ...sources) =>
    policies.every((policy) => {
      const named = (wanted: string) => policy.find(([name]) => name === wanted);
      const listed = named(directive) ?? named('default-src');
      return !listed || sources.some((source) => listed.includes(source));
    });
}

/**
 * Reads the policy from the headers of this page's or worker's cached response, because no browser API exposes
 * it.
 */
export async function readContentPolicy(): Promise<ContentPolicy> {
  const url = (globalThis as { location?: { href: string } }).location?.href;
  const options = { method: 'GET', cache: 'force-cache' } as const;
  const response = url?.startsWith('http')
    ? await fetch(url, options).catch(() => undefined)
    : undefined;
  // Read the body, or the browser would log the request as aborted.
  await response?.arrayBuffer().catch(() => undefined);
  return parseContentPolicy(response?.headers.get('Content-Security-Policy') ?? '');
}
