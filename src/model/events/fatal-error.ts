/** Classifies the last log line of a crashed etcd process. Returns the ID of the rule that explains it, or null. */
export function classifyFatalError(text: string): keyof typeof FATAL_ERROR_PATTERNS | null {
  return FATAL_ERROR_IDS.find((id) => FATAL_ERROR_PATTERNS[id].test(text)) ?? null
}

const FATAL_ERROR_PATTERNS = {
  'acked-entries-kept': /^panic: tocommit/,
  'empty-dir': /already been bootstrapped/,
  'no-room': /no space left on device/,
  'only-copy': /database|freepages|v3 backend|mvccpb|smaller revision/,
  'hard-state': /state\.commit/,
  'torn-end':
    /crc mismatch|^(discovery failed: )?(wal|proto|unexpected EOF)|^failed to (read|open) WAL|cannot use none as id/,
} as const
const FATAL_ERROR_IDS = Object.keys(FATAL_ERROR_PATTERNS) as (keyof typeof FATAL_ERROR_PATTERNS)[]
