/** The adviser's message that something the step needs is missing, stopped or in the way, with the way back. */
import { localized, t } from '../../../i18n/index.ts';
import { fileOf, type SolutionLine } from '../../../labs/index.ts';
import { blameOf, troubleOf } from '../../../labs/guide/index.ts';
import { foldScript } from '../../../lib/base/index.ts';
import { blameText, troubleText, type Repair } from '../../../labs/guide/telling.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { useGuide } from '../checks/guide-store.ts';
import { observation } from '../checks/observation.ts';
import { canResetNodes, offerReset } from '../real-mode/kept-nodes.ts';
import { describeLine } from '../solutions/perform.ts';
import { currentRepairs, repair } from '../solutions/run-repair.ts';
import { useCanUndo } from '../undo/use-undo.ts';
import { UndoButton } from './UndoButton.tsx';

const PLANS: Record<Repair['kind'], string> = localized(() => ({
  // translators: A verb. The commands that the Repair button runs follow it.
  commands: t`Runs:`,
  replay: t`Repeats the earlier steps on new nodes, and keeps your answers.`,
}));

export const planOf = (plan: Repair): string =>
  [PLANS[plan.kind], ...(plan.kind === 'commands' ? plan.lines.map(listed) : [])].join('\n');

export function Trouble() {
  const guide = useGuide();
  const canUndo = useCanUndo();
  const trouble = troubleOf(guide);
  if (!trouble) return null;
  const blame = blameOf(guide, trouble);
  const { view } = observation();
  // A real shell doesn't report the text of its commands.
  const text = blame?.text ? blameText(blame, trouble, view) : troubleText(trouble, view);
  return (
    <>
      <p data-difference={'aspect' in trouble ? trouble.aspect : undefined}>
        <CodeText text={text} />
      </p>
      {blame && host().can.rewind ? canUndo && <UndoButton id={blame.id} isMain /> : <Repairs />}
    </>
  );
}

function Repairs() {
  const [first] = currentRepairs();
  return (
    <>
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
