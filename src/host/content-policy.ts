/**
 * The Content-Security-Policy of this page or worker. Optional features consult it first, because merely trying
 * them would be reported to the site's administrator as a violation.
 */

/** Whether a fetch directive, such as `img-src`, lists one of the sources or doesn't apply. */
export type ContentPolicy = (directive: string, ...sources: string[]) => boolean;

/** `header` may hold several policies, separated by commas. All of them apply. */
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

/** Reads the header from the browser's cached response, because no API exposes the policy. */
export async function readContentPolicy(): Promise<ContentPolicy> {
  const url = (globalThis as { location?: { href: string } }).location?.href;
  const options = { method: 'GET', cache: 'force-cache' } as const;
  const response = url?.startsWith('http')
    ? await fetch(url, options).catch(() => undefined)
    : undefined;
  // An unread body would be logged as an aborted request.
  await response?.arrayBuffer().catch(() => undefined);
  return parseContentPolicy(response?.headers.get('Content-Security-Policy') ?? '');
}
