/** The adviser's message about what followed from a setting that differs from the lab's. */
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import { blameOf, untoldSettings, type Difference as Found } from '../../../labs/guide/index.ts';
import {
  consequenceText,
  runsBehind,
  settingOf,
  settingText,
} from '../../../labs/guide/telling.ts';
import { rich } from '../../kit/language.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { canCompareRuns, compareRuns } from '../../views/what-if/compare-runs.ts';
import { useGuide } from '../checks/guide-store.ts';
import { observation } from '../checks/observation.ts';
import { currentRepairs, repair } from '../solutions/run-repair.ts';
import { useCanUndo } from '../undo/use-undo.ts';
import { planOf } from './Trouble.tsx';
import { UndoButton } from './UndoButton.tsx';

const MAX_ROWS = 3;

interface Props {
  /** The diagnosis of a failure that followed. */
  readonly children?: ReactNode;
}

export function Difference({ children }: Props) {
  const guide = useGuide();
  // A setting from this step is a likelier cause than one that has been harmless so far.
  const untold = untoldSettings(guide);
  const differences = untold.length > 0 ? untold : guide.differences;
  const runs = differences
    .map((each) => ({ each, runs: runsBehind(each, guide, observation()) }))
    .find((found) => found.runs);
  const isSolved = useLab(({ progress }) => progress.results.every(({ done }) => done));
  const canUndo = useCanUndo();
  const [blame] = differences
    .flatMap((each) => blameOf(guide, each) ?? [])
    .toSorted((a, b) => a.id - b.id);
  const [plan] = blame || isSolved ? [] : currentRepairs(differences[0]);
  const compare = () =>
    void compareRuns({
      ...runs!.runs!,
      ownLabel: settingText(runs!.each, 'own'),
      labLabel: settingText(runs!.each, 'lab'),
    });
  return (
    <>
      <h2>{guide.consequence && consequenceText(guide.consequence)}</h2>
      <dl className="adviser-settings">
        {differences.slice(0, MAX_ROWS).map((each) => (
          <Row
            key={`${each.id} ${each.aspect}`}
            difference={each}
            isOneOfMany={each.id !== differences[0]!.id || each.id !== differences.at(-1)!.id}
          />
        ))}
      </dl>
      {differences.length > MAX_ROWS && <More differences={differences.slice(MAX_ROWS)} />}
      {!isSolved && children}
      <div className="adviser-choices">
        {runs && canCompareRuns() && (isSolved || !children) && (
          <button type="button" className="adviser-action" onClick={compare}>
            {t`Compare both runs`}
          </button>
        )}
        {blame && canUndo && <UndoButton id={blame.id} isMain={false} />}
        {plan && host().can.rewind && (
          <button
            type="button"
            className="adviser-why"
            title={planOf(plan)}
            onClick={() => void repair(plan)}
          >{t`Repair`}</button>
        )}
      </div>
    </>
  );
}

function More({ differences }: { readonly differences: readonly Found[] }) {
  const names = [...new Set(differences.map((each) => settingOf(each).name))];
  const settings = <code>{names.join(', ')}</code>;
  return <p>{rich`Also different: ${settings}.`}</p>;
}

function Row({
  difference,
  isOneOfMany,
}: {
  readonly difference: Found;
  readonly isOneOfMany: boolean;
}) {
  const { name, object, own, lab } = settingOf(difference);
  const mine = <strong translate="no">{own}</strong>;
  const wanted = <span translate="no">{lab}</span>;
  const isSwitch = own === 'true' || lab === 'true';
  const added = isSwitch ? t`added` : rich`${mine} added`;
  const omitted = isSwitch ? t`left out` : rich`${wanted} left out`;
  return (
    <div data-difference={name}>
      <dt>
        <code>{isOneOfMany && object ? `${object}: ${name}` : name}</code>
      </dt>
      <dd>{own && lab ? rich`${mine}, not ${wanted}` : own ? added : omitted}</dd>
    </div>
  );
}
