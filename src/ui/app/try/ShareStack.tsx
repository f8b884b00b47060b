/** The Share dialog of a stack's report: a link that contains the stack, or the report as a file. */
import { useMemo, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { LINK_MAX_LENGTH } from '../../../labs/files/index.ts';
import { maskInput } from '../../../model/stack/index.ts';
import { reportHtml, type Report } from '../../../model/try/index.ts';
import { copyText } from '../../kit/clipboard.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { download } from '../../kit/download.ts';
import { MaskChoice } from '../../sharing/MaskChoice.tsx';
import { LINK, packStack } from './stack-link.ts';
import { useTry } from './try-store.ts';

export function ShareStack({
  report,
  onClose,
}: {
  readonly report: Report;
  readonly onClose: () => void;
}) {
  const { plan } = report;
  const [isMasked, setMasked] = useState(true);
  const [status, setStatus] = useState('');
  const input = useMemo(() => (isMasked ? maskInput(plan) : plan.input), [plan, isMasked]);
  const link = useMemo(
    () => new URL(`?stack${LINK}${packStack(input)}`, location.href).href,
    [input],
  );
  const fits = link.length <= LINK_MAX_LENGTH;
  const contents = [
    ...Object.entries(input.variables ?? {}).map(([name, value]) => `${name}=${value}`),
    ...Object.entries(input.files).map(([path, text]) => `# ${path}\n${text}`),
  ];
  const copy = async () =>
    setStatus(
      (await copyText(link))
        ? t`Copied.`
        : t`The browser blocked copying. Copy the link from the field.`,
    );
  const save = () =>
    download(
      'drydock-report.html',
      reportHtml(report, Object.values(useTry.getState().advice)),
      'text/html',
    );
  return (
    <Dialog title={t`Share this report`} className="try-dialog" isModal onClose={onClose}>
      <MaskChoice isMasked={isMasked} onChange={setMasked} contents={contents.join('\n')} />
      {fits ? (
        <input
          readOnly
          aria-label={t`Link to this stack`}
          value={link}
          onFocus={({ target }) => target.select()}
        />
      ) : (
        <p>{t`These files are too large for a link.`}</p>
      )}
      <div className="try-actions">
        <button
          type="button"
          className="try-button try-main"
          disabled={!fits}
          onClick={() => void copy()}
        >{t`Copy the link`}</button>
        <button
          type="button"
          className="try-button"
          onClick={save}
        >{t`Save the report as HTML`}</button>
      </div>
      <p role="status">{status}</p>
    </Dialog>
  );
}
