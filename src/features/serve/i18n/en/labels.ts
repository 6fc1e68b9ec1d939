/** Labels of this feature that every visit loads. */
export const texts = {
  requests: 'Requests',
}
