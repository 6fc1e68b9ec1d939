import type { Name } from '../name.ts'

/** The client name for the user's own requests, sent from a form or typed in the console. */
export const USER_CLIENT_NAME: Name = 'you'
/** The default client for lab script lines that do not name one (as in `as c2 etcdctl …`). */
export const SCRIPT_CLIENT_NAME: Name = 'c1'
/** The client that sends the background writes of the `workload` setting. */
export const WORKLOAD_CLIENT_NAME: Name = 'app'

export function isClientName(name: Name): boolean {
  return name === USER_CLIENT_NAME || name === WORKLOAD_CLIENT_NAME || /^c\d$/.test(name)
}

/** The file that the UI's buttons save a backup to and restore it from. */
export const BACKUP_FILE = 'backup.db'
