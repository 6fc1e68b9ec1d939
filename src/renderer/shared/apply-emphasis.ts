/** The last pass. A drawing draws all that it has and gives its marks roles, and this pass hides them by role. */
import type { Emphasis, FeaturedPart } from '../../model/frames/emphasis.ts'
import type { Mark, MarkRole } from '../graphics/mark.ts'
import type { DrawInputs } from './draw-context.ts'

/** A close-up has all of its optional parts, unless a story has chosen among them. */
export function showsOptionalPart({ parts, mode, hasChosenParts }: Emphasis, part: FeaturedPart): boolean {
  return parts.includes(part) || !(mode === 'spotlight' || hasChosenParts)
}

/** The roles that a story can hide, each with the parts that show it. */
const PARTS_BY_ROLE: Partial<Record<MarkRole, readonly FeaturedPart[]>> = {
  rotation: ['rotation'],
  snapshot: ['snapshot'],
  purge: ['purge'],
  bracket: ['snapshot', 'purge', 'replay'],
  replay: ['replay'],
  'consistent-index': ['snapshot', 'db-rows'],
}

/** Returns whether a role's marks will be seen. A drawing may give the room of a hidden part to the others. */
export function isRoleShown(role: MarkRole, { emphasis }: DrawInputs): boolean {
  return PARTS_BY_ROLE[role]?.some((part) => showsOptionalPart(emphasis, part)) ?? true
}

/** Removes the marks that the emphasis hides. */
export function applyEmphasis(marks: readonly Mark[], inputs: DrawInputs): readonly Mark[] {
  const isShown = (role: MarkRole): boolean => isRoleShown(role, inputs)
  return marks.filter(({ roles }) => roles.every(isShown))
}
