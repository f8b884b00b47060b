/**
 * Faults of Drydock's own that were contained, as the page tells of them: each ended one program, one request,
 * one machine or one view, and the rest went on. Going back in time does not take them back.
 */
import { create } from 'zustand';
import { faultMessage, type FaultRecord } from '../../lib/base';
import type { XrayEvent } from '../../host';

export interface SeenFault extends Omit<FaultRecord, 'kind'> {
  /** Virtual time; undefined for what befell the page. */
  readonly at: number | undefined;
  /** '' for the page. */
  readonly node: string;
}

interface FaultState {
  readonly faults: readonly SeenFault[];
  /** Those that the line on the page does not tell any more, or that are told in their own place. */
  readonly closed: ReadonlySet<SeenFault>;
}

const KEPT = 50;

export const useFaults = create<FaultState>(() => ({ faults: [], closed: new Set() }));

/** Takes what the cluster tells. */
export function noteFaults(events: readonly XrayEvent[]): void {
  for (const { at, node, record } of events) {
    if (record.kind !== 'fault') continue;
    const { scope, where, message } = record;
    add({ at, node, scope, where, message });
  }
}

/** Takes what a part of the page has thrown. `toldThere`: that part says so in its own place. */
export function noteViewFault(where: string, thrown: unknown, toldThere = false): SeenFault {
  const fault = { at: undefined, node: '', scope: 'view', where, message: faultMessage(thrown) };
  return add(fault as SeenFault, toldThere);
}

/** Does something for the page; a fault in it costs no more than this. */
export function contained<T>(where: string, otherwise: T, work: () => T): T {
  try {
    return work();
  } catch (error) {
    noteViewFault(where, error);
    return otherwise;
  }
}

function add(fault: SeenFault, isClosed = false): SeenFault {
  const { faults, closed } = useFaults.getState();
  const known = faults.find((other) => isSame(other, fault));
  if (known) return known;
  useFaults.setState({
    faults: [...faults, fault].slice(-KEPT),
    closed: isClosed ? new Set([...closed, fault]) : closed,
  });
  return fault;
}

/** One fault of the code, however often it strikes: a service starts its task again and again. */
function isSame(a: SeenFault, b: SeenFault): boolean {
  return a.scope === b.scope && a.node === b.node && a.message === b.message;
}

export function closeFaults(): void {
  useFaults.setState(({ faults }) => ({ closed: new Set(faults) }));
}

/** "mysql on node2 ended by a fault of Drydock's own" */
export function faultText({ scope, where, node }: SeenFault): string {
  const own = "a fault of Drydock's own";
  switch (scope) {
    case 'program':
    case 'request':
      return `${where} on ${node} ended by ${own}`;
    case 'machine':
      return `${where} crashed by ${own}`;
    case 'view':
      return `${where} failed by ${own}`;
  }
}
