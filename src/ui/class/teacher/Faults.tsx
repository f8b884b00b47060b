/** The faults that a teacher can send to a live class, and the report of whom the last one reached. */
import { useMemo } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import { partsOf, type Assignment, type LiveStudent } from '../../../labs/class/index.ts';
import { groupBy } from '../../../model/index.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { listed } from '../grid/words.ts';
import { tellClass, useClass, type SentFault } from './class-store.ts';

export function FaultMenu({ assignment }: { readonly assignment: Assignment }) {
  const size = useMemo(
    () => Math.max(...partsOf(assignment, '').map(({ lab }) => lab.nodes)),
    [assignment],
  );
  const nodes = Array.from({ length: Math.min(size, 5) }, (_, i) => `node${i + 1}`);
  const fault = (label: string, ...words: string[]) => [label, words.join(' ')] as const;
  const faults = [
    ...nodes.map((node) => fault(t`Crash ${node}`, 'crash', node)),
    ...nodes
      .slice(1)
      .map((node) => fault(t`Cut the link between node1 and ${node}`, 'cut', 'node1', node)),
    fault(t`Make Docker Hub refuse pulls`, 'registry', 'limit'),
    fault(t`Clear all faults`, 'mend'),
  ];
  const items = faults.map(([label, text]) => ({
    label,
    run: () => void tellClass({ type: 'fault', text }),
  }));
  return (
    <MenuButton
      className="class-button"
      label={t`Send a fault to everyone`}
      items={items}
    >{t`Send a fault`}</MenuButton>
  );
}

const REASONS_SHOWN = 4;

export function FaultReport({ students }: { readonly students: readonly LiveStudent[] }) {
  const fault = useClass((s) => s.fault);
  return (
    <p className="teach-sent" role="status">
      {fault && <Outcomes fault={fault} students={students} />}
    </p>
  );
}

function Outcomes({
  fault: { text, outcomes },
  students,
}: {
  readonly fault: SentFault;
  readonly students: readonly LiveStudent[];
}) {
  const command = `chaos ${text}`;
  const addressed = students.filter(({ id }) => Object.hasOwn(outcomes, id));
  const missed = addressed.filter(({ id }) => outcomes[id]?.kind !== 'applied');
  const total = addressed.length;
  const applied = total - missed.length;
  const reasonFor = ({ id, isOnline }: LiveStudent, names: string) => {
    const { kind, error = '' } = outcomes[id] ?? {};
    if (kind === 'failed') return t`Failed for ${names}: “${error}”`;
    if (kind === 'no-lab') return t`No lab is open: ${names}`;
    return isOnline ? t`No answer yet: ${names}` : t`Offline: ${names}`;
  };
  const reasons = [...groupBy(missed, (student) => reasonFor(student, '')).values()]
    .sort((a, b) => b.length - a.length)
    .slice(0, REASONS_SHOWN)
    .map((group) => reasonFor(group[0]!, listed(group.map(({ name }) => name))));
  return (
    <>
      <b>
        {plural(
          total,
          form`“${command}” applied to ${applied} of ${total} student.`,
          form`“${command}” applied to ${applied} of ${total} students.`,
        )}
      </b>{' '}
      {reasons.join(' · ')}
    </>
  );
}
