/**
 * Contained bugs in Drydock itself. Each ended one program, request, node or view while the rest kept running.
 * Rewinding doesn't clear them.
 */
import { create } from 'zustand';
import { t } from '../../i18n/index.ts';
import { faultMessage, type FaultRecord } from '../../lib/base/index.ts';
import type { XrayEvent } from '../../host/index.ts';

export interface SeenFault extends Omit<FaultRecord, 'kind'> {
  /** Virtual time, or undefined for an error in the page. */
  readonly at: number | undefined;
  /** '' for the page. */
  readonly node: string;
}

interface FaultState {
  readonly faults: readonly SeenFault[];
  /** Faults that were dismissed, or that are reported in their own component. */
  readonly closed: ReadonlySet<SeenFault>;
}

const KEPT = 50;

export const useFaults = create<FaultState>(() => ({ faults: [], closed: new Set() }));

/** Records the faults among the cluster's events. */
export function noteFaults(events: readonly XrayEvent[]): void {
  for (const { at, node, record } of events) {
    if (record.kind !== 'fault') continue;
    const { scope, where, message } = record;
    add({ at, node, scope, where, message });
  }
}

/** Records an error thrown by a component. `toldThere`: the component reports it itself. */
export function noteViewFault(where: string, thrown: unknown, toldThere = false): SeenFault {
  const fault = { at: undefined, node: '', scope: 'view', where, message: faultMessage(thrown) };
  return add(fault as SeenFault, toldThere);
}

/** Runs `work`. If it throws, records the error and returns `otherwise`. */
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

/** Deduplicates repeats of one bug, such as when a service keeps restarting its task. */
function isSame(a: SeenFault, b: SeenFault): boolean {
  return a.scope === b.scope && a.node === b.node && a.message === b.message;
}

export function closeFaults(): void {
  useFaults.setState(({ faults }) => ({ closed: new Set(faults) }));
}

/** "mysql on node2 stopped because of a bug in Drydock" */
export function faultText({ scope, where, node }: SeenFault): string {
  switch (scope) {
    case 'program':
    case 'request':
      return t`${where} on ${node} stopped because of a bug in Drydock`;
    case 'machine':
      return t`${where} crashed because of a bug in Drydock`;
    case 'view':
      return t`${where} failed because of a bug in Drydock`;
  }
}
