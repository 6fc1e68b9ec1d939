import { lazyComponent } from '../../kit/lazy-component.tsx'

// These controls load the first time the user selects something on the stage.
export const LazyEntryCard = lazyComponent(
  async () => (await import('../../selection-card/EntryCard.tsx')).EntryCard,
)
export const LazyMemberCard = lazyComponent(
  async () => (await import('../../selection-card/MemberCard.tsx')).MemberCard,
)
export const LazyWalRecordCard = lazyComponent(
  async () => (await import('../../selection-card/WalRecordCard.tsx')).WalRecordCard,
)
export const LazySelectionToolbar = lazyComponent(
  async () => (await import('./SelectionToolbar.tsx')).SelectionToolbar,
)
export const LazyDockedSelectionToolbar = lazyComponent(
  async () => (await import('./SelectionToolbar.tsx')).DockedSelectionToolbar,
)

// These controls load when a member is first opened.
export const LazyInsideControls = lazyComponent(
  async () => (await import('../inside/InsideControls.tsx')).InsideControls,
)
