/** Publishes the courses in `src/labs/courses`. A course with an error fails the build. */
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { COURSES, SAMPLE_COURSES } from '../../src/labs/format/course.ts';

async function servedFiles(root: string) {
  const { findCourses } = await import('../../src/bin/labs/find.ts');
  const { courseFiles } = await import('../../src/bin/course/read-course.ts');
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
