import type { StageView } from '../../../../web/session/store/app-state.ts'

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
  video: 'Video',
  stretch: 'Part of the run',
  demoSummary: (p: { seconds: number }) => `About ${p.seconds} seconds: the whole demo, with its captions.`,
  presets: {
    demo: 'This demo',
    selected: 'Selected stretch',
    election: 'Last election',
    action: 'Since your last action',
    all: 'From the start',
  },
  from: 'From (seconds)',
  to: 'To (seconds)',
  summary: (p: { seconds: number; inside: string | null; stage: StageView }) =>
    `About ${p.seconds} s of ${p.inside === null ? `the ${p.stage} view` : `the inside of ${p.inside}`}, with captions, at the page’s playback speed.`,
  badStretch: (p: { end: string }) => `Choose a start and a later end between 0 and ${p.end} s.`,
  tooLong: (p: { minutes: number }) =>
    `That would be over ${p.minutes} minutes of video. Choose a shorter stretch or a higher playback speed.`,
  saveVideo: 'Save video',
  rendering: 'Rendering the video…',
  cancel: 'Cancel',
  canceled: 'Canceled.',
  noEncoder: 'This browser cannot encode video here: use a current browser, on an https or localhost page.',
  videoFailed: 'The video could not be rendered. Try again, or choose a shorter stretch.',
}
