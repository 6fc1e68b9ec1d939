export const teachTexts = {
  title: 'Teach with a live cluster',
  intro:
    'Set up a situation in the playground, then present it or turn it into an assignment or a story. Students need only a link.',
  present: 'Present',
  presentAbout: 'Show your cluster full screen, with captions large enough for a classroom.',
  export: 'Export for slides',
  exportAbout: 'Save your run as an SVG, a PNG or a video, with captions.',
  logsAbout: 'Type a table like the paper’s Figure 7. See who can be elected, and whether it can happen.',
  assignment: 'Create an assignment',
  assignmentAbout: 'Choose a starting point and a goal. Students send their solutions back as links.',
  captions: 'Write captions',
  captionsAbout: 'Add your own captions to a run, and share it as a step-by-step story.',
  script: 'Run a script or a story',
  scriptAbout: 'Paste a lab script or a Markdown story, and watch it play.',
  grades: 'Grade submissions',
  gradesAbout: 'Paste your students’ links. Each one is replayed and checked against the goal.',
} as const
