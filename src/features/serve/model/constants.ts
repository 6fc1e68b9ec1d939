/** The key of the URL fragment that holds the token, as in `#live=TOKEN`. */
export const LIVE_URL_KEY = 'live'
