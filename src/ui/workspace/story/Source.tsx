/** The command that a story is about. A click lists all of its effects. */
import { t } from '../../../i18n/index.ts';
import { fitText, textEms } from '../../kit/measure-text.ts';
import { isLabFault } from '../../lab-state/lab-faults.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { select } from '../../state/page-store.ts';
import { shortLine } from '../../state/words.ts';
import { useRoom } from './use-room.ts';
import type { StoryProps } from './use-story.ts';

export function Source({ command: { id, text, node, did, by } }: Pick<StoryProps, 'command'>) {
  const isLabs = useLab(({ lab }) => isLabFault(lab, { did, text }));
  const [ref, room] = useRoom<HTMLDivElement>();
  const origin =
    by !== undefined
      ? t`by the demo`
      : isLabs
        ? t`by the lab`
        : did === 'type'
          ? t`on ${node}`
          : '';
  const line = fitText(shortLine(text), room - textEms(origin) - 1, (part) =>
    textEms(part, 'code'),
  );
  return (
    <div ref={ref} className="story-source">
      <a
        href="#cause"
        title={t`Show all effects of ${text}`}
        onClick={(event) => {
          event.preventDefault();
          select({ kind: 'cause', id });
        }}
      >
        <code>{line}</code>
      </a>
      <span>{origin}</span>
    </div>
  );
}
