/** The adviser's report of a setting whose effect isn't simulated or, on real nodes, of a built-in image. */
import {
  notesInNotice,
  noticeKind,
  PLACEHOLDER_OFFER,
  type RaisedNotice,
} from '../../../api/index.ts';
import { t, translated } from '../../../i18n/index.ts';
import { rich } from '../../kit/language.ts';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import { AllowPlaceholders } from '../../terminal/AllowPlaceholders.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';

/** The subject of the first placeholder that the page has explained. Only that one mentions real mode. */
let firstPlaceholder: string | undefined;

const isFirstPlaceholder = (subject: string) => (firstPlaceholder ??= subject) === subject;

export function BuiltInNotice({ notice }: { readonly notice: RaisedNotice }) {
  return (
    <>
      <h2>{t`Built-in image`}</h2>
      <p>
        <code>{notice.subject}</code>: {translated(notice.text)}{' '}
        <ManualLink to="builtInImages">{t`Learn more`}</ManualLink>
      </p>
    </>
  );
}

export function Notice({ notice }: { readonly notice: RaisedNotice }) {
  const { subject } = notice;
  const mayOffer = useHelp('placeholders');
  const text = mayOffer ? notice.text : notice.text.replace(` ${PLACEHOLDER_OFFER}`, '');
  const notes = notesInNotice(notice);
  const kind = noticeKind({ subject, text });
  // translators: A link in "To run real images, use…".
  const realMode = <ManualLink to="realMode">{t`real mode`}</ManualLink>;
  const option = <code>--online</code>;
  return (
    <>
      <h2>{t`Not simulated`}</h2>
      <p>
        <code>{subject}</code>: {notes ? `${notes.map(translated).join('; ')}.` : translated(text)}{' '}
        <ManualLink to={kind === 'other' ? 'notices' : 'placeholders'}>{t`Learn more`}</ManualLink>
      </p>
      {kind === 'placeholder' && isFirstPlaceholder(subject) && (
        <p>{rich`To run real images, use ${realMode} with the option ${option}.`}</p>
      )}
      {kind === 'offer' && <AllowPlaceholders />}
    </>
  );
}
