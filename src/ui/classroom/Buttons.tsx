/** Buttons that the teacher's lists share. */
import { useState } from 'react';
import { copyText } from '../share/clipboard';

interface SureProps {
  readonly text: string;
  /** The same with whom it is about. */
  readonly label: string;
  readonly act: () => unknown;
}

/** For what cannot be undone: it acts at the second click. */
export function Sure({ text, label, act }: SureProps) {
  const [sure, setSure] = useState(false);
  const click = () => {
    if (sure) act();
    setSure(!sure);
  };
  return (
    <button
      type="button"
      aria-label={`${label}${sure ? ' for good' : ''}`}
      data-sure={sure}
      onBlur={() => setSure(false)}
      onClick={click}
    >
      {sure ? 'For good?' : text}
    </button>
  );
}

export function CopyLink({ link, label }: { readonly link: string; readonly label: string }) {
  const [told, setTold] = useState('');
  const copy = async () => setTold((await copyText(link)) ? 'Copied' : 'Not copied');
  return (
    <button
      type="button"
      aria-label={label}
      title={link}
      onBlur={() => setTold('')}
      onClick={() => void copy()}
    >
      {told || 'Copy link'}
    </button>
  );
}
