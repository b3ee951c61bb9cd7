// Solves the challenge at a URL with ALTCHA's own library, and prints the payload. Usage: node altcha_solver.mjs URL.
import { deriveKey } from "../../.ci/oidc/node_modules/altcha-lib/dist/esm/v2/algorithms/pbkdf2.js"
import { solveChallenge } from "../../.ci/oidc/node_modules/altcha-lib/dist/esm/v2/index.js"

const challenge = await (await fetch(process.argv[2])).json()
process.stdout.write(btoa(JSON.stringify({ challenge, solution: await solveChallenge({ challenge, deriveKey }) })))
