/** Replaces `NewClusterDialog.tsx` in the bundle of `embed.html`, because a figure cannot start a new cluster. */
export function NewClusterDialog(): null {
  return null
}
