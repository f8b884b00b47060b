import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readNames } from './names.ts';

it.each([
  'Ada\nGrace\nAlan',
  'Ada; Grace; Alan',
  'Ada,Grace,Alan,\n',
  '\uFEFF"Ada"\r\n,\r\n;;\r\n\t\r\n""\r\nGrace,,\r\n\u00a0Alan ',
  'Name\nAda\nGrace\nAlan',
  'sep=;\nNo.;Student name;Class\n1;Ada;7b\n;;\n2;Grace;7b\n3;Alan',
  'Class 7b,,\n\nID,NAME,Notes\n1,Ada,"two\nlines, ""quoted"";"\nID,NAME,Notes\n2,Grace,\n3,Alan,',
  '\uFEFF"name","link","ends"\r\n"Ada","http://a/?join=1","x"\r\n"Grace","",""\r\n"Alan","",""\r\n',
])('reads three students from %j', (text) => {
  expect(readNames(text)).toEqual(['Ada', 'Grace', 'Alan']);
});

it.each([
  'Ada Lovelace; Grace Hopper',
  'Ada Lovelace, Grace Hopper',
  'Ada\tLovelace\nGrace\tHopper',
  'Ada;Lovelace\nGrace;Hopper',
  'Ada,Lovelace\n"Grace","Hopper"',
  'Last name\tFirst name\tE-mail\nLovelace\tAda\ta@b.example\nHopper\tGrace\t',
  'Name;Vorname\nLovelace;Ada\nHopper;Grace',
])('reads two full names from %j', (text) => {
  expect(readNames(text)).toEqual(['Ada Lovelace', 'Grace Hopper']);
});

it.each([
  ['Lovelace, Ada', ['Lovelace, Ada']],
  ['Lovelace, Ada; Hopper, Grace', ['Lovelace, Ada', 'Hopper, Grace']],
  ['Name\nLovelace, Ada\n"Hopper, Grace"', ['Lovelace, Ada', 'Hopper, Grace']],
  ['Name,Class\n"Lovelace, Ada",7b', ['Lovelace, Ada']],
  ['Ana María;García López\nAda;King', ['Ana María García López', 'Ada King']],
  ['Ada;Lovelace;7b', ['Ada Lovelace 7b']],
  ['\uFEFFAda\tLovelace\r\n\r\n "Zoe\u0308";B \rC', ['Ada Lovelace', 'Zoë B', 'C']],
  ['李娜\nName 2', ['李娜', 'Name 2']],
])('reads %j', (text, names) => {
  expect(readNames(text)).toEqual(names);
});

it.each([
  [' \n,\n', 'Enter the names'],
  ['Name;Class', 'Enter the names'],
  ['Ada\nAda ', '"Ada" is listed twice'],
  ['Ada '.repeat(30), 'more than 80 characters'],
  ['Ada; Grace', 'Line 1 could be one student or several'],
  ['Ada\tGrace\tAlan', 'Line 1 could be one student or several'],
  ['Bob\n\nAda; Grace; Alan', 'Line 3 could be one student or several'],
  ['```\nAda\n```', 'Line 1 has Markdown'],
  ['Ada\n- Grace', 'Line 2 has Markdown'],
  ['| Name |\n|---|\n| Ada |', 'Line 1 has Markdown'],
  ['Class 7b\nName\nAda', 'Line 2 looks like a header row'],
  ['Name,Class\nLovelace, Ada,7b', 'Line 2 has more columns'],
  ['Name;Note\nAda;"a\nb"\n;late', 'Line 4 has no name under "Name"'],
  ['"Ada\nGrace"', 'The quotes around "Ada" span several lines'],
  [Buffer.from('\uFEFFAda\r\n', 'utf16le').toString(), 'UTF-16'],
  [Buffer.from('Ada\nZoë', 'latin1').toString(), 'Line 2 has a character'],
])('rejects %j', (text, message) => {
  expect(() => readNames(text)).toThrow(message);
});

it('returns tidy names or a message for any text', async () => {
  const unit = fc.constantFrom('Ada', 'Bo', 'Name', '7', ' ', '\n', '\t', ';', ',', '"', '\x01');
  const check = (text: string) => {
    let names: string[];
    try {
      names = readNames(text);
    } catch (error) {
      return (error as Error).name === 'Error';
    }
    return names.every((name) => name !== '' && name === name.trim() && !/[\p{Cc}";]/u.test(name));
  };
  const options = { seed: 1, numRuns: 2000 };
  await expect(
    fc.assert(fc.property(fc.string({ unit }), check), options),
  ).resolves.toBeUndefined();
});
