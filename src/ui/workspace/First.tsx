/** The caption before the user's first action. */
import { rich } from '../kit/language.ts';
import { t } from '../../i18n/index.ts';
import { stepDone } from '../../labs/index.ts';
import { useLab } from '../lab-state/lab-store.ts';
import { useIsPhone } from '../kit/use-is-phone.ts';
import { host } from '../state/cluster.ts';
import { useModel } from '../state/cluster-store.ts';
import { useCommands } from '../state/command-store.ts';
import { usePage } from '../state/page-store.ts';
import { lacksToken } from '../state/session.ts';
import { firstHint } from './first-hint.ts';

export function First() {
  const hasNodes = useModel((model) => model.nodes.length > 0);
  const typed = useCommands((s) => s.commands);
  const phone = useIsPhone();
  const guide = usePage((s) => (s.guideOpen || phone ? s.guide : undefined));
  const { lab, progress, preparation } = useLab();
  if (!hasNodes) return null;
  const step = lab.steps[progress.step];
  const part = step?.parts.find((part) =>
    part.kind === 'command'
      ? !typed.some(({ text }) => text === part.command.text)
      : part.kind !== 'prose',
  );
  const hint = firstHint({
    isVisit: !host().can.own,
    isPreparing: preparation === 'runs',
    guide: guide === 'lab' && lab.steps.length === 0 ? undefined : guide,
    isStepDone: step !== undefined && step.checks.length > 0 && stepDone(step, progress),
    next: part?.kind === 'command' && !lacksToken(part.command.text) ? part.command : undefined,
  });
  return (
    <p className="because">
      {typeof hint === 'string'
        ? hint
        : rich`Type ${<code>{hint.text}</code>} on ${hint.node}, or press ${<b>{t`Run`}</b>} in the guide.`}
    </p>
  );
}
