/**
 * `Intl` for the languages in LANGUAGES, with the zones in ZONES; other ones are not simulated. Patterns and names
 * are those of CLDR 44, which Node 20 has.
 */
'use strict';
const zones = require('_time_zones');
const LANGUAGES = {
  en: {
    group: ',',
    point: '.',
    percent: '%',
    money: (sign, n) => sign + (/[A-Z]$/.test(sign) ? '\u00a0' : '') + n,
    signs: { USD: '$', EUR: '€', GBP: '£', JPY: '¥', INR: '₹', CNY: 'CN¥', BRL: 'R$', CAD: 'CA$' },
    compact: ['K', 'M', 'B', 'T'],
    months: 'January February March April May June July August September October November December',
    days: 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday',
    numeric: 'M/D/Y',
    long: 'm D, Y',
    joins: [', ', ', ', ' at '],
    half: true,
  },
  'en-GB': {
    signs: { USD: 'US$', EUR: '€', GBP: '£', JPY: 'JP¥' },
    compact: ['k', 'm', 'bn', 'tn'],
    numeric: 'D/M/Y',
    padded: true,
    long: 'D m Y',
    // The weekday alone with a short month has no comma.
    joins: [', ', ', ', ' at '],
    shortJoin: ' ',
    half: false,
  },
  de: {
    group: '.',
    point: ',',
    percent: '\u00a0%',
    money: (sign, n) => n + '\u00a0' + sign,
    signs: { USD: '$', EUR: '€', GBP: '£', JPY: '¥' },
    compact: ['', '\u00a0Mio.', '\u00a0Mrd.', '\u00a0Bio.'],
    months: 'Januar Februar März April Mai Juni Juli August September Oktober November Dezember',
    short: 'Jan. Feb. März Apr. Mai Juni Juli Aug. Sept. Okt. Nov. Dez.',
    days: 'Sonntag Montag Dienstag Mittwoch Donnerstag Freitag Samstag',
    shortDays: 'So. Mo. Di. Mi. Do. Fr. Sa.',
    numeric: 'D.M.Y',
    long: 'D. m Y',
    medium: 'D.M.Y',
    joins: [', ', ', ', ' um '],
    hour: ' Uhr',
  },
  fr: {
    group: '\u202f',
    point: ',',
    percent: '\u00a0%',
    money: (sign, n) => n + '\u00a0' + sign,
    signs: { USD: '$US', EUR: '€', GBP: '£GB' },
    compact: ['\u00a0k', '\u00a0M', '\u00a0Md', '\u00a0Bn'],
    months: 'janvier février mars avril mai juin juillet août septembre octobre novembre décembre',
    short: 'janv. févr. mars avr. mai juin juil. août sept. oct. nov. déc.',
    days: 'dimanche lundi mardi mercredi jeudi vendredi samedi',
    shortDays: 'dim. lun. mar. mer. jeu. ven. sam.',
    numeric: 'D/M/Y',
    padded: true,
    long: 'D m Y',
    joins: [' ', ', ', ' à '],
    hour: ' h',
  },
  es: {
    group: '.',
    point: ',',
    fewest: 2,
    percent: '\u00a0%',
    money: (sign, n) => n + '\u00a0' + sign,
    signs: { USD: 'US$', EUR: '€', GBP: 'GBP' },
    compact: ['\u00a0mil', '\u00a0M', '', '\u00a0B'],
    months:
      'enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre',
    short: 'ene feb mar abr may jun jul ago sept oct nov dic',
    days: 'domingo lunes martes miércoles jueves viernes sábado',
    shortDays: 'dom lun mar mié jue vie sáb',
    numeric: 'D/M/Y',
    long: 'D de m de Y',
    joins: [', ', ', ', ' a las ', ', '],
    plainHour: true,
  },
};
LANGUAGES['en-GB'] = { ...LANGUAGES.en, ...LANGUAGES['en-GB'] };
function localeOf(wish) {
  const [first = 'en-US'] = (Array.isArray(wish) ? wish : [wish]).filter((each) => each);
  const name = String(first);
  if (!/^[A-Za-z]{2,3}(?:[-_][A-Za-z0-9]{2,8})*$/.test(name) || name.includes('_'))
    throw new RangeError('Incorrect locale information provided');
  const language = name.slice(0, 2).toLowerCase();
  const found = LANGUAGES[name] || LANGUAGES[language];
  const isPlain = /^(en(-US)?|en-GB|de(-DE)?|fr(-FR)?|es(-ES)?)$/.test(name);
  if (!found || !isPlain) $.notSimulated("Intl for the locale '" + name + "'");
  return { name, data: found };
}
const pick = (options, name, allowed, otherwise) => {
  const value = options[name];
  if (value === undefined) return otherwise;
  if (!allowed.includes(String(value)))
    throw new RangeError(
      `Value ${value} out of range for Intl.NumberFormat options property ${name}`,
    );
  return String(value);
};
const count = (options, name, low, high) => {
  const value = options[name];
  if (value === undefined) return undefined;
  if (!(value >= low && value <= high)) throw new RangeError(name + ' value is out of range.');
  return Math.floor(value);
};
// Digits before and behind the point, as the shortest text of the number has them.
function digitsOf(value) {
  const [, whole, part = '', exponent = '0'] = /^(\d+)(?:\.(\d+))?(?:e([+-]\d+))?$/.exec(
    String(value),
  );
  const all = whole + part,
    at = whole.length + Number(exponent);
  if (at <= 0) return ['0', '0'.repeat(-at) + all];
  return [all.slice(0, at).padEnd(at, '0'), all.slice(at)];
}
// Halves go away from zero.
function rounded([whole, part], places) {
  if (part.length <= places) return [whole, part];
  const up = part[places] >= '5',
    kept = BigInt(whole + part.slice(0, places)) + (up ? 1n : 0n),
    text = String(kept).padStart(places + 1, '0');
  return [text.slice(0, text.length - places), text.slice(text.length - places)];
}
class NumberFormat {
  constructor(locale, options = {}) {
    const { name, data } = localeOf(locale);
    const style = pick(options, 'style', ['decimal', 'percent', 'currency', 'unit'], 'decimal');
    const currency = options.currency && String(options.currency).toUpperCase();
    if (style === 'currency' && !currency)
      throw new TypeError('Currency code is required with currency style.');
    if (currency && !/^[A-Z]{3}$/.test(currency))
      throw new RangeError('Invalid currency code : ' + options.currency);
    const notation = pick(
      options,
      'notation',
      ['standard', 'compact', 'scientific', 'engineering'],
      'standard',
    );
    if (style === 'unit' || notation === 'scientific' || notation === 'engineering')
      $.notSimulated('Intl.NumberFormat with ' + (style === 'unit' ? 'units' : notation));
    const money = currency === 'JPY' || currency === 'KRW' ? 0 : 2;
    let least = count(options, 'minimumFractionDigits', 0, 100),
      most = count(options, 'maximumFractionDigits', 0, 100);
    const plain = [
      style === 'currency' ? money : 0,
      style === 'currency' ? money : style === 'percent' ? 0 : 3,
    ];
    if (least !== undefined && most !== undefined && least > most)
      throw new RangeError('maximumFractionDigits value is out of range.');
    if (least === undefined) least = Math.min(plain[0], most ?? plain[0]);
    if (most === undefined) most = Math.max(plain[1], least);
    const { useGrouping = true, signDisplay = 'auto', currencyDisplay = 'symbol' } = options;
    const made = { locale: name, numberingSystem: 'latn', style };
    if (style === 'currency')
      Object.assign(made, { currency, currencyDisplay, currencySign: 'standard' });
    Object.assign(made, {
      minimumIntegerDigits: count(options, 'minimumIntegerDigits', 1, 21) ?? 1,
      minimumFractionDigits: least,
      maximumFractionDigits: most,
    });
    const significant = count(options, 'maximumSignificantDigits', 1, 21);
    const leastSignificant = count(options, 'minimumSignificantDigits', 1, 21);
    if (significant !== undefined || leastSignificant !== undefined) {
      delete made.minimumFractionDigits;
      delete made.maximumFractionDigits;
      made.minimumSignificantDigits = leastSignificant ?? 1;
      made.maximumSignificantDigits = significant ?? 21;
    }
    Object.assign(made, {
      useGrouping: useGrouping === false ? false : 'auto',
      notation,
      signDisplay,
    });
    Object.defineProperty(this, '_', { value: { data, made } });
    Object.defineProperty(this, 'format', { value: (value) => this._format(value) });
  }
  resolvedOptions() {
    return {
      ...this._.made,
      roundingIncrement: 1,
      roundingMode: 'halfExpand',
      roundingPriority: 'auto',
      trailingZeroDisplay: 'auto',
    };
  }
  _text(size) {
    const { data, made } = this._;
    if (size === Infinity) return '∞';
    if (size !== size) return 'NaN';
    let digits = digitsOf(size),
      end = '',
      least = made.minimumFractionDigits,
      most = made.maximumFractionDigits;
    if (made.style === 'percent') {
      const [whole, part] = digits;
      digits = [(whole + part.padEnd(2, '0').slice(0, 2)).replace(/^0+(?=\d)/, ''), part.slice(2)];
    }
    if (made.notation === 'compact') {
      const step = Math.min(4, Math.floor((rounded(digits, 0)[0].length - 1) / 3));
      if (step > 0 && data.compact[step - 1] !== '') {
        const [whole, part] = digits;
        digits = [whole.slice(0, -3 * step), whole.slice(-3 * step) + part];
        end = data.compact[step - 1];
      }
      const small = digits[0] === '0' ? /^0*/.exec(digits[1])[0].length + 2 : 1;
      [least, most] = [0, digits[0].length > 1 ? 0 : small];
    }
    if (made.maximumSignificantDigits !== undefined) {
      const [whole, part] = digits,
        isZero = !/[1-9]/.test(whole + part),
        lead = isZero ? 1 : whole === '0' ? -/^0*/.exec(part)[0].length : whole.length,
        places = made.maximumSignificantDigits - lead;
      if (places < 0) {
        const cut = rounded([whole.slice(0, places) || '0', whole.slice(places) + part], 0)[0];
        digits = [cut + '0'.repeat(-places), ''];
      } else digits = rounded(digits, places);
      least = Math.max(0, made.minimumSignificantDigits - lead);
      most = 100;
    }
    let [whole, part] = rounded(digits, most);
    part = part.replace(/0+$/, '').padEnd(least, '0');
    whole = whole.padStart(made.minimumIntegerDigits, '0');
    if (
      made.useGrouping !== false &&
      whole.length >= 3 + (made.notation === 'compact' ? 2 : data.fewest || 1)
    )
      whole = whole.replace(/\B(?=(\d{3})+$)/g, data.group);
    return whole + (part === '' ? '' : data.point + part) + end;
  }
  _format(value) {
    const { data, made } = this._;
    const isBig = typeof value === 'bigint',
      number = isBig ? value : Number(value),
      isLow = number < 0 || Object.is(number, -0);
    let text = this._text(isLow ? -number : number);
    if (made.style === 'percent') text += data.percent;
    if (made.style === 'currency') {
      const sign =
        made.currencyDisplay === 'code'
          ? made.currency
          : data.signs[made.currency] || made.currency;
      text = data.money(sign, text);
    }
    const { signDisplay } = made,
      isZero = !/[1-9∞]/.test(text);
    if (isLow && signDisplay !== 'never' && !(isZero && /exceptZero|negative/.test(signDisplay)))
      return '-' + text;
    const plus = signDisplay === 'always' || (signDisplay === 'exceptZero' && !isZero);
    return plus && !isLow ? '+' + text : text;
  }
  formatToParts() {
    $.notSimulated('Intl.NumberFormat.formatToParts');
  }
}
const two = (n) => String(n).padStart(2, '0');
const DATE = ['weekday', 'year', 'month', 'day'];
const TIME = ['dayPeriod', 'hour', 'minute', 'second', 'fractionalSecondDigits'];
const STYLES = {
  full: { weekday: 'long', year: 'numeric', month: 'long', day: 'numeric' },
  long: { year: 'numeric', month: 'long', day: 'numeric' },
  medium: { year: 'numeric', month: 'short', day: 'numeric' },
  short: { year: '2-digit', month: 'numeric', day: 'numeric' },
};
class DateTimeFormat {
  constructor(locale, options = {}, needs = 'any', fills = 'date') {
    const { name, data } = localeOf(locale);
    let fields = {};
    for (const each of [...DATE, ...TIME, 'timeZoneName'])
      if (options[each] !== undefined) fields[each] = options[each];
    const { dateStyle, timeStyle } = options;
    if (dateStyle || timeStyle) {
      if (Object.keys(fields).length > 0)
        throw new TypeError(
          `Can't set option ${Object.keys(fields)[0]} when ${dateStyle ? 'dateStyle' : 'timeStyle'} is used`,
        );
      fields = { ...(dateStyle && STYLES[dateStyle]) };
      if (dateStyle === 'short' && data.padded) fields.year = 'numeric';
      if (timeStyle) Object.assign(fields, { hour: 'numeric', minute: '2-digit' });
      if (timeStyle && timeStyle !== 'short') fields.second = '2-digit';
      if (timeStyle === 'long' || timeStyle === 'full') fields.timeZoneName = 'short';
    } else {
      const asked = [...(needs === 'time' ? [] : DATE), ...(needs === 'date' ? [] : TIME)];
      if (!asked.some((each) => fields[each] !== undefined)) {
        if (fills !== 'time')
          Object.assign(fields, { year: 'numeric', month: 'numeric', day: 'numeric' });
        if (fills !== 'date')
          Object.assign(fields, { hour: 'numeric', minute: '2-digit', second: '2-digit' });
      }
    }
    const { hour12, hourCycle } = options;
    const half = hour12 ?? (hourCycle ? /h1[12]/.test(hourCycle) : data.half === true);
    const zone = zones.named(options.timeZone);
    const cycle = half ? 'h12' : hour12 === false && data.half ? 'h24' : 'h23';
    const own = { name, data, fields, half, zone, dateStyle, timeStyle, cycle: hourCycle || cycle };
    Object.defineProperty(this, '_', { value: own });
    Object.defineProperty(this, 'format', { value: (date) => this._format(date) });
  }
  resolvedOptions() {
    const { name, fields, zone, half, cycle } = this._;
    const made = {
      locale: name,
      calendar: 'gregory',
      numberingSystem: 'latn',
      timeZone: zone.name,
    };
    if (fields.hour !== undefined) Object.assign(made, { hourCycle: cycle, hour12: half });
    return { ...made, ...fields };
  }
  _format(date) {
    const time = date === undefined ? Date.now() : Number(date);
    if (!(Math.abs(time) <= 8.64e15)) throw new RangeError('Invalid time value');
    const { data, fields, zone, dateStyle, timeStyle } = this._;
    const moved = new Date(time + zone.offset(time) * 60000);
    const day = this._day(moved),
      clock = this._clock(moved, time);
    if (day === '' || clock === '') return day + clock;
    const isLong = fields.month === 'long' && fields.day !== undefined,
      isWide = timeStyle ? /full|long/.test(dateStyle) : isLong;
    const alone = fields.month === undefined && data.half ? ' ' : undefined;
    return (
      day +
      (alone ||
        data.joins[
          isWide ? (timeStyle && data.joins[3] ? 3 : 2) : fields.month === 'short' ? 1 : 0
        ]) +
      clock
    );
  }
  _day(d) {
    const { data, fields, dateStyle } = this._,
      { weekday, year, month, day } = fields;
    const name = (words, short, at, form) =>
      form === 'long'
        ? words.split(' ')[at]
        : form === 'narrow'
          ? words.split(' ')[at][0].toUpperCase()
          : short
            ? short.split(' ')[at]
            : words.split(' ')[at].slice(0, 3);
    const isNamed = /long|short|narrow/.test(month);
    let pattern = isNamed ? data.long : data.numeric;
    const isMedium = dateStyle === 'medium' && data.medium;
    if (isMedium) pattern = data.medium;
    if (isNamed && month !== 'long' && !isMedium) pattern = pattern.replace(/ de /g, ' ');
    const wide =
      data.padded || month === '2-digit' || isMedium || (dateStyle === 'short' && data.medium);
    const shown = {
      Y: year && (year === '2-digit' ? two(d.getUTCFullYear() % 100) : String(d.getUTCFullYear())),
      M:
        month &&
        (wide && (day || data.padded) ? two(d.getUTCMonth() + 1) : String(d.getUTCMonth() + 1)),
      m: isNamed && name(data.months, data.short, d.getUTCMonth(), month),
      D:
        day &&
        (day === '2-digit' || (wide && month && !isNamed) || isMedium
          ? two(d.getUTCDate())
          : String(d.getUTCDate())),
    };
    if (isMedium) shown.M = two(d.getUTCMonth() + 1);
    // What is not asked for goes with the mark before it, or behind it where it stands first.
    const parts = pattern.split(/([YMDm])/);
    let text = '';
    for (let i = 1; i < parts.length; i += 2) {
      const value = shown[parts[i]];
      if (!value) continue;
      const mark = day ? parts[i - 1] : parts[i - 1].replace(/^,/, '');
      text += text === '' ? value : mark + value;
    }
    if (day && !year && !isNamed && data.numeric === 'D.M.Y' && month) text += '.';
    if (!day && year && data.numeric === 'D.M.Y' && !isNamed) text = text.replace('.', '/');
    if (isNamed && !day && !year && month === 'short')
      text = text.slice(0, data === LANGUAGES.de ? 3 : undefined);
    if (day && !month && !year) text = shown.D;
    if (!weekday) return text;
    const first = name(data.days, data.shortDays, d.getUTCDay(), weekday);
    if (text === '') return first;
    const join = data.shortJoin && weekday !== 'long' && !year ? data.shortJoin : data.joins[0];
    return first + join + text;
  }
  _clock(d, time) {
    const { data, fields, half, cycle, zone } = this._,
      { hour, minute, second, fractionalSecondDigits: places, timeZoneName } = fields;
    const hours = d.getUTCHours(),
      shown = half ? hours % 12 || 12 : cycle === 'h24' && hours === 0 ? 24 : hours;
    const parts = [];
    if (hour !== undefined) {
      const isWide = hour === '2-digit' || (!half && !data.plainHour);
      parts.push(isWide ? two(shown) : String(shown));
    }
    if (minute !== undefined)
      parts.push(
        hour === undefined && second === undefined
          ? String(d.getUTCMinutes())
          : two(d.getUTCMinutes()),
      );
    if (second !== undefined)
      parts.push(parts.length > 0 ? two(d.getUTCSeconds()) : String(d.getUTCSeconds()));
    let text = parts.join(':');
    if (places !== undefined)
      text += data.point + String(d.getUTCMilliseconds()).padStart(3, '0').slice(0, places);
    if (hour !== undefined && minute === undefined && !half) text += data.hour || '';
    if (hour !== undefined && half) text += hours < 12 ? ' AM' : ' PM';
    if (timeZoneName !== undefined) text += (text === '' ? ', ' : ' ') + zone.shown(time);
    return text;
  }
  formatToParts() {
    $.notSimulated('Intl.DateTimeFormat.formatToParts');
  }
}
const plain = (text) => text.normalize('NFD').replace(/[\u0300-\u036f]/g, '');
class Collator {
  constructor(locale, options = {}) {
    const { name } = localeOf(locale);
    const { numeric = false, sensitivity = 'variant' } = options;
    Object.defineProperty(this, '_', { value: { name, numeric, sensitivity } });
    Object.defineProperty(this, 'compare', {
      value: (a, b) => this._compare(String(a), String(b)),
    });
  }
  _compare(a, b) {
    const { numeric, sensitivity } = this._;
    if (numeric) {
      const [x, y] = [a, b].map((text) => text.split(/(\d+)/));
      for (let i = 0; i < Math.min(x.length, y.length); i++) {
        const by = i % 2 === 1 ? Number(x[i]) - Number(y[i]) : this._words(x[i], y[i], sensitivity);
        if (by !== 0) return Math.sign(by);
      }
      return Math.sign(x.length - y.length);
    }
    return this._words(a, b, sensitivity);
  }
  _words(a, b, sensitivity) {
    if (sensitivity === 'base') return plain(a).toLowerCase().localeCompare(plain(b).toLowerCase());
    if (sensitivity === 'accent') return a.toLowerCase().localeCompare(b.toLowerCase());
    return a.localeCompare(b);
  }
  resolvedOptions() {
    const { name, numeric, sensitivity } = this._;
    return {
      locale: name,
      usage: 'sort',
      sensitivity,
      ignorePunctuation: false,
      collation: 'default',
      numeric,
      caseFirst: 'false',
    };
  }
}
const english = (locale, what) => {
  const { name } = localeOf(locale);
  if (!name.startsWith('en')) $.notSimulated(what + " for the locale '" + name + "'");
};
class PluralRules {
  constructor(locale, { type = 'cardinal' } = {}) {
    english(locale, 'Intl.PluralRules');
    Object.defineProperty(this, '_type', { value: type });
  }
  select(n) {
    if (this._type === 'cardinal') return n === 1 ? 'one' : 'other';
    const last = n % 10,
      isTeen = n % 100 > 10 && n % 100 < 14;
    return (!isTeen && { 1: 'one', 2: 'two', 3: 'few' }[last]) || 'other';
  }
}
class ListFormat {
  constructor(locale, { type = 'conjunction' } = {}) {
    english(locale, 'Intl.ListFormat');
    Object.defineProperty(this, '_type', { value: type });
  }
  format(items) {
    const list = [...items],
      word = { conjunction: 'and ', disjunction: 'or ', unit: '' }[this._type];
    if (list.length < 2) return list.join('');
    const last = list.pop();
    const comma = list.length > 1 || this._type === 'unit' ? ', ' : ' ';
    return list.join(', ') + comma + word + last;
  }
}
const NEAR = {
  day: { '-1': 'yesterday', 0: 'today', 1: 'tomorrow' },
  ...Object.fromEntries(
    ['week', 'month', 'quarter', 'year'].map((unit) => [
      unit,
      { '-1': 'last ' + unit, 0: 'this ' + unit, 1: 'next ' + unit },
    ]),
  ),
  hour: { 0: 'this hour' },
  minute: { 0: 'this minute' },
  second: { 0: 'now' },
};
class RelativeTimeFormat {
  constructor(locale, { numeric = 'always' } = {}) {
    english(locale, 'Intl.RelativeTimeFormat');
    Object.defineProperty(this, '_', { value: { numeric, numbers: new NumberFormat(locale) } });
  }
  format(value, name) {
    const unit = String(name).replace(/s$/, '');
    if (!(unit in NEAR)) throw new RangeError(`Invalid unit argument for format() '${name}'`);
    const { numeric, numbers } = this._;
    if (numeric === 'auto' && NEAR[unit][value] !== undefined) return NEAR[unit][value];
    const size = Math.abs(value),
      text = numbers.format(size) + ' ' + unit + (size === 1 ? '' : 's');
    return value < 0 || Object.is(value, -0) ? text + ' ago' : 'in ' + text;
  }
}
const callable = (Type) => new Proxy(Type, { apply: (target, self, args) => new target(...args) });
const Intl = {
  getCanonicalLocales: (names) => [names].flat().map(String),
  supportedValuesOf: () => $.notSimulated('Intl.supportedValuesOf'),
  DateTimeFormat: callable(DateTimeFormat),
  NumberFormat: callable(NumberFormat),
  Collator: callable(Collator),
  PluralRules,
  ListFormat,
  RelativeTimeFormat,
};
for (const name of ['DisplayNames', 'Locale', 'Segmenter', 'DurationFormat'])
  Object.defineProperty(Intl, name, { get: () => $.notSimulated('Intl.' + name) });
for (const key of Object.keys(Intl)) Object.defineProperty(Intl, key, { enumerable: false });
Object.defineProperty(Intl, Symbol.toStringTag, { value: 'Intl' });
const dates = (needs, fills) => (date, locale, options) =>
  Number.isNaN(date.getTime())
    ? 'Invalid Date'
    : new DateTimeFormat(locale, options, needs, fills)._format(date);
let usual;
module.exports = {
  Intl,
  number: (value, locale, options) =>
    (locale === undefined && options === undefined
      ? (usual ||= new NumberFormat())
      : new NumberFormat(locale, options)
    )._format(value),
  both: dates('any', 'all'),
  date: dates('date', 'date'),
  time: dates('time', 'time'),
};
