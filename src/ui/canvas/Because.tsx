/** The caption below the picture: the user's last action and its effects, or an error message. */
import type { ReactNode } from 'react';
import { useCluster } from '../state/cluster-store';
import { lastChange, useCommands, type CommandRecord } from '../state/command-store';
import { select, usePage } from '../state/page-store';
import { useSeek } from '../state/seek';
import { useEffects } from '../state/use-effects';
import { shortLine } from '../state/words';
import { fitCaption } from './fit-caption';

/** An older action no longer explains what is on the screen. */
const MAX_AGE_US = 120_000_000;

interface Props {
  /** Shown before the first action. */
  readonly first: ReactNode;
  /** The length of line that is available, in pixels. */
  readonly width?: number;
}

export function Because({ first, width = Infinity }: Props) {
  const last = useCommands((s) => lastChange(s.commands));
  const error = usePage((s) => s.errorMessage);
  const isSeeking = useSeek((s) => s.underway);
  const isOld = useCluster((s) => s.clock.now - (last?.at ?? 0) > MAX_AGE_US);
  if (error !== '') {
    return (
      <p className="because" role="alert">
        {error}
      </p>
    );
  }
  // During a replay, the run's commands aren't known yet.
  if (!last) return isSeeking ? null : first;
  return isOld ? null : <Action action={last} width={width} />;
}

function Action({ action, width }: { readonly action: CommandRecord; readonly width: number }) {
  const effects = useEffects(action);
  const { command, where, sentences } = fitCaption(
    {
      command: shortLine(action.text),
      where: action.did === 'type' && action.node !== '' ? ` on ${action.node}` : '',
      sentences: effects,
    },
    width,
  );
  return (
    <p className="because" title={effects.join(' ')}>
      {action.by !== undefined
        ? 'The demo ran'
        : action.did === 'room'
          ? 'You chose to'
          : 'You ran'}{' '}
      {/* Unlike a button, a link wraps with the sentence. */}
      <a
        href="#cause"
        title={`Show all effects of ${action.text}`}
        onClick={(event) => {
          event.preventDefault();
          select({ kind: 'cause', id: action.id });
        }}
      >
        <code>{command}</code>
      </a>
      {where}. {sentences.join(' ')}
    </p>
  );
}
