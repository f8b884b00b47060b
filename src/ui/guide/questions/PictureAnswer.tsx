/** The answer to a question on the picture. The same objects are radio buttons, for keyboards and other views. */
import { Check, X } from 'lucide-react';
import { useEffect, useId, useMemo } from 'react';
import { t } from '../../../i18n/index.ts';
import type { ClickTarget } from '../../../labs/index.ts';
import type { ClusterModel } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { markPicture, onPick, type PickMark } from '../../views/focus/pick.ts';

interface Props {
  readonly target: ClickTarget;
  /** `KIND:NAME`, or '' before the learner has picked. */
  readonly answer: string;
  readonly isAnswered: boolean;
  /** The right objects, once there is a verdict. */
  readonly right: readonly string[] | undefined;
  readonly change: (answer: string) => void;
}

function candidatesOf({ kind }: ClickTarget, { detailed }: ClusterModel): string[] {
  const containers = detailed
    .flatMap(({ engine }) => (kind === 'request' && engine?.containers) || [])
    .filter(({ state }) => state === 'running')
    .map(({ name, taskId }) => `${taskId === undefined ? 'container' : 'task'}:${name}`);
  return [...detailed.map(({ name }) => `node:${name}`), ...containers.sort()];
}

export function PictureAnswer({ target, answer, isAnswered, right, change }: Props) {
  const group = useId();
  const offered = useModel((model) => (isAnswered ? '' : candidatesOf(target, model).join(' ')));
  const marks = useMemo(() => {
    const all = new Map<string, PickMark>(offered.split(' ').map((object) => [object, 'open']));
    all.set(answer, !right ? 'picked' : right.includes(answer) ? 'right' : 'wrong');
    all.set(right?.[0] ?? '', 'right');
    all.delete('');
    return all;
  }, [offered, answer, right]);
  useEffect(() => markPicture(marks), [marks]);
  useEffect(() => (isAnswered ? undefined : onPick(change)), [isAnswered, change]);
  return (
    <div className="question-objects">
      {!isAnswered && <p>{t`Click it in the picture, or choose it here.`}</p>}
      {[...marks].map(([object, state]) => {
        const mark = state === 'right' || state === 'wrong' ? state : undefined;
        const Icon = mark === 'right' ? Check : X;
        return (
          <label key={object} className="question-choice" data-mark={mark}>
            <input
              type="radio"
              name={group}
              checked={object === answer}
              onChange={() => change(object)}
            />
            {mark && <Icon size={18} aria-hidden />}
            <span translate="no">{object.slice(object.indexOf(':') + 1)}</span>
            {mark && (
              <span className="visually-hidden">{mark === 'right' ? t`Correct.` : t`Wrong.`}</span>
            )}
          </label>
        );
      })}
    </div>
  );
}
