/** The catalog's sections for the courses and labs that the site's owner has added. */
import { t } from '../../i18n/index.ts';
import { Collection } from '../guide/lab-editor/Collection.tsx';
import { useSiteLabs } from '../guide/lab-editor/site-labs.ts';
import { takeCourseUrl, useOwnCourses } from './courses.ts';

export function SiteCourses() {
  const courses = useOwnCourses();
  if (courses.length === 0) return null;
  return (
    <section className="catalog-site" aria-label={t`Courses`}>
      <h2>{t`Courses`}</h2>
      <div className="workshop-group">
        {courses.map(({ id, title }) => (
          <a key={id} href={takeCourseUrl(id)}>
            <strong>{title}</strong> <span>{t`Take this course`}</span>
          </a>
        ))}
      </div>
    </section>
  );
}

export function SiteLabs({ query }: { readonly query: string }) {
  const list = useSiteLabs(query);
  if (!list) return null;
  const { title } = list.collection;
  return (
    <section className="catalog-site" aria-label={title}>
      <h2>{title}</h2>
      <Collection {...list} />
    </section>
  );
}
