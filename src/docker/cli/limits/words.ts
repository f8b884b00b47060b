/** Terminal output for a build's simulation limits. */
import type { BuildLimit } from '../../../api';

/** Returns '' if there are no limits. */
export function limitsText(limits: readonly BuildLimit[], dockerfile: string): string {
  if (limits.length === 0) return '';
  const stops = limits.some((limit) => limit.stops);
  const lines = limits.map(({ lines: [line], text, stops: isLast }) => {
    return `  ${dockerfile}:${line}: ${text}${isLast ? ' (the build fails here)' : ''}\n`;
  });
  const head = stops
    ? 'this build needs features that are not simulated'
    : 'parts of this build use placeholders';
  return `Note from Drydock: ${head}.\n${lines.join('')}`;
}
