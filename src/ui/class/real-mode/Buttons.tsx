/** Buttons shared by the teacher's lists. */
import { useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { copyText } from '../../kit/clipboard.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';

interface LossProps {
  readonly text: string;
  /** The accessible name: the text plus its target. */
  readonly label: string;
  readonly loss: string;
  readonly act: () => unknown;
}

/** A button for an irreversible action. */
export function LossButton({ text, label, loss, act }: LossProps) {
  const ask = async () => {
    // translators: The label is an action, such as "End Ann’s cluster".
    const question = t`${label}?`;
    if (await confirmLoss({ question, loss, action: text })) act();
  };
  return (
    <button type="button" aria-label={label} onClick={() => void ask()}>
      {text}
    </button>
  );
}

export function CopyLink({ link, label }: { readonly link: string; readonly label: string }) {
  const [told, setTold] = useState('');
  const copy = async () => setTold((await copyText(link)) ? t`Copied` : t`Copy failed`);
  return (
    <button
      type="button"
      aria-label={label}
      title={link}
      onBlur={() => setTold('')}
      onClick={() => void copy()}
    >
      {told || t`Copy link`}
    </button>
  );
}
