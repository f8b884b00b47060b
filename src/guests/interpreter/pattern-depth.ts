/**
 * Groups within groups: the host compiles a pattern with calls of its own, and Chromium ends
 * where they are too many.
 */
const GROUPS_MAX = 400;

export function nestsTooDeeply(pattern: string): boolean {
  if (pattern.length < GROUPS_MAX) return false;
  let open = 0;
  for (const [part] of pattern.matchAll(/\\[^]|\[(?:\\[^]|[^\]\\])*\]|[()]/g)) {
    if (part === '(' && ++open > GROUPS_MAX) return true;
    if (part === ')') open--;
  }
  return false;
}
