/** A fix, and the result of its trial. The learner makes the change. */
import { CircleCheck } from 'lucide-react';
import { useState } from 'react';
import { CodeText } from '../../kit/CodeText.tsx';
import { rich } from '../../kit/language.ts';
import { inContext, t } from '../../../i18n/index.ts';
import { trialText, type AdvisedFix } from '../../../labs/advice/index.ts';
import { isLoss, harmTexts, type Fix, type TriedFix } from '../../../model/why/index.ts';
import { copyText } from '../../kit/clipboard.ts';
import { useModel } from '../../state/cluster-store.ts';
import { showCard } from '../../state/page-store.ts';
import { openFile } from '../../terminal/editor/editor-store.ts';
import { Diff } from './Diff.tsx';
import { LossWarning } from './LossWarning.tsx';
import './why.css';

export function OfferedFix({ fix }: { readonly fix: Fix | TriedFix }) {
  const { edits, commands } = fix;
  const hasOneNode = useModel((m) => m.nodes.length === 1);
  const added = edits.flatMap(({ after }) => after);
  const open = () => {
    for (const { node, path } of edits) openFile(node, path);
    showCard('terminal');
  };
  return (
    <section className="why-fix" aria-label={inContext('noun')`Fix`}>
      <LossWarning fix={fix} />
      <div className="why-change">
        {edits.map((edit, i) => (
          <Diff key={i} edit={edit} />
        ))}
        {commands.map(({ node, command }, i) => (
          <code key={i} data-prompt={hasOneNode ? '$' : `${node}$`}>
            {command}
          </code>
        ))}
      </div>
      {'costs' in fix ? (
        <Trial fix={fix} />
      ) : (
        <p className="why-note">{t`Untried: this cluster can't be copied. Check what the change stops or deletes before you make it.`}</p>
      )}
      <div className="why-actions">
        {edits.length > 0 && <button type="button" onClick={open}>{t`Open the file`}</button>}
        {added.length > 0 ? (
          <Copy label={t`Copy the change`} lines={added} />
        ) : (
          commands.length > 0 && (
            <Copy label={t`Copy the commands`} lines={commands.map(({ command }) => command)} />
          )
        )}
      </div>
    </section>
  );
}

function Trial({
  fix: { probe, traffic, costs, isRetry, isForStep },
}: {
  readonly fix: AdvisedFix;
}) {
  const effects = harmTexts(costs.filter((each) => !isLoss(each))).join(' ');
  return (
    <>
      <details>
        <summary>
          <CircleCheck size={18} aria-hidden /> {trialText({ isForStep })}
        </summary>
        <p>
          {traffic ? (
            t`Under the same traffic and timeouts, requests go unanswered without the change, and all succeed with it.`
          ) : isRetry || isForStep ? (
            <code>{probe.command}</code>
          ) : (
            rich`This test fails without the change, and passes with it: ${<code>{probe.command}</code>}`
          )}
        </p>
      </details>
      {effects && (
        <p>
          <b>{t`Side effects:`}</b> <CodeText text={effects} />
        </p>
      )}
    </>
  );
}

function Copy({ label, lines }: { readonly label: string; readonly lines: readonly string[] }) {
  const [isCopied, setCopied] = useState(false);
  return (
    <button
      type="button"
      onClick={() => void copyText(lines.join('\n')).then(setCopied)}
      onBlur={() => setCopied(false)}
    >
      {isCopied ? t`Copied` : label}
    </button>
  );
}
