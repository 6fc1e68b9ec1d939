/** Builds etcd's fatal log line, `<msg>: <error>`, for a write that failed because the disk is full. */
export function diskFullError(message: string, path: string): string {
  return `${message}: write ${path}: no space left on device`
}

/** The panic of older releases after a defragmentation fails on a full disk. */
export const FAILED_DEFRAG_PANIC = 'panic: runtime error: invalid memory address or nil pointer dereference'

export function isDiskFullError(text: string): boolean {
  return text === FAILED_DEFRAG_PANIC || text.endsWith(': no space left on device')
}
