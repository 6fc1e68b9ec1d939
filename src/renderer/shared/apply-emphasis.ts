/** The last pass. A drawing draws all that it has and gives its marks roles, and this pass hides or dims them by role. */
import type { Emphasis, FeaturedPart } from '../../model/frames/emphasis.ts'
import type { Mark, MarkRole } from '../graphics/mark.ts'
import type { DrawInputs } from './draw-context.ts'

/** Returns the factor for the opacity of a role's marks. 0 hides them. */
type Visibility = (inputs: DrawInputs) => number

/** A close-up has all of its optional parts, unless a story has chosen among them. */
export function showsOptionalPart({ parts, mode, hasChosenParts }: Emphasis, part: FeaturedPart): boolean {
  return parts.includes(part) || !(mode === 'spotlight' || hasChosenParts)
}

function optional(...parts: readonly FeaturedPart[]): Visibility {
  return ({ emphasis }) => Number(parts.some((part) => showsOptionalPart(emphasis, part)))
}

const VISIBILITY: Partial<Record<MarkRole, Visibility>> = {
  rotation: optional('rotation'),
  snapshot: optional('snapshot'),
  purge: optional('purge'),
  bracket: optional('snapshot', 'purge', 'replay'),
  replay: optional('replay'),
  'consistent-index': optional('snapshot', 'replay'),
}

/** Returns whether a role's marks will be seen. A drawing may give the room of a hidden part to the others. */
export function isRoleShown(role: MarkRole, inputs: DrawInputs): boolean {
  return (VISIBILITY[role]?.(inputs) ?? 1) > 0
}

/** Applies the emphasis to a picture. Marks that it leaves alone keep their identity. */
export function applyEmphasis(marks: readonly Mark[], inputs: DrawInputs): readonly Mark[] {
  const emphasized: Mark[] = []
  for (const mark of marks) {
    let factor = 1
    for (const role of mark.roles) factor *= VISIBILITY[role]?.(inputs) ?? 1
    if (factor > 0) emphasized.push(factor === 1 ? mark : { ...mark, opacity: mark.opacity * factor })
  }
  return emphasized
}
