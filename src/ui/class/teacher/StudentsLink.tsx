/** The link of an assignment, with the reasons why it may not work for students. */
import { useEffect, useState } from 'react';
import { t } from '../../../i18n';
import { cardTitled } from '../../../labs/built-in/catalog-index';
import {
  assignmentHash,
  filesDigest,
  linkWarnings,
  partsOf,
  shortHash,
  studentCopy,
  type Assignment,
} from '../../../labs/class';
import { RELEASED_LABS } from '../../../labs/released';
import { builtInFiles } from '../../../labs/texts';
import { copyText } from '../../kit/clipboard';
import { useClass } from './class-store';
import { pageAddress } from './teach-store';

async function hashesOf(assignment: Assignment) {
  const copy = studentCopy(assignment);
  const ids = partsOf(copy, '').map(async ({ lab }, i) => {
    const digest = filesDigest(copy.labs[i]!.files);
    const released = RELEASED_LABS.find((each) => each.digest === digest);
    if (released) return released.id;
    const id = cardTitled(lab.title)?.id;
    const files = id === undefined ? [] : await builtInFiles(id).catch(() => []);
    return filesDigest([...files]) === digest ? id : undefined;
  });
  return {
    assignment,
    short: shortHash(copy, await Promise.all(ids)),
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
