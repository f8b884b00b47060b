/** The buttons that replay a finding: in the full page, or beside the same failure with a fix. */
import { useState, useTransition } from 'react';
import { language, t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { failureText, type Finding, type Fix, type Replay } from '../../../model/try/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { maskRun } from '../../state/run/mask-run.ts';
import { addressOf } from '../../state/run/run-link.ts';
import { replayOf } from './try-store.ts';

/** The link can be copied, and stays in the history of the browser. */
export const runLink = async ({ run }: Replay, options: Record<string, string>) =>
  addressOf(`?${new URLSearchParams({ ...options, lang: language() })}`, {
    run: await maskRun(run, 'secrets'),
    lines: [],
    lab: null,
  });

const startOf = ({ failedAt }: Replay) => String(Math.max(0, failedAt - SECOND_US));

export function OpenRun({ finding }: { readonly finding: Finding }) {
  const [link, setLink] = useState('');
  const [isPending, start] = useTransition();
  const open = async () => {
    const replay = await replayOf(finding);
    if (!replay) return;
    const { at, subject } = replay;
    const host = new URLSearchParams(location.search).get('host') === 'inline' ? 'inline' : 'pool';
    const address = await runLink(replay, {
      host,
      from: startOf(replay),
      at: String(at),
      why: `${subject.type}:${subject.name}`,
    });
    setLink(address);
    // A browser may block a tab that opens this long after the click. The link then remains.
    window.open(address, '_blank', 'noopener');
  };
  if (link !== '')
    return <a className="try-button" href={link} target="_blank">{t`Open the run ↗`}</a>;
  return (
    <button type="button" className="try-button" disabled={isPending} onClick={() => start(open)}>
      {isPending ? t`Replaying…` : t`Open the run`}
    </button>
  );
}

export function SideBySide({ finding, fix }: { readonly finding: Finding; readonly fix: Fix }) {
  const [sides, setSides] = useState<readonly string[]>();
  const [isPending, start] = useTransition();
  const open = async () => {
    const [before, after] = await Promise.all([replayOf(finding), replayOf(fix.after, fix.plan)]);
    const { theme = 'dark' } = document.documentElement.dataset;
    const embed = (replay: Replay) =>
      runLink(replay, {
        embed: '1',
        view: 'overview',
        speed: '3',
        theme,
        at: startOf(replay),
      });
    if (before && after) setSides(await Promise.all([embed(before), embed(after)]));
  };
  const titles = [t`Your file`, t`With the change`];
  return (
    <>
      <button
        type="button"
        className="try-button try-main"
        disabled={isPending}
        onClick={() => start(open)}
      >
        {isPending ? t`Replaying…` : t`Watch side by side`}
      </button>
      {sides && (
        <Dialog
          title={failureText(finding.failure)}
          className="try-dialog try-sides"
          isModal
          onClose={() => setSides(undefined)}
        >
          <div className="try-frames">
            {sides.map((link, i) => (
              <section key={i}>
                <h3>{titles[i]}</h3>
                <iframe title={titles[i]} src={link} />
              </section>
            ))}
          </div>
        </Dialog>
      )}
    </>
  );
}
