/** Texts of the Export dialog. */
const slideExport = {
  title: 'Export for slides',
  image: 'Image',
  moment: 'Moment',
  onScreen: 'Use the picture on screen',
  imageFailed: 'The image could not be drawn. Close this dialog and try again.',
  saveAs: (p: { format: string }) => `Save ${p.format}`,
  saved: (p: { name: string }) => `Saved ${p.name}`,
  imageTooLarge: 'The image is too large for this browser. Save it as SVG instead.',
  stretch: 'Part of the run',
  presets: {
    selected: 'Selected stretch',
    election: 'Last election',
    action: 'Since your last action',
    all: 'From the start',
  },
  from: 'From (seconds)',
  to: 'To (seconds)',
  badStretch: (p: { end: string }) => `Choose a start and a later end between 0 and ${p.end} s.`,
}

const handout = {
  handout: 'Handout',
  slides: 'Slides',
  savePdf: 'Save as PDF',
  pdfHint: 'In the print dialog, choose to save as PDF.',
  print: 'Print',
  close: 'Close',
  preparing: 'Rendering the images…',
  failed: 'The images could not be rendered.',
  answers: 'Answers',
  right: 'correct',
}

const presentation = {
  resume: 'Back to the story',
  foldColumn: 'Hide the column',
  unfoldColumn: 'Show the column',
  previous: 'Back',
  room: 'Presentation mode',
  next: 'Next',
  progress: (p: { n: number; of: number }) => `Step ${p.n} of ${p.of}`,
  staging: 'Setting up the cluster…',
  blank: 'The screen is black. Press any key to return.',
  end: 'The end. Press any key to return.',
  allScenes: 'Stories: j',
  breakIt: 'Break in: x',
  showLogs: 'Logs: v',
  showCluster: 'Cluster: v',
  code: 'QR: q',
  codeLabel: 'Show a QR code',
  exit: 'Exit: Esc',
  exitLabel: 'Exit the presentation',
  qr: 'Open this moment on your phone.',
  qrTooLong: 'This run is too long for a QR code. Share its link instead.',
  places: 'Stories',
  answers: 'Answers',
}

const lecture = {
  outline: 'Outline',
  recap: 'Recap',
  minutes: (p: { n: number }) => `${p.n} min`,
  progress: (p: { n: number; of: number }) => `Topic ${p.n} of ${p.of}`,
}

export const texts = { slideExport, handout, presentation, lecture }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly slideExport: typeof slideExport
    readonly handout: typeof handout
    readonly presentation: typeof presentation
    readonly lecture: typeof lecture
  }
}
