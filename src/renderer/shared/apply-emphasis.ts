/** The last pass. A drawing draws all that it has and gives its marks roles, and this pass hides or dims them by role. */
import type { FeaturedPart } from '../../model/frames/emphasis.ts'
import type { Mark, MarkRole } from '../graphics/mark.ts'
import type { DrawInputs } from './draw-context.ts'
import { isFeatured, isOutlining, isSpotlight } from './emphasis.ts'

/** Returns the factor for the opacity of a role's marks. 0 hides them. */
type Visibility = (inputs: DrawInputs) => number

/** A spotlight and a bare close-up have only those of the optional parts that they feature. */
function optional(part: FeaturedPart): Visibility {
  return (inputs) => Number(isFeatured(inputs, part) || !(isSpotlight(inputs) || inputs.emphasis.isBare))
}

const VISIBILITY: Partial<Record<MarkRole, Visibility>> = {
  rotation: optional('open-segment'),
  snapshot: optional('snapshot'),
  purge: optional('purge'),
  hint: (inputs) => Number(!isOutlining(inputs) && inputs.hidesHints !== true),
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
