/** A fix's prices, and the things that it erases. It goes before the fix's commands, so that it is read first. */
import { TriangleAlert } from 'lucide-react';
import { warningOf, type Fix, type TriedFix } from '../../../model/why/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import './loss-warning.css';

export function LossWarning({ fix }: { readonly fix: Fix | TriedFix }) {
  const text = warningOf(fix);
  if (!text) return null;
  return (
    <p className="loss-warning" role="note">
      <TriangleAlert size={16} aria-hidden />
      <span>
        <CodeText text={text} />
      </span>
    </p>
  );
}
