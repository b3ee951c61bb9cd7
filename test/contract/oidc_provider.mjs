// Runs the npm package oidc-provider on a free loopback port, and prints its issuer URL.
// Usage: node oidc_provider.mjs REDIRECT_URI. Its login page accepts any name and password, and
// GET /disable/NAME disables that account.
import { createServer } from "node:http"
import Provider from "../../.ci/oidc/node_modules/oidc-provider/lib/index.js"

const disabled = new Set()
const server = createServer().listen(0, "127.0.0.1", () => {
	const issuer = `http://localhost:${server.address().port}`
	const provider = new Provider(issuer, {
		clients: [{
			client_id: "forum",
			client_secret: "s3cret/with+symbols",
			redirect_uris: [process.argv[2]],
			grant_types: ["authorization_code", "refresh_token"],
			backchannel_logout_uri: process.argv[2].replace(/callback$/, "logout"),
			backchannel_logout_session_required: true,
		}],
		features: { backchannelLogout: { enabled: true } },
		// Its default client connects only to public addresses, and the server under test is on loopback.
		fetch: (url, options) => fetch(url, { ...options, dispatcher: undefined }),
		rotateRefreshToken: true,
		ttl: { AccessToken: 60 },
		claims: { openid: ["sub"], email: ["email", "email_verified"], profile: ["name"], groups: ["groups"] },
		pkce: { required: () => true },
		findAccount: (_, sub) => disabled.has(sub) ? undefined : ({
			accountId: sub,
			claims: () => ({ sub, name: sub, email: `${sub}@example.org`, email_verified: true,
				groups: [`team-${sub}`] }),
		}),
	})
	const handle = provider.callback()
	server.on("request", (request, response) => {
		if (request.url.startsWith("/disable/")) {
			disabled.add(request.url.slice("/disable/".length))
			response.end()
			return
		}

		// The built-in pages would load a web font from the internet.
		response.setHeader("Content-Security-Policy", "default-src 'self' 'unsafe-inline'")
		handle(request, response)
	})
	console.log(`issuer ${issuer}`)
})
