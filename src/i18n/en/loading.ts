/** Texts that the boot script shows before the message catalogs have loaded. */
export const loadingTexts = {
  starting: 'The cluster is starting.',
  slow: 'Still loading. This can take a while on a slow connection or device.',
  failed: 'The page could not be loaded. Check your connection and reload.',
}
