/** Terminal output that lists the parts of a build that are not simulated. */
import {
  ALLOW_PLACEHOLDERS,
  VERDICTS,
  type BuildLimit,
  type ServiceReport,
} from '../../../api/index.ts';

/** Formats the note about the parts of a build that are not simulated. Returns '' if there are none. */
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

export function reportText(services: readonly ServiceReport[]): string {
  const lines = services.flatMap(({ name, verdict, reasons }) => [
    `${name} ${VERDICTS[verdict]}`,
    ...reasons.map((reason) => `  ${reason}`),
  ]);
  if (services.some(({ verdict }) => verdict === 'offer'))
    lines.push(`To allow placeholders, run "chaos ${ALLOW_PLACEHOLDERS}".`);
  return `${lines.join('\n')}\n`;
}
