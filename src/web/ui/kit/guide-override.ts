import { createContext, type ReactNode } from 'react'

/** Content that replaces the guide's catalog, such as a drill's incident report. */
export const GuidePanelOverrideContext = createContext<ReactNode>(null)
