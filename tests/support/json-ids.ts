/** Parses JSON, turning 64-bit IDs into strings because a number cannot hold them. */
export function parseJsonWith64BitIds(json: string): unknown {
  return JSON.parse(json.replace(/(": ?)(\d{16,})(?=\s*[,}])/g, '$1"$2"'))
}
