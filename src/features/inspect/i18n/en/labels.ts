/** Labels of the links to this feature, which every visit loads. */
export const texts = {
  title: 'Inspect',
  tourLink: 'Inspect your logs',
  realFiles: 'A real data dir, backup, log or alert?',
  inspectThem: 'Inspect it',
}
