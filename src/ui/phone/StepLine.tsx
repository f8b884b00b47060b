/** The line below a phone's terminal, where the guide is out of view: the step's next command, or that it is done. */
import { ChevronLeft } from 'lucide-react';
import { stepDone } from '../../labs';
import { useLab } from '../guide/lab-store';
import { useCommands } from '../state/command-store';
import { showCard, usePage } from '../state/page-store';

/** The longest command that fits in two rows. A fixed height keeps the terminal from resizing. */
const FITS = 64;

export function StepLine() {
  const { lab, progress, lastBefore } = useLab();
  const commands = useCommands((s) => s.commands);
  const node = usePage((s) => s.terminal);
  const isGuided = usePage((s) => s.guide === 'lab');
  const step = lab.steps[progress.step];
  if (!isGuided || !step || step.checks.length === 0) return null;
  const lines = step.parts.flatMap((part) => (part.kind === 'command' ? part.command : []));
  let next = 0;
  for (const { id, text } of commands) {
    const at = lines.findIndex((line, i) => i >= next && line.text === text);
    if (id > lastBefore && at >= 0) next = at + 1;
  }
  const line = lines[next];
  const isTypable =
    line?.node === node && line.text.length <= FITS && !/\n|-token\}/.test(line.text);
  return (
    <button type="button" className="step-line" onClick={() => showCard('guide')}>
      <ChevronLeft size={14} aria-hidden />
      {stepDone(step, progress) ? (
        <strong>This step is done</strong>
      ) : isTypable ? (
        <>
          Next: <code>{line.text}</code>
        </>
      ) : (
        <span>Back to the step</span>
      )}
    </button>
  );
}
