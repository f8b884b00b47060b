/**
 * The steps of a lab that wouldn't count if the student handed in now, each with the reason that the teacher gets.
 */
import { useMemo } from 'react';
import { formatList, t } from '../../../i18n/index.ts';
import { columnsOf, isDone, type Cell, type Part } from '../../../labs/class/index.ts';
import { useGradeWords } from '../grid/grade-words.ts';
import { useDesk } from './desk-store.ts';

export function Shortfalls({
  part,
  cells,
}: {
  readonly part: Part;
  readonly cells: readonly Cell[];
}) {
  const name = useDesk((s) => s.name);
  const columns = useMemo(
    () => columnsOf([part]).map((column) => ({ ...column, sourceFor: () => part })),
    [part],
  );
  const words = useGradeWords(columns);
  const steps = columns.map((column, i) => ({ column, ...cells[i]! }));
  const unopened = steps.filter(({ state }) => state === 'none');
  if (unopened.length === steps.length || steps.every(isDone)) return null;
  return (
    <dl className="class-shortfalls" aria-label={t`Steps that don’t count yet`}>
      {steps.map(
        ({ column, state, failing }) =>
          (state === 'assisted' || failing !== undefined) && (
            <div key={column.step}>
              <dt>{t`Doesn’t count yet: ${words.title(column)}`}</dt>
              <dd>
                {failing === undefined
                  ? t`The guide solved it. To make it count, reset the step and solve it yourself.`
                  : words.failing(column, failing, { name })}
              </dd>
            </div>
          ),
      )}
      {unopened.length > 0 && (
        <div>
          <dt>{t`Not started`}</dt>
          <dd>{formatList(unopened.map(({ column }) => words.title(column)))}</dd>
        </div>
      )}
    </dl>
  );
}
