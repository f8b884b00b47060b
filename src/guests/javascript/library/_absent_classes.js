/** Classes that programs ask for ("is it a WritableStream?") and make one of to see what is there. None can be used here. */
'use strict';
const unused = (name) => ({
  get(made, key) {
    if (key in made || typeof key === 'symbol') return made[key];
    return () => $.absent(name);
  },
});
module.exports = new Proxy(
  {},
  {
    get(made, name) {
      const missing = {
        [name]: class {
          constructor() {
            return new Proxy(this, unused(name));
          }
        },
      };
      return (made[name] ||= Object.defineProperty(missing[name], 'name', { value: name }));
    },
  },
);
