/** What the last line of a process that died is about, by the rule that it stands for. */
export function deathOf(text: string): keyof typeof DEATHS | null {
  return DEATH_NAMES.find((death) => DEATHS[death].test(text)) ?? null
}

const DEATHS = {
  'kept-promise': /^panic: tocommit/,
  'empty-dir': /already been bootstrapped/,
  'no-room': /no space left on device/,
  'only-copy': /database|freepages|v3 backend|mvccpb|smaller revision/,
  'hard-state': /state\.commit/,
  'torn-end':
    /crc mismatch|^(discovery failed: )?(wal|proto|unexpected EOF)|^failed to (read|open) WAL|cannot use none as id/,
} as const
const DEATH_NAMES = Object.keys(DEATHS) as (keyof typeof DEATHS)[]
