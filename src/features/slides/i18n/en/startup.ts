/** Labels of the links to this feature. */
const slideLabels = {
  presentMenu: 'Present',
  presentHint: 'Presentation mode: a large stage and large captions ( l )',
  exportMenu: 'Export…',
  exportHint: 'Save this view as SVG or PNG',
  handout: 'Handout',
  slides: 'Slides (PDF)',
  present: 'Present your cluster',
  presentAbout: 'Show the playground full screen, large enough for a classroom.',
  export: 'Export for slides',
  exportAbout: 'Save your run as an SVG or a PNG, with captions.',
  keyNext: 'previous, next caption',
  keyStories: 'list all stories',
  keyHide: 'hide, show captions',
  keyQrCode: 'show a QR code',
  keyLogs: 'switch between cluster and logs',
  keyBreakIn: 'break into a story',
  keyBlack: 'black screen',
}

export const texts = { slideLabels }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly slideLabels: typeof slideLabels
  }
}
