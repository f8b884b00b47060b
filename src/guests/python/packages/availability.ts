/** Versions that pip can't install: those that don't exist, and those that need a newer Python. */
import { wordTable } from '../../../lib/base/index.ts';
import { canonical } from './catalog.ts';
import { compareVersions } from './index-of.ts';
import NEWEST from './newest.json' with { type: 'json' };

/** From each package's Requires-Python: the first versions that need Python 3.8, 3.9, 3.10, 3.11 and 3.12. */
const NEEDS: Readonly<Record<string, readonly string[]>> = wordTable({
  django: ['4.0', '5.0', '5.0', '6.0', '6.0'],
  flask: ['2.3', '3.1'],
  werkzeug: ['2.3', '3.1'],
  click: ['8.2', '8.2', '8.2'],
  fastapi: ['0.104'],
  pydantic: ['2.6', '2.11'],
  uvicorn: ['0.23', '0.34'],
  requests: ['2.32', '2.32.5'],
  pytest: ['8.0', '8.4', '9.0'],
  numpy: ['1.22', '1.25', '2.1', '2.3'],
  pandas: ['1.4', '2.1', '3.0', '3.0'],
});
const LATEST: Readonly<Record<string, string>> = wordTable(NEWEST);

/** Whether every version in `range` is out of reach for this Python, such as "3.9". */
export function isUnavailable(name: string, range: string, python: string): boolean {
  const lowest = /(?:^|,)(?:===?|>=?|~=)(\d[\d.]*)/.exec(range)?.[1];
  if (lowest === undefined) return false;
  const key = canonical(name);
  // The list of latest versions ages, so the next major version is assumed to exist.
  if (Number.parseInt(lowest) > Number.parseInt(LATEST[key] ?? '') + 1) return true;
  const tooNew = NEEDS[key]?.[Math.max(0, Number(python.split('.')[1]) - 7)];
  return tooNew !== undefined && compareVersions(lowest, tooNew) >= 0;
}
