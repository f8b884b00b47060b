/** The editor for a what-if's script. */
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import type { LabProblem } from '../../../labs/texts.ts';

interface Props {
  readonly text: string;
  readonly problem: LabProblem | undefined;
  readonly onChange: (text: string) => void;
  readonly onCompare: () => void;
}

export function Editor({ text, problem, onChange, onCompare }: Props) {
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!problem) onCompare();
      }}
    >
      <p>{rich`The cluster is copied twice, and both copies get the lines below. A line that starts with ${<code>change</code>} applies only to the second. Write a command as ${<code>node1$ docker …</code>}, and add ${<code>watch</code>} to skip what comes before it.`}</p>
      <textarea
        aria-label={t`What-if`}
        rows={9}
        spellCheck={false}
        value={text}
        onChange={(event) => onChange(event.target.value)}
      />
      <p role="alert">{problem && t`Line ${problem.line}: ${problem.text}`}</p>
      <button type="submit" disabled={problem !== undefined}>{t`Compare`}</button>
    </form>
  );
}
