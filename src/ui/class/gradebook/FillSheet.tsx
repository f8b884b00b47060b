/** A dropped grade sheet: the column of each assignment, what doesn't match, and the filled-in file. */
import { useState } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import { fileName } from '../../../labs/class/index.ts';
import {
  fillSheet,
  findingText,
  lacksMaximum,
  MAXIMUM_LIMIT,
  placementIn,
  readMaximum,
  worksheetAdvice,
} from '../../../labs/gradebook/index.ts';
import type {
  BookPage,
  Finding,
  LmsSheet,
  Maximums,
  Placement,
} from '../../../labs/gradebook/index.ts';
import { download } from '../../kit/download.ts';
import { closeSheet } from './book-store.ts';
import { Button, Field } from './controls.tsx';
import { ExportButton } from './exporting.tsx';
import { Omitted } from './Omitted.tsx';
import { Questions } from './Questions.tsx';

const TITLES: Readonly<Record<LmsSheet['kind'], string>> = localized(() => ({
  worksheet: t`Moodle grading worksheet`,
  moodle: t`Moodle gradebook export`,
  canvas: t`Canvas gradebook export`,
}));

interface Props {
  readonly file: string;
  readonly sheet: LmsSheet;
  readonly pages: readonly BookPage[];
  readonly term: string;
}

interface Choices {
  readonly sheet: LmsSheet;
  readonly placement: Placement;
  readonly maximums: Maximums;
}

/** The column and the maximum that the teacher has chosen for each assignment. */
function useChoices(sheet: LmsSheet, pages: Props['pages']) {
  const [chosen, setChosen] = useState<Choices>();
  const { placement, maximums }: Choices =
    chosen?.sheet === sheet
      ? chosen
      : { sheet, placement: placementIn(sheet, pages), maximums: new Map() };
  const without = (id: string) => new Map([...maximums].filter(([other]) => other !== id));
  const setMaximum = (id: string, typed: string) => {
    const max = readMaximum(typed);
    const others = without(id);
    setChosen({ sheet, placement, maximums: max === undefined ? others : others.set(id, max) });
    return typed !== '' && max === undefined
      ? t`Enter a number above 0 and up to ${MAXIMUM_LIMIT}, with up to two decimals.`
      : undefined;
  };
  const place = (id: string, value: string) => {
    const column = value === 'new' ? value : Number.parseInt(value);
    // A column holds one assignment.
    const next = new Map(
      [...placement].filter(([other, at]) => other !== id && (at === 'new' || at !== column)),
    );
    setChosen({
      sheet,
      placement: value === '' ? next : next.set(id, column),
      maximums: without(id),
    });
  };
  return { placement, maximums, setMaximum, place };
}

export function FillSheet({ file, sheet, pages, term }: Props) {
  const { placement, maximums, setMaximum, place } = useChoices(sheet, pages);
  const { text, count, findings } = fillSheet(sheet, pages, placement, maximums);
  const isReady = count > 0 && !findings.some(({ kind }) => kind === 'no-maximum');
  const save = () =>
    download(fileName([file.replace(/\.\w+$/, ''), 'filled'], 'csv'), text, 'text/csv');
  return (
    <section className="teach-page book-fill" aria-label={t`Grade sheet`}>
      <h1>{TITLES[sheet.kind]}</h1>
      <p>{t`Choose the column of “${file}” that gets each assignment’s grades.`}</p>
      <ul className="class-list">
        {pages.map(({ assignment: { id, title } }) => (
          <li key={id}>
            <b>{title}</b>
            <select
              aria-label={t`Column for ${title}`}
              value={placement.get(id) ?? ''}
              onChange={({ target }) => place(id, target.value)}
            >
              <option value="">{t`Don’t fill in`}</option>
              {sheet.kind !== 'worksheet' && <option value="new">{t`New column`}</option>}
              {sheet.targets.map(({ column }) => (
                <option key={column} translate="no" value={column}>
                  {sheet.header[column]}
                </option>
              ))}
            </select>
            {placement.has(id) && lacksMaximum(sheet, placement.get(id)!) && (
              <Field
                key={placement.get(id)}
                label={
                  <>
                    {t`Maximum grade in your LMS`}
                    <span className="visually-hidden"> {title}</span>
                  </>
                }
                value={String(maximums.get(id) ?? '')}
                isPoints
                onSave={(typed) => setMaximum(id, typed)}
              />
            )}
          </li>
        ))}
      </ul>
      <Omitted term={term} />
      <Questions pages={pages.filter(({ assignment }) => placement.has(assignment.id))} />
      <div className="class-row">
        {isReady && (
          <ExportButton isPrimary onClick={save}>{t`Download the filled-in sheet`}</ExportButton>
        )}
        <Button onClick={closeSheet}>{t`Close`}</Button>
        <span role="status">{t`Grades filled in: ${count}`}</span>
      </div>
      {sheet.kind === 'worksheet' && isReady && <p>{worksheetAdvice()}</p>}
      <Findings
        heading={t`Check before you import`}
        findings={findings.filter(({ kind }) => kind !== 'no-submission')}
      />
      <Findings
        heading={t`Rows left as they were`}
        findings={findings.filter(({ kind }) => kind === 'no-submission')}
      />
    </section>
  );
}

function Findings({
  heading,
  findings,
}: {
  readonly heading: string;
  readonly findings: readonly Finding[];
}) {
  if (findings.length === 0) return null;
  return (
    <section className="teach-findings">
      <h2>{heading}</h2>
      {findings.map((finding, i) => (
        <p key={i}>{findingText(finding)}</p>
      ))}
    </section>
  );
}
