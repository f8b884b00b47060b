/** The syntax of transcript tests, as `npm run test:transcript -- --help` prints it. */
export const SYNTAX = String.raw`Settings:
  A file can set the last seven options between two "---" lines at its top, as in "nodes: 2".
  The line "slow: true" there leaves the file out of the gate.
  The stand-in images are the small ones that the recordings of real engines were made with.

A transcript is a script (docs/reference/lab-syntax.md#scripts), with lines such as "node1$ COMMAND",
"chaos LINE" and "wait CONDITION". They start in the first column. A transcript can also have:
  node1^                  Read a terminal's new output
  file node1 PATH [MODE]  Write the indented lines that follow to a file (default mode 644)
  copy node1 PATH FOLDER  Copy the contents of FOLDER, which is relative to the transcript
  expect fault            Expect that an earlier action triggered an internal error

Expected output is indented by two spaces, and shows the final state of the screen.
A file without any expected output is run, but not checked.
  text                    Exactly that line
  te?t * (glob)           "?" is one character, "*" is any text, and "\*" is an asterisk
  \d+ tasks (re)          A whole line that matches the regular expression
  ...                     Any number of lines
  [exit 2]                The exit code. Without this line, the command must succeed
  [closed]                The terminal was closed
  [no end within 180 s]   The command reached the time limit, and was sent Ctrl-C
  [^C did not end it]     The command kept running, so the next one gets a new terminal`;
