/** An object that a lab's goal asks for, in its place in the host scene. */
import { kindText, namedText } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import type { Item } from '../../../model/host/index.ts';
import '../parts/goal.css';
import { styleOf, type Context } from './Objects.tsx';
import { itemLabel } from './sizes.ts';

interface Props {
  readonly context: Context;
  readonly item: Item & { readonly label?: string };
}

/** A lower box has room for only one line. */
const TWO_LINES_PX = 40;
/** A longer name fills an image's box. */
const SHORT_NAME = 14;

export function GoalBox({ context: { layout }, item: { key, name, label = name } }: Props) {
  const kind = key.slice(0, key.indexOf(':'));
  const box = layout.boxes.get(`region:${key}`) ?? layout.boxes.get(key);
  if (!box) return null;
  const goal = namedText(kind, label);
  const description = t`Your goal: ${goal}`;
  const text = layout.faces.get(key)?.title ?? itemLabel({ name });
  const isTall = box.height >= TWO_LINES_PX;
  const hasKind =
    kind === 'image' ? isTall && text.length < SHORT_NAME : kind !== 'container' && kind !== 'port';
  return (
    <div
      className="goal-object goal-box"
      role="img"
      aria-label={description}
      title={description}
      data-goal={`${kind}:${label}`}
      style={styleOf(box)}
    >
      <span>
        {hasKind && `${kindText(kind)} `}
        <b translate="no">{kind === 'port' ? `:${text}` : text}</b>
      </span>
      {kind !== 'network' && isTall && <small>{t`your goal`}</small>}
    </div>
  );
}
