/** Texts of the Export dialog. They load with it. */
export const texts = {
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
