// Runs a page's script until its first request, and prints that request's URL.
globalThis.window = globalThis;
globalThis.location = new URL(process.argv.at(-1));
globalThis.fetch = (address) => {
  console.log(new URL(address, process.argv.at(-1)).href);
  process.exit(0);
};
