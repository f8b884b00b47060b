/** The check that this Node can run Drydock. CommonJS with old syntax, so that even Node 10 prints the message. */
if (parseInt(process.versions.node, 10) < 26) {
  console.error(`Drydock requires Node.js 26 or later, but found ${process.version}.`);
  process.exit(1);
}
