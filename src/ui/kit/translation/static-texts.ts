/** The text of static HTML, by the `data-text` attribute of its element. */

export const STATIC_SCRIPT = 'static-page.js';

export const staticTexts = (t: (texts: readonly string[]) => string) => ({
  // index.html and stage.html
  noServer: t`This page was opened as a file, but it needs a web server. Run \`npm start\` in the Drydock folder or, for a built site, \`python3 -m http.server\` in this page's folder. \`drydock site --single FILE\` creates a page that works without a server.`,
  noOrigin: t`Drydock can't start in this sandboxed frame. The author of the surrounding page needs to add \`allow-same-origin\` to the frame's \`sandbox\` attribute.`,
  noStart: t`The page didn't load completely.`,
  tooOld: t`This browser is too old to run Drydock. Use Chrome 120, Firefox 128 or Safari 17, or later.`,
  tryAgain: t`Try again`,
  // SCORM packages
  launching: t`Starting… This page needs JavaScript, and must be opened from an LMS or a web server.`,
  notIncluded: t`Not included`,
  leftOut: t`That page isn’t available: this SCORM package includes only what the labs of its assignment need.`,
  back: t`Back to the assignment`,
});

export type StaticText = keyof ReturnType<typeof staticTexts>;
