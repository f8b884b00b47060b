/** The adviser's report of a setting whose effect isn't simulated. */
import { notesInNotice, PLACEHOLDER_OFFER, type RaisedNotice } from '../../../api';
import { t, translated } from '../../../i18n';
import { ManualLink } from '../../kit/manual/ManualLink';
import { AllowPlaceholders } from '../../terminal/AllowPlaceholders';
import { useHelp } from '../../lesson/allowed-help';

export function Notice({ notice }: { readonly notice: RaisedNotice }) {
  const { subject } = notice;
  const mayOffer = useHelp('placeholders');
  const text = mayOffer ? notice.text : notice.text.replace(` ${PLACEHOLDER_OFFER}`, '');
  const notes = notesInNotice(notice);
  return (
    <>
      <h2>{t`Not simulated`}</h2>
      <p>
        <code>{subject}</code>: {notes ? `${notes.map(translated).join('; ')}.` : translated(text)}{' '}
        <ManualLink
          to={/placeholder/i.test(text) ? 'placeholders' : 'notices'}
        >{t`Learn more`}</ManualLink>
      </p>
      {text.endsWith(PLACEHOLDER_OFFER) && <AllowPlaceholders />}
    </>
  );
}
