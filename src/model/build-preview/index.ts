/** Previews of a Dockerfile's next build. A separate entry point, so that the page loads it on demand. */
export { improve, type Improvement } from './improve.ts';
export { previewBuild, type Draft, type Preview } from './preview.ts';
export { improvementWords, marksOf, summaryOf, type LineMark } from './words.ts';
