/** Publishes the courses in `src/labs/courses`. A course with an error fails the build. */
import { join } from 'node:path';
import { require as requireSource } from 'tsx/cjs/api';
import type { Plugin } from 'vite';
import type * as Reader from '../../bin/course/read-course.ts';
import type * as Find from '../../bin/labs/find.ts';
import { COURSES, SAMPLE_COURSES } from '../../labs/format/course.ts';

async function servedFiles(root: string) {
  // Loaded at run time, for the reason given in lab-catalog.ts.
  const load = (file: string): unknown => requireSource(`../../bin/${file}`, import.meta.url);
  const { findCourses } = load('labs/find.ts') as typeof Find;
  const { courseFiles } = load('course/read-course.ts') as typeof Reader;
  return (await courseFiles(findCourses(join(root, 'src/labs/courses')), [], SAMPLE_COURSES)).files;
}

export const courses = (): Plugin => ({
  name: 'drydock-courses',
  async buildStart() {
    const { command, root } = this.environment.config;
    if (command !== 'build') return;
    for (const [fileName, source] of await servedFiles(root))
      this.emitFile({ type: 'asset', fileName, source });
  },
  configureServer({ middlewares, config }) {
    middlewares.use(`/${COURSES}`, ({ originalUrl = '' }, response, next) => {
      servedFiles(config.root)
        .then((files) => files.get(decodeURI(originalUrl).slice(1)))
        .then((content) => (content === undefined ? next() : response.end(content)), next);
    });
  },
});
