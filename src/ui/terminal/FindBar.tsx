/** The search bar for a terminal's scrollback. */
import { t } from '../../i18n/index.ts';
import { ArrowDown, ArrowUp, X } from 'lucide-react';
import { useState } from 'react';

interface Props {
  readonly find: (text: string, direction: 'up' | 'down') => boolean;
  readonly close: () => void;
}

export function FindBar({ find, close }: Props) {
  const [text, setText] = useState('');
  const [found, setFound] = useState(true);
  const look = (direction: 'up' | 'down') => setFound(text === '' || find(text, direction));
  return (
    <form
      className="find"
      role="search"
      onSubmit={(event) => {
        event.preventDefault();
        look('up');
      }}
    >
      <input
        aria-label={t`Text to find in the terminal`}
        placeholder={t`Find`}
        value={text}
        ref={(input) => input?.focus()}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => event.key === 'Escape' && close()}
      />
      <span aria-live="polite">{found ? '' : t`No matches`}</span>
      <button type="submit" aria-label={t`Find previous`} title={t`Find previous (Return)`}>
        <ArrowUp size={14} aria-hidden />
      </button>
      <button
        type="button"
        aria-label={t`Find next`}
        title={t`Find next`}
        onClick={() => look('down')}
      >
        <ArrowDown size={14} aria-hidden />
      </button>
      <button type="button" aria-label={t`Close the search`} onClick={close}>
        <X size={14} aria-hidden />
      </button>
    </form>
  );
}
