import { branches } from './en/branches.ts'
import { jump } from './en/jump.ts'
import { lens } from './en/lens.ts'
import { rules } from './en/rules.ts'
import { shell } from './en/shell.ts'
import { stage } from './en/stage.ts'
import { tape } from './en/tape.ts'
import { why } from './en/why.ts'

/** The page's own texts. Those of a lens come with the lens: see `AreaTexts`. */
export const en = { shell, stage, tape, jump, branches, lens, why, rules } as const
