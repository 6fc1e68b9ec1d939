import { useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { writeBrowserStorage } from '../../session/store/browser-storage.ts'

type Preference = Pick<Parameters<Session['setView']>[0], 'theme' | 'lang' | 'motion'>

/**
 * Returns a function that applies a theme, language or motion setting and persists it. Only explicit user choices are
 * persisted.
 */
export function useSetPreference(): (choice: Preference) => void {
  const session = useSession()
  return (choice) => {
    session.setView(choice)
    for (const [key, value] of Object.entries(choice)) writeBrowserStorage(key, value)
  }
}
