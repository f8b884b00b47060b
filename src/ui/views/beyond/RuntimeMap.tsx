/**
 * All ways in one picture, like lines of a railway that meet: the chosen one is drawn as far as it has come. It is
 * laid out along and across, in hundredths; where there is no width the style turns it upright.
 */
import type { CSSProperties } from 'react';
import type { RuntimeStep, Station } from '../../../sim/experiments';

/** Column, row, name, job. */
const STATIONS: Readonly<Record<Station, readonly [number, number, string, string]>> = {
  docker: [0, 0, 'docker', 'asks'],
  dockerd: [1, 0, 'dockerd', 'engine'],
  containerd: [2, 0, 'containerd', 'keeps the list'],
  shim: [3, 0, 'shim', 'stays with it'],
  apiserver: [0, 1, 'API server', 'has the pods'],
  kubelet: [1, 1, 'kubelet', 'agent'],
  crio: [2, 1, 'CRI-O', 'keeps the list'],
  conmon: [3, 1, 'conmon', 'stays with it'],
  runc: [4, 0.5, 'runc', 'builds, ends'],
  program: [5, 0.5, '', 'your program'],
};
const LINES = (
  'docker-dockerd dockerd-containerd containerd-shim shim-runc runc-program apiserver-kubelet ' +
  'kubelet-containerd kubelet-crio crio-conmon conmon-runc'
).split(' ');
/** The two standards, and behind which column they cut. */
const CUTS = [
  ['CRI', 1.5],
  ['OCI', 3.5],
] as const;

const along = (column: number) => ((column + 0.5) * 100) / 6;
const across = (row: number) => 22 + 56 * row;
const placed = (column: number, row: number) =>
  ({ '--along': `${along(column)}%`, '--across': `${across(row)}%` }) as CSSProperties;

/** It changes rows between its first two columns. */
function pathOf(line: string): string {
  const [from, to] = line.split('-').map((name) => STATIONS[name as Station]);
  const [x, y, row] = [along(from![0]), across(from![1]), across(to![1])];
  const [bend, next] = [along(from![0] + 0.5), along(from![0] + 1)];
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
          {CUTS.map(([cut, column]) => (
            <path
              key={cut}
              className="runtime-cut"
              d={`M${along(column)} ${cut === 'CRI' ? 36 : 0}V100`}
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
      {CUTS.map(([cut, column]) => (
        <b key={cut} style={placed(column, 1.45)} data-now={steps[at]!.by === cut}>
          {cut}
        </b>
      ))}
      {Object.entries(STATIONS).map(([station, [column, row, title, job]]) => {
        const first = steps.findIndex((step) => step.to === station || step.from === station);
        return (
          <button
            key={station}
            type="button"
            style={placed(column, row)}
            disabled={first < 0}
            data-state={stateOf(first, station === to)}
            data-gone={station === 'runc' && first <= at && isGone}
            onClick={() => goTo(first)}
          >
            <strong>{title || name}</strong> <small>{job}</small>
          </button>
        );
      })}
    </div>
  );
}
