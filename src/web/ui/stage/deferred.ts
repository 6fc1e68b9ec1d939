/** The controls on the stage. They load while its picture starts to move. */
import { deferredComponent } from '../kit/deferred-component.tsx'

export const ClientForm = deferredComponent(
  async () => (await import('./controls/ClientForm.tsx')).ClientForm,
)
export const LinkCard = deferredComponent(
  async () => (await import('../selection-card/LinkCard.tsx')).LinkCard,
)
export const MessageCard = deferredComponent(
  async () => (await import('../selection-card/MessageCard.tsx')).MessageCard,
)
export const ViewTabs = deferredComponent(async () => (await import('./controls/ViewTabs.tsx')).ViewTabs)
export const InsideControls = deferredComponent(
  async () => (await import('./inside/InsideControls.tsx')).InsideControls,
)
export const LogsControls = deferredComponent(
  async () => (await import('./logs/LogsControls.tsx')).LogsControls,
)
export const MemberCard = deferredComponent(
  async () => (await import('../selection-card/MemberCard.tsx')).MemberCard,
)
export const FloatingMemberCard = deferredComponent(
  async () => (await import('../selection-card/MemberCard.tsx')).FloatingMemberCard,
)
export const ActivityStrip = deferredComponent(
  async () => (await import('../activities/ActivityStrip.tsx')).ActivityStrip,
)
export const ActivitySheet = deferredComponent(
  async () => (await import('../activities/ActivitySheet.tsx')).ActivitySheet,
)
export const MemberMenus = deferredComponent(
  async () => (await import('./controls/MemberMenus.tsx')).MemberMenus,
)
