import { createContext, type ReactNode } from 'react'

/** The panel that replaces the guide tab while the user is authoring or working on a received assignment, or null. */
export const AuthoringPanelContext = createContext<{
  readonly title: string
  readonly body: ReactNode
} | null>(null)
