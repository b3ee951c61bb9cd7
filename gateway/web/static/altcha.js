// @ts-check
// Solves the server's proof-of-work challenges, which have ALTCHA's version 2 format. Pages and the widget share it.

/** @param {string} hex */
const bytesOf = (hex) => Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/** @param {ArrayBuffer} buffer */
const hexOf = (buffer) => Array.from(new Uint8Array(buffer), (b) => b.toString(16).padStart(2, "0")).join("");

/** @param {string | URL} url */
async function solve(url) {
  const challenge = await (await fetch(url, {credentials: "omit"})).json();
  const {nonce, salt, cost, keyLength, keyPrefix} = challenge.parameters;
  const password = bytesOf(`${nonce}00000000`);
  const derivation = {name: "PBKDF2", hash: "SHA-256", salt: bytesOf(salt), iterations: cost};
  for (let counter = 0; counter < 10_000; counter++) {
    new DataView(password.buffer).setUint32(password.length - 4, counter);
    const key = await crypto.subtle.importKey("raw", password, "PBKDF2", false, ["deriveBits"]);
    const derivedKey = hexOf(await crypto.subtle.deriveBits(derivation, key, keyLength * 8));
    if (derivedKey.startsWith(keyPrefix)) return btoa(JSON.stringify({challenge, solution: {counter, derivedKey}}));
  }
  return "";
}

/**
 * Starts to solve a challenge, and returns a function that waits up to five seconds for the solution. The solution is
 * empty if it is late, or if the browser cannot compute it, as on a page without HTTPS. The server accepts that.
 * @param {string | URL} url
 * @returns {() => Promise<string>}
 */
export function startChallenge(url) {
  const solution = crypto.subtle ? solve(url).catch(() => "") : "";
  return () => Promise.race([solution, new Promise((resolve) => setTimeout(resolve, 5000, ""))]);
}
