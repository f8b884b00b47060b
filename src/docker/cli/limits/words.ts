/** How the limits of a build are told in a terminal. */
import type { BuildLimit } from '../../../api';

/** '' where there are none. */
export function limitsText(limits: readonly BuildLimit[], dockerfile: string): string {
  if (limits.length === 0) return '';
  const stops = limits.some((limit) => limit.stops);
  const lines = limits.map(({ lines: [line], text, stops: isLast }) => {
    return `  ${dockerfile}:${line}: ${text}${isLast ? ' (a build fails here)' : ''}\n`;
  });
  const head = stops ? 'this will not build as it does elsewhere' : 'some of this only stands in';
  return `Drydock, not docker: ${head}.\n${lines.join('')}`;
}
