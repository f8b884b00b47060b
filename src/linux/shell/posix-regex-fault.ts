/** Regular expression errors, named after the return values of `regcomp`. */
const GLIBC_TEXTS = {
  BADRPT: 'Invalid preceding regular expression',
  BADBR: 'Invalid content of \\{\\}',
  EBRACE: 'Unmatched \\{',
  EBRACK: 'Unmatched [, [^, [:, [., or [=',
  ECOLLATE: 'Invalid collation character',
  ECTYPE: 'Invalid character class name',
  EESCAPE: 'Trailing backslash',
  EPAREN: 'Unmatched ( or \\(',
  ERPAREN: 'Unmatched ) or \\)',
  ERANGE: 'Invalid range end',
  ESIZE: 'Regular expression too big',
  ESUBREG: 'Invalid back reference',
  CLASS: 'character class syntax is [[:space:]], not [:space:]',
};

type RegexError = keyof typeof GLIBC_TEXTS;

/** BusyBox uses musl, which has different messages. */
const MUSL_TEXTS: Readonly<Record<RegexError, string>> = {
  BADRPT: 'Repetition not preceded by valid expression',
  BADBR: 'Invalid contents of {}',
  EBRACE: 'Invalid contents of {}',
  EBRACK: "Missing ']'",
  ECOLLATE: 'Unknown collating element',
  ECTYPE: 'Unknown character class name',
  EESCAPE: 'Trailing backslash',
  EPAREN: "Missing ')'",
  ERPAREN: "Missing ')'",
  ERANGE: 'Invalid character range',
  ESIZE: 'Out of memory',
  ESUBREG: 'Invalid back reference',
  CLASS: '',
};

export class RegexFault extends SyntaxError {
  readonly code: RegexError;

  constructor(code: RegexError) {
    super(GLIBC_TEXTS[code]);
    this.code = code;
  }

  textOn(isMusl: boolean): string {
    return isMusl ? MUSL_TEXTS[this.code] : this.message;
  }
}
