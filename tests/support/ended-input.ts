/** Real etcdctl 3.4.23, 3.5.2, 3.5.37, 3.6.17 and 3.7.4 print only the EOF error for each of these, and exit with 3. */
export const ENDED_INPUTS = [
  'etcdctl watch -i </dev/null',
  'etcdctl watch -i < /dev/null',
  "etcdctl watch -i <<< 'watch a'",
  "echo 'watch a --rev=1' | etcdctl watch -i",
  "printf 'bogus' | etcdctl watch -i",
]

/** The error that each release prints for `ENDED_INPUTS`. */
export const EOF_ERRORS = [
  ['3.4.23', 'Error: Error reading watch request line: EOF\n'],
  ['3.5.37', 'Error: error reading watch request line: EOF\n'],
  ['3.6.17', 'Error: error reading watch request line: EOF\n'],
  ['3.7.4', 'Error: error reading watch request line: EOF\n'],
] as const
