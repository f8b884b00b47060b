/** The number of a lesson's commands that work, and the list of all verdicts. Showing it starts the player. */
import { useEffect, useState } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import { labText, type Lab } from '../../../labs/index.ts';
import { commandsOf, verdictText } from '../../../labs/verdicts/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { useModel } from '../../state/cluster-store.ts';
import { useDownloadCount } from '../../state/registry/download-store.ts';
import { judgeLesson, useVerdicts } from './verdict-store.ts';
import { VerdictLabel } from './VerdictMark.tsx';

export function VerdictCount({ lab }: { readonly lab: Lab }) {
  const version = useModel((model) => model.detailed[0]?.engine?.info.ServerVersion);
  const placeholders = useModel((model) => model.nodes.some((node) => node.allowsPlaceholders));
  const downloads = useDownloadCount();
  const { results, isBroken } = useVerdicts();
  const [isListed, setListed] = useState(false);
  useEffect(() => {
    if (version) void judgeLesson(lab, version, { placeholders, downloads });
  }, [lab, version, placeholders, downloads]);
  const commands = new Set(lab.steps.flatMap(commandsOf));
  const judged = results.filter(({ command }) => commands.has(command));
  const total = commands.size;
  const count = judged.filter((each) => each.verdict.kind === 'works').length;
  if (total === 0) return null;
  const progress = isBroken
    ? t`The rest of this lesson couldn't be tested.`
    : t`Testing command ${judged.length + 1} of ${total} in the background…`;
  return (
    <div className="lesson-count">
      <span>{judged.length < total ? progress : summaryOf(total, count)}</span>
      {judged.length > 0 && (
        <button type="button" className="lesson-link" onClick={() => setListed(true)}>
          {t`Which?`}
        </button>
      )}
      {isListed && <VerdictList lab={lab} close={() => setListed(false)} />}
    </div>
  );
}

function summaryOf(total: number, count: number): string {
  if (total === 1)
    return count === 1
      ? t`This lesson's command works here.`
      : t`This lesson's command may not work here.`;
  return plural(
    count,
    form`Of ${total} commands, ${count} works here.`,
    form`Of ${total} commands, ${count} work here.`,
  );
}

function VerdictList({ lab, close }: { readonly lab: Lab; readonly close: () => void }) {
  const results = useVerdicts((s) => s.results);
  return (
    <Dialog title={t`Commands in this lesson`} className="lesson-list" isModal onClose={close}>
      {lab.steps.map((step) => {
        const commands = commandsOf(step);
        const own = results.filter(({ command }) => commands.includes(command));
        if (own.length === 0) return null;
        return (
          <section key={step.id}>
            <h3>{labText(step.title)}</h3>
            <ul>
              {own.map(({ command, verdict }, i) => (
                <li key={i}>
                  <code>{command.text}</code>
                  <VerdictLabel verdict={verdict} />
                  <p>
                    <CodeText text={verdictText(verdict)} />
                  </p>
                </li>
              ))}
            </ul>
          </section>
        );
      })}
    </Dialog>
  );
}
