/** The adviser's message that something the step needs is missing, stopped or in the way, with its repair. */
import { localized, t } from '../../../i18n';
import { fileOf, type SolutionLine } from '../../../labs';
import { troubleOf } from '../../../labs/guide';
import { foldScript } from '../../../lib/base';
import { troubleText, type Repair } from '../../../labs/guide/telling';
import { useLab } from '../../lesson/lab-store';
import { host } from '../../state/cluster';
import { useGuide } from '../guide-store';
import { observation } from '../observation';
import { canResetNodes, offerReset } from '../kept-nodes';
import { describeLine } from '../perform';
import { currentRepairs, repair } from '../run-repair';

const PLANS: Record<Repair['kind'], string> = localized(() => ({
  // translators: A verb. The commands that the Repair button runs follow it.
  commands: t`Runs:`,
  rewind: t`Rewinds the cluster to the start of this step, and keeps your answers.`,
  replay: t`Repeats the earlier steps on new nodes, and keeps your answers.`,
}));

export const planOf = (plan: Repair): string =>
  [PLANS[plan.kind], ...(plan.kind === 'commands' ? plan.lines.map(listed) : [])].join('\n');

export function Trouble() {
  const trouble = useGuide(troubleOf);
  if (!trouble) return null;
  const [first] = currentRepairs();
  return (
    <>
      <p data-difference={'aspect' in trouble ? trouble.aspect : undefined}>
        {troubleText(trouble, observation().view)}
      </p>
      {first ? (
        <>
          <p>
            {PLANS[first.kind]}{' '}
            {first.kind === 'commands' && <code>{first.lines.map(listed).join('\n')}</code>}
          </p>
          <button
            type="button"
            className="adviser-action"
            onClick={() => {
              // The button is about to disappear.
              document.querySelector<HTMLElement>('.guide-body')?.focus();
              void repair(first);
            }}
          >{t`Repair`}</button>
        </>
      ) : canResetNodes() ? (
        // The difference may come from an earlier lab, so there may be no step to go back to.
        <button
          type="button"
          className="adviser-action"
          onClick={offerReset}
        >{t`Start over on clean nodes…`}</button>
      ) : (
        <p>{t`Go back to the step that set this up, and repeat its commands.`}</p>
      )}
    </>
  );
}

/** A line in full, since clicking Repair is the approval to run it on real nodes. */
function listed(line: SolutionLine): string {
  const { lab } = useLab.getState();
  const isReal = !host().can.rewind;
  if (line.kind === 'command') {
    const { node, text } = line.command;
    return `${lab.nodes > 1 ? `${node}: ` : ''}${isReal ? text : foldScript(text)}`;
  }
  const step = lab.steps.find(({ solution }) => solution.includes(line));
  const file = isReal && line.kind === 'write' && fileOf(step, line);
  return file ? `${describeLine(line)}\n${file.text}` : describeLine(line);
}
