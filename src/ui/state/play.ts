/** The running failure scenario, assembled from the cluster's events. */
import type { DemoLine, DemoRecord } from '../../api/index.ts';
import type { XrayEvent } from '../../host/index.ts';

export interface Play {
  readonly name: string;
  /** Its output lines, with their times. */
  readonly parts: readonly { readonly at: number; readonly lines: readonly DemoLine[] }[];
  readonly state: DemoRecord['state'];
  /** The input that started it. */
  readonly cause: number;
}

export function playOf(before: Play | undefined, events: readonly XrayEvent[]): Play | undefined {
  let play = before;
  for (const { at, cause, record } of events) {
    if (record.kind !== 'demo') continue;
    const { name, lines, state } = record;
    const goesOn = play?.cause === cause && play.name === name;
    play = { name, cause, state, parts: [...(goesOn ? play!.parts : []), { at, lines }] };
  }
  return play;
}

/** The scenario as it was at `at`, after a rewind. */
export function playUntil(play: Play | undefined, at: number): Play | undefined {
  const parts = play?.parts.filter((part) => part.at < at) ?? [];
  if (!play || parts.length === 0) return undefined;
  return parts.length === play.parts.length ? play : { ...play, parts, state: 'running' };
}

/** A scenario's nonempty lines, with join tokens shortened. */
export function linesOf({ parts }: Pick<Play, 'parts'>): readonly DemoLine[] {
  return parts
    .flatMap(({ lines }) => lines)
    .filter((line) => line.text !== '' || line.kind === 'typed')
    .map((line) => ({ ...line, text: line.text.replace(/(SWMTKN-1-\w{6})\S+/, '$1…') }));
}
