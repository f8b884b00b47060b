/** Sizes in Docker's units and the reader's number format. */
import { formatNumber } from '../../i18n/index.ts';
import { humanSize } from '../../lib/go-compat/index.ts';

export function sizeText(bytes: number): string {
  return humanSize(bytes, 3).replace(
    /^[\d.]+(e\+\d+)?/,
    (number) => `${formatNumber(Number(number))} `,
  );
}
