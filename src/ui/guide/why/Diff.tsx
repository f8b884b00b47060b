/** The lines that an edit removes and adds. */
import type { Edit } from '../../../model/why/index.ts';
import { rich } from '../../kit/language.ts';
import { shortPath } from '../steps/step-files.ts';
import './diff.css';

export function Diff({ edit }: { readonly edit: Edit }) {
  const { before, after, line } = edit;
  const file = <span translate="no">{shortPath(edit)}</span>;
  const indent = Math.min(...[...before, ...after].map((text) => text.search(/\S|$/)));
  return (
    <>
      <small>{rich`${file}, line ${line}`}</small>
      {before.map((text, i) => (
        <del key={i} translate="no" data-prompt="-">
          {text.slice(indent)}
        </del>
      ))}
      {after.map((text, i) => (
        <ins key={i} translate="no" data-prompt="+">
          {text.slice(indent)}
        </ins>
      ))}
    </>
  );
}
