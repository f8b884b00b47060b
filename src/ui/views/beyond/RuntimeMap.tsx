/**
 * A map of all three paths to runc, with the selected one highlighted up to the current step. Positions are
 * percentages along and across the path, so that the CSS can rotate the map on a phone.
 */
import type { CSSProperties } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import type { RuntimeStep, RuntimeComponent } from '../../../sim/experiments/index.ts';

/** Column, row, name and role. */
const COMPONENTS: Readonly<Record<RuntimeComponent, readonly [number, number, string, string]>> =
  localized(() => ({
    docker: [0, 0, 'docker', t`client`],
    dockerd: [1, 0, 'dockerd', t`engine`],
    containerd: [2, 0, 'containerd', t`runtime`],
    shim: [3, 0, 'shim', t`supervisor`],
    apiserver: [0, 1, t`API server`, t`stores pods`],
    kubelet: [1, 1, 'kubelet', t`node agent`],
    crio: [2, 1, 'CRI-O', t`runtime`],
    conmon: [3, 1, 'conmon', t`supervisor`],
    runc: [4, 0.5, 'runc', t`OCI runtime`],
    program: [5, 0.5, '', t`container`],
  }));
const LINES = (
  'docker-dockerd dockerd-containerd containerd-shim shim-runc runc-program apiserver-kubelet ' +
  'kubelet-containerd kubelet-crio crio-conmon conmon-runc'
).split(' ');
/** The two standard interfaces, and their positions between the columns. */
const INTERFACES = [
  ['CRI', 1.5],
  ['OCI', 3.5],
] as const;

const along = (column: number) => ((column + 0.5) * 100) / 6;
const across = (row: number) => 22 + 56 * row;
const placed = (column: number, row: number) =>
  ({ '--along': `${along(column)}%`, '--across': `${across(row)}%` }) as CSSProperties;

/** A line changes rows between its first two columns. */
function pathOf(line: string): string {
  const [from, to] = line.split('-').map((name) => COMPONENTS[name as RuntimeComponent]);
  const x = along(from![0]);
  const y = across(from![1]);
  const row = across(to![1]);
  const bend = along(from![0] + 0.5);
  const next = along(from![0] + 1);
  return `M${x} ${y}C${bend} ${y} ${bend} ${row} ${next} ${row}H${along(to![0])}`;
}

interface Props {
  readonly steps: readonly RuntimeStep[];
  readonly at: number;
  readonly name: string;
  readonly goTo: (step: number) => void;
}

export function RuntimeMap({ steps, at, name, goTo }: Props) {
  const own = steps.map(({ from, to }) => `${from}-${to}`);
  const stateOf = (first: number, isNow: boolean) =>
    isNow ? 'now' : first < 0 ? 'other' : first <= at ? 'done' : 'later';
  const { to, processes } = steps[at]!;
  const isGone = to !== 'runc' && !processes.some(({ key }) => key === 'runc');
  return (
    <div className="runtime-map">
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
        <g>
          {INTERFACES.map(([api, column]) => (
            <path
              key={api}
              className="runtime-interface"
              d={`M${along(column)} ${api === 'CRI' ? 36 : 0}V100`}
            />
          ))}
          {[...new Set([...LINES, ...own])].map((line) => (
            <path
              key={line}
              d={pathOf(line)}
              data-state={stateOf(own.indexOf(line), own[at] === line)}
            />
          ))}
        </g>
      </svg>
      {INTERFACES.map(([api, column]) => (
        <b key={api} style={placed(column, 1.45)} data-now={steps[at]!.by === api}>
          {api}
        </b>
      ))}
      {Object.entries(COMPONENTS).map(([component, [column, row, title, role]]) => {
        const first = steps.findIndex((step) => step.to === component || step.from === component);
        return (
          <button
            key={component}
            type="button"
            style={placed(column, row)}
            data-object={title ? `process:${component}` : `container:${name}`}
            disabled={first < 0}
            data-state={stateOf(first, component === to)}
            data-gone={component === 'runc' && first <= at && isGone}
            onClick={() => goTo(first)}
          >
            <strong translate="no">{title || name}</strong> <small>{role}</small>
          </button>
        );
      })}
    </div>
  );
}
