/**
 * `--gpus all`, `--gpus 'device=0,capabilities=compute'` (docker/cli: opts/gpus.go), parsed into the API's
 * DeviceRequest.
 */
import { parseAtoi } from '../../../lib/go-compat/index.ts';
import { BAD_GPU_COUNT } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';
import { ValueError } from '../value-error.ts';
import { csvFields } from './words.ts';

interface DeviceRequest {
  readonly Driver: string;
  readonly Count: number;
  readonly DeviceIDs: readonly string[] | null;
  readonly Capabilities: readonly (readonly string[])[];
  readonly Options: Readonly<Record<string, string>>;
}

function countOf(text: string): number {
  if (text === 'all') return -1;
  const count = parseAtoi(text);
  if (typeof count === 'number') return count;
  throw new ValueError(inRelease(BAD_GPU_COUNT)(text, count.message));
}

const pair = (text: string): [string, string] => {
  const mark = text.indexOf('=');
  return mark < 0 ? [text, ''] : [text.slice(0, mark), text.slice(mark + 1)];
};

export function parseGpus(text: string): DeviceRequest {
  const given = new Map<string, string>();
  for (const field of csvFields(text)) {
    const [key, value] = pair(field);
    if (given.has(key)) throw new ValueError(`gpu request key '${key}' can be specified only once`);
    given.set(key, value);
    if (!field.includes('=')) given.set('count', String(countOf(key)));
    else if (key === 'count') given.set('count', String(countOf(value)));
    else if (!['driver', 'device', 'capabilities', 'options'].includes(key))
      throw new ValueError(`unexpected key '${key}' in '${field}'`);
  }
  const devices = given.get('device')?.split(',') ?? null;
  const options = given.get('options');
  return {
    Driver: given.get('driver') ?? '',
    Count: Number(given.get('count') ?? (devices === null ? 1 : 0)),
    DeviceIDs: devices,
    Capabilities: [[...(given.get('capabilities')?.split(',') ?? []), 'gpu']],
    Options: options === undefined ? {} : Object.fromEntries(csvFields(options).map(pair)),
  };
}
