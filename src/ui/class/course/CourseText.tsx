/** A course's Markdown. It comes from the site itself, so it keeps its links and images. */
import { inContext, localized, t } from '../../../i18n/index.ts';
import { escapeHtml, htmlWithTables } from '../../../labs/markdown.ts';

/** The buttons and tabs that a course can name in bold, with their labels in the reader's language. */
const LABELS: Readonly<Record<string, string>> = localized(() => ({
  'Hand in': t`Hand in`,
  Assignment: t`Assignment`,
  'Assign or grade': t`Assign or grade`,
  Assign: t`Assign`,
  Grade: inContext('verb')`Grade`,
  'Make this an exam': t`Make this an exam`,
  'Download the teacher’s copy': t`Download the teacher’s copy`,
}));

const labeled = (name: string) => (Object.hasOwn(LABELS, name) ? escapeHtml(LABELS[name]!) : name);

/** Links open in a new tab, so that a teacher keeps the plan in view. */
export function CourseText({ markdown }: { readonly markdown: string }) {
  const html = htmlWithTables(markdown)
    .replaceAll('<a href=', '<a target="_blank" href=')
    .replace(/(?<=<strong>)[^<]+(?=<\/strong>)/g, labeled);
  return <div className="course-text" dangerouslySetInnerHTML={{ __html: html }} />;
}
