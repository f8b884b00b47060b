/** Time zones for Intl: by name, or the process's own. */
'use strict';
/** The abbreviations that American English uses. */
const KNOWN = /^(?:(?:[AECMP]|AK)[SD]T|HST)$/;
module.exports = {
  named(wish) {
    const [name, rule] = $.zone(wish === undefined ? undefined : String(wish)) || [];
    if (!rule) throw new RangeError('Invalid time zone specified: ' + String(wish));
    return {
      name: /^(?:Etc\/)?(?:UTC|GMT)$/.test(name) ? 'UTC' : name,
      offset: (time) => $.zoneAt(rule, time)[0],
      shown(time) {
        const [minutes, word] = $.zoneAt(rule, time);
        if (word === 'UTC' || word === 'GMT' || (minutes < 0 && KNOWN.test(word))) return word;
        const size = Math.abs(minutes);
        if (minutes === 0) return 'GMT';
        const rest = size % 60 === 0 ? '' : ':' + (size % 60);
        return 'GMT' + (minutes < 0 ? '-' : '+') + Math.floor(size / 60) + rest;
      },
    };
  },
};
