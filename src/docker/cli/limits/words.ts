/** Terminal output for a build's simulation limits. */
import type { BuildLimit } from '../../../api';

/** Returns '' if there are no limits. */
export function limitsText(limits: readonly BuildLimit[], dockerfile: string): string {
  if (limits.length === 0) return '';
  const stops = limits.some((limit) => limit.stops);
  const lines = limits.map(({ lines: [line], text, stops: isLast }) => {
    return `  ${dockerfile}:${line}: ${text}${isLast ? ' (a build fails here)' : ''}\n`;
  });
  const head = stops ? 'this will not build as it does elsewhere' : 'some of this only stands in';
  return `Drydock, not docker: ${head}.\n${lines.join('')}`;
}
