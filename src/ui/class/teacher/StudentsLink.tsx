/** The link of an assignment, with the reasons why it may not work for students. */
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import {
  assignmentHash,
  linkWarnings,
  shortHash,
  studentCopy,
  type Assignment,
} from '../../../labs/class/index.ts';
import { copyText } from '../../kit/clipboard.ts';
import { builtInSource } from './built-in-source.ts';
import { useClass } from './class-store.ts';
import { pageAddress } from './teach-store.ts';

async function hashesOf(assignment: Assignment) {
  const copy = studentCopy(assignment);
  const sources = assignment.labs.map(({ files }) => builtInSource(files));
  return {
    assignment,
    short: shortHash(copy, await Promise.all(sources)),
    whole: assignmentHash(copy),
  };
}

export function StudentsLink({ assignment }: { readonly assignment: Assignment }) {
  const classAddress = useClass((s) => s.live?.address);
  const [hashes, setHashes] = useState<Awaited<ReturnType<typeof hashesOf>>>();
  const [isWhole, setWhole] = useState(false);
  const [status, setStatus] = useState('');
  useEffect(() => void hashesOf(assignment).then(setHashes), [assignment]);
  if (hashes?.assignment !== assignment) return null;
  const { short, whole = short } = hashes;
  if (!short) return <p>{t`This assignment is too large for a link. Hand out the file.`}</p>;
  // Students can't reach this computer by its loopback address.
  const link = (classAddress?.replace(/join$/, '') ?? pageAddress()) + (isWhole ? whole : short);
  const copy = async () =>
    setStatus((await copyText(link)) ? t`Copied.` : t`Select the link to copy it.`);
  return (
    <>
      <label className="class-field">
        {t`Link for your students`}
        <input readOnly value={link} onFocus={({ target }) => target.select()} />
      </label>
      {linkWarnings(link, classAddress !== undefined).map((warning) => (
        <p key={warning} className="class-warning">
          {warning}
        </p>
      ))}
      {short !== whole && (
        <label>
          <input type="checkbox" checked={isWhole} onChange={() => setWhole(!isWhole)} />{' '}
          {t`Include the labs’ text. A short link works only on sites that have this version of its labs.`}
        </label>
      )}
      <div className="class-row">
        <button
          type="button"
          className="class-button"
          onClick={() => void copy()}
        >{t`Copy link`}</button>
        <span role="status">{status}</span>
      </div>
    </>
  );
}
