/** The adviser's report of a setting whose effect isn't simulated. */
import { notesInNotice, noticeKind, PLACEHOLDER_OFFER, type RaisedNotice } from '../../../api';
import { t, translated } from '../../../i18n';
import { ManualLink } from '../../kit/manual/ManualLink';
import { AllowPlaceholders } from '../../terminal/AllowPlaceholders';
import { useHelp } from '../../lesson/allowed-help';

export function Notice({ notice }: { readonly notice: RaisedNotice }) {
  const { subject } = notice;
  const mayOffer = useHelp('placeholders');
  const text = mayOffer ? notice.text : notice.text.replace(` ${PLACEHOLDER_OFFER}`, '');
  const notes = notesInNotice(notice);
  const kind = noticeKind({ subject, text });
  return (
    <>
      <h2>{t`Not simulated`}</h2>
      <p>
        <code>{subject}</code>: {notes ? `${notes.map(translated).join('; ')}.` : translated(text)}{' '}
        <ManualLink to={kind === 'other' ? 'notices' : 'placeholders'}>{t`Learn more`}</ManualLink>
      </p>
      {kind === 'offer' && <AllowPlaceholders />}
    </>
  );
}
