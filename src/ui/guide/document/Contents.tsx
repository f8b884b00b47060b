/** A lesson's contents: its chapters and pages, and the headings of the open page. */
import { ChevronDown } from 'lucide-react';
import { inContext, t } from '../../../i18n/index.ts';
import { headingsOf, labText, type Lab, type PageOfSteps } from '../../../labs/index.ts';
import { MenuButton, type MenuItem } from '../../kit/controls/Menu.tsx';

interface Props {
  readonly lab: Lab;
  readonly pages: readonly PageOfSteps[];
  readonly page: PageOfSteps;
  readonly go: (step: number) => void;
}

function itemsOf({ lab, pages, page, go }: Props): MenuItem[] {
  return pages.flatMap((each, i) => {
    const { chapters, title, start, end } = each;
    const before = pages[i - 1];
    // A page can open the chapter that has its title.
    const known = before ? [...before.chapters, before.title] : [];
    const differs = chapters.findIndex((chapter, depth) => chapter !== known[depth]);
    const opened = chapters.map((label, depth) => ({ label, depth, run: () => go(start) }));
    const headings = lab.steps.slice(start, each === page ? end : start).flatMap((step, at) =>
      headingsOf(step).map(({ level, text }) => ({
        label: labText(text),
        depth: chapters.length + level - 1,
        run: () => go(start + at),
      })),
    );
    return [
      ...(differs < 0 ? [] : opened.slice(differs)),
      { label: title, depth: chapters.length, isChecked: each === page, run: () => go(start) },
      ...headings.filter(({ label }) => label !== title),
    ];
  });
}

export function Contents(props: Props) {
  const number = props.pages.indexOf(props.page) + 1;
  const total = props.pages.length;
  const label = inContext('of a lesson')`Contents`;
  return (
    <MenuButton className="lesson-contents" label={label} items={() => itemsOf(props)}>
      {label} <ChevronDown size={14} aria-hidden />
      {total > 1 && <span>{t`Page ${number} of ${total}`}</span>}
    </MenuButton>
  );
}
