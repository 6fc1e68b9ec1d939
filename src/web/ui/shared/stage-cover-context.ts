import { createContext } from 'react'

/** Whether something over the stage takes its clicks, as a presentation's Next button does. The stage then draws no controls. */
export const StageCoverContext = createContext(false)
