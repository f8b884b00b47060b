/** A lab's what-if, which forks the learner's cluster as it is now. */
import { t } from '../../../i18n/index.ts';
import { Split } from 'lucide-react';

export function WhatIfButton({ text }: { readonly text: string }) {
  const open = () =>
    import('../../views/what-if/open.tsx').then(({ openWhatIf }) => openWhatIf(text));
  return (
    <button type="button" className="guide-on" onClick={() => void open()}>
      <strong>{t`Compare both side by side`}</strong>
      <Split size={16} aria-hidden />
    </button>
  );
}
