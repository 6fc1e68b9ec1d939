import type { Name } from '../name.ts'

/** The reader: what is sent by a form of the page or typed at its console. */
export const READER: Name = 'you'
/** Whose line one of a lab script is that does not say so (`as c2 etcdctl …`). */
export const SCRIPT_CLIENT: Name = 'c1'
/** The client that sends the background writes of the `workload` setting. */
export const BACKGROUND_CLIENT: Name = 'app'

export function isClientName(name: Name): boolean {
  return name === READER || name === BACKGROUND_CLIENT || /^c\d$/.test(name)
}

/** Where it keeps the backup that the page's buttons save and restore. */
export const BACKUP_FILE = 'backup.db'
