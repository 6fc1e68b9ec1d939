import { type SlotName, listSlotComponents } from '../../session/pages/features.ts'

/** Renders the components that the installed features provide for a slot. */
export function FeatureSlot({ name }: { readonly name: SlotName }) {
  return listSlotComponents(name).map((Component, index) => <Component key={index} />)
}
