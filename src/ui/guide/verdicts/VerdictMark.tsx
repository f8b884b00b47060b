/** The verdict under a lesson's command. A click has the adviser explain it. */
import { CircleCheck, CircleHelp, CircleSlash, CornerLeftUp, X } from 'lucide-react';
import type { LabCommand } from '../../../labs/index.ts';
import { verdictLabel, verdictText, type Verdict } from '../../../labs/verdicts/index.ts';
import { chooseVerdict, useVerdicts } from './verdict-store.ts';
import './verdicts.css';

const ICONS = {
  works: CircleCheck,
  fails: X,
  beyond: CircleSlash,
  earlier: CornerLeftUp,
  unknown: CircleHelp,
};

export function VerdictLabel({ verdict }: { readonly verdict: Verdict }) {
  const version = useVerdicts((s) => s.version);
  const Icon = ICONS[verdict.kind];
  return (
    <span className="lesson-verdict" data-kind={verdict.kind}>
      <Icon size={14} aria-hidden />
      {verdictLabel(verdict, version)}
    </span>
  );
}

export function VerdictMark({ command }: { readonly command: LabCommand }) {
  const verdict = useVerdicts((s) => s.results.find((each) => each.command === command)?.verdict);
  if (!verdict) return null;
  if (verdictText(verdict) === '') return <VerdictLabel verdict={verdict} />;
  return (
    <button type="button" onClick={() => chooseVerdict(command)}>
      <VerdictLabel verdict={verdict} />
    </button>
  );
}
