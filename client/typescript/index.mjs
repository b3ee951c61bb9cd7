// A client for the Moderation API and webhooks. It needs only fetch and Web Crypto.

/** @import * as api from "./types.js" */

/**
 * @typedef {object} ClientOptions
 * @property {string} url The server, such as `https://moderation.example.org`.
 * @property {string} key An API key. Each method names the scope that it needs.
 * @property {string} space The slug of the key's space.
 * @property {number} [timeoutMs] The time limit of one attempt. The default is 30,000.
 * @property {number} [maxRetries] The default is 2.
 */

/** @typedef {{id: string, author: string}} ItemKey Your IDs for a stored item and its author. */

const RETRY_STATUSES = [429, 502, 503, 504]
const MAX_RETRY_AFTER_SECONDS = 60
const SIGNATURE_TOLERANCE_SECONDS = 300
const MAX_POSITIONS = 64
// Without a limit, a position in a log that was lost would delay every later read.
const POSITION_LIFETIME_MS = 60_000

/** The base class of this package's errors. */
export class TicketingError extends Error {
	name = this.constructor.name
}

/** No usable response arrived. The request may or may not have taken effect. */
export class ConnectionError extends TicketingError {}

/** A webhook request is not authentic, or is too old. */
export class SignatureError extends TicketingError {}

/** The server, or a proxy, responded with an error. */
export class ApiError extends TicketingError {
	/**
	 * @param {Response} response
	 * @param {Partial<api.Problem>} problem
	 */
	constructor(response, problem) {
		const errors = problem.errors ?? []
		const fields = errors.filter((e) => e.field).map((e) => ` ${e.field}: ${e.message}`)
		super(`${response.status} ${problem.detail ?? response.statusText}${fields.join("")}`)
		this.status = response.status
		/** A machine-readable code such as `revision_reused`. It is missing if a proxy responded. */
		this.code = problem.code
		/** The invalid fields. */
		this.errors = errors
		this.requestId = problem.requestId
		/** The number of seconds after which the request may succeed. */
		this.retryAfter = Number(response.headers.get("Retry-After")) || undefined
	}
}

/** Keeps the newest position of each event log. */
class RecentWrites {
	/** @type {Map<string, {epoch: bigint, number: bigint, expiry: number}>} */
	#logs = new Map()

	/** @param {string} header The Position header of a response. */
	record(header) {
		const now = Date.now()
		for (const match of header.matchAll(/([a-z]+\/\d+)@(\d+):(\d+)/g)) {
			const log = match[1], epoch = BigInt(match[2]), number = BigInt(match[3])
			const old = this.#logs.get(log)
			if (old && old.expiry > now && (old.epoch === epoch ? old.number > number : old.epoch > epoch)) continue
			this.#logs.delete(log) // so that the newest comes last
			this.#logs.set(log, { epoch, number, expiry: now + POSITION_LIFETIME_MS })
		}
	}

	/** Returns the Position header for a read. */
	header() {
		const current = [...this.#logs].filter(([, p]) => p.expiry > Date.now()).slice(-MAX_POSITIONS)
		return current.map(([log, p]) => `${log}@${p.epoch}:${p.number}`).join(",")
	}
}

/** Calls one space of a server, and reads its own writes. Methods throw {@link ApiError} or {@link ConnectionError}. */
export class Client {
	#options
	#space
	#writes = new RecentWrites()

	/** @param {ClientOptions} options */
	constructor({ url, key, space, timeoutMs = 30_000, maxRetries = 2 }) {
		this.#options = { url: new URL(url).href.replace(/\/+$/, ""), key, space, timeoutMs, maxRetries }
		this.#space = `/api/spaces/${encodeURIComponent(space)}`
	}

	/**
	 * Evaluates an item. An item with `timeoutMs` is not retried. Scope: judge.
	 * @param {api.ModerationRequest} item
	 * @returns {Promise<api.Verdict>}
	 */
	async judge(item) {
		return (await this.#send("POST", `${this.#space}/judge`, item, item.timeoutMs ? 0 : undefined)).body
	}

	/**
	 * Evaluates up to 1,000 items, and returns their verdicts in order. Scope: judge.
	 * @param {api.ModerationRequest[]} items
	 * @param {{partial?: boolean}} [options] With `partial`, an invalid item gets an `error` instead of failing the batch.
	 * @returns {Promise<api.Verdict[]>}
	 */
	async judgeBatch(items, { partial } = {}) {
		const retries = items.some((item) => item.timeoutMs) ? 0 : undefined
		return (await this.#send("POST", `${this.#space}/judge/batch`, { items, partial }, retries)).body.items
	}

	/**
	 * Records the decision of one of your own moderators about a stored item. Scope: judge.
	 * @param {api.ExternalDecision} decision
	 * @returns {Promise<api.Verdict>}
	 */
	async recordDecision(decision) {
		return (await this.#send("POST", `${this.#space}/items/decision`, decision)).body
	}

	/**
	 * Passes on a user's report. Scope: judge.
	 * @param {api.ExternalReport} report
	 * @returns {Promise<api.ExternalTicket>}
	 */
	async report(report) {
		return (await this.#send("POST", `${this.#space}/reports`, report)).body
	}

	/**
	 * Passes on an author's appeal. Scope: judge.
	 * @param {api.ExternalAppeal} appeal
	 * @returns {Promise<api.ExternalTicket>}
	 */
	async appeal(appeal) {
		return (await this.#send("POST", `${this.#space}/appeals`, appeal)).body
	}

	/**
	 * Returns a stored item, by default its newest revision. Scope: moderate.
	 * @param {ItemKey & {revision?: number}} item
	 * @returns {Promise<api.ExternalItem>}
	 */
	async getItem({ id, author, revision }) {
		return (await this.#send("GET", `${this.#space}/items${query({ id, author, revision })}`)).body
	}

	/**
	 * Deletes a stored item. Scope: moderate.
	 * @param {ItemKey} item
	 * @returns {Promise<boolean>} Whether the erasure is complete. If not, it continues on the server.
	 */
	async deleteItem({ id, author }) {
		return (await this.#send("DELETE", `${this.#space}/items${query({ id, author })}`)).status === 204
	}

	/**
	 * Yields the pages of an author's history, which together are a complete export. Scope: moderate.
	 * @param {string} id
	 * @returns {AsyncGenerator<api.ExternalAuthor, void>}
	 */
	authorHistory(id) {
		return this.#pages(`${this.#space}/authors`, { id })
	}

	/**
	 * Erases an author. Scope: moderate.
	 * @param {string} id
	 * @returns {Promise<boolean>} Whether the erasure is complete. If not, it continues on the server.
	 */
	async eraseAuthor(id) {
		return (await this.#send("DELETE", `${this.#space}/authors${query({ id })}`)).status === 204
	}

	/**
	 * Warns, pre-moderates, mutes or bans an author. Sanctions, notes and labels need the scope moderate.
	 * @param {api.NewSanction} sanction
	 * @returns {Promise<api.Sanction>}
	 */
	async createSanction(sanction) {
		return (await this.#send("POST", `${this.#space}/sanctions`, sanction)).body
	}

	/**
	 * Yields the space's active sanctions, or one author's active and recent ones.
	 * @param {{author?: string}} [filter]
	 * @returns {AsyncGenerator<api.Sanction, void>}
	 */
	async *sanctions({ author } = {}) {
		for await (const page of this.#pages(`${this.#space}/sanctions`, { author })) yield* page.items
	}

	/**
	 * @param {string} id
	 * @returns {Promise<api.Sanction>}
	 */
	async getSanction(id) {
		return (await this.#send("GET", pathOf("sanctions", id))).body
	}

	/**
	 * Ends a sanction. Content that it removed stays removed.
	 * @param {string} id
	 * @returns {Promise<api.Sanction>}
	 */
	async liftSanction(id) {
		return (await this.#send("DELETE", pathOf("sanctions", id))).body
	}

	/**
	 * Ends a sanction, and restores the content that it removed.
	 * @param {string} id
	 * @returns {Promise<api.Sanction>}
	 */
	async undoSanction(id) {
		return (await this.#send("POST", `${pathOf("sanctions", id)}/undo`)).body
	}

	/**
	 * Passes on an author's appeal against a sanction.
	 * @param {string} id
	 * @param {api.SanctionAppeal} appeal
	 * @returns {Promise<api.Sanction>}
	 */
	async appealSanction(id, appeal) {
		return (await this.#send("POST", `${pathOf("sanctions", id)}/appeal`, appeal)).body
	}

	/**
	 * Adds a note that moderators see on the author's tickets.
	 * @param {api.NewAuthorNote} note
	 * @returns {Promise<api.AuthorNote>}
	 */
	async createAuthorNote(note) {
		return (await this.#send("POST", `${this.#space}/author-notes`, note)).body
	}

	/**
	 * @param {string} author
	 * @returns {Promise<api.AuthorNote[]>}
	 */
	async listAuthorNotes(author) {
		return (await this.#send("GET", `${this.#space}/author-notes${query({ author })}`)).body.items
	}

	/** @param {string} id */
	async deleteAuthorNote(id) {
		await this.#send("DELETE", pathOf("author-notes", id))
	}

	/**
	 * Gives an author a label that rules can test.
	 * @param {api.NewAuthorLabel} label
	 * @returns {Promise<api.AuthorLabel>}
	 */
	async createAuthorLabel(label) {
		return (await this.#send("POST", `${this.#space}/author-labels`, label)).body
	}

	/**
	 * Yields the labels that are in force, of all authors or of one.
	 * @param {{author?: string, name?: string}} [filter]
	 * @returns {AsyncGenerator<api.AuthorLabel, void>}
	 */
	async *authorLabels({ author, name } = {}) {
		for await (const page of this.#pages(`${this.#space}/author-labels`, { author, name })) yield* page.items
	}

	/**
	 * Removes a label. Rules cannot give it to this author again for 30 days.
	 * @param {{name: string, author: string}} label
	 */
	async deleteAuthorLabel({ name, author }) {
		await this.#send("DELETE", `${this.#space}/author-labels${query({ name, author })}`)
	}

	/**
	 * Returns the policies in force, such as for the choices of a report form. Scope: judge or read.
	 * @returns {Promise<api.PolicySet>}
	 */
	async getPolicies() {
		return (await this.#send("GET", `/api/policies${query({ space: this.#options.space })}`)).body
	}

	/**
	 * Creates a policy, or saves its next version. Scope: rules.
	 * @param {string} id
	 * @param {api.NewPolicy} policy
	 * @returns {Promise<api.Policy>}
	 */
	async savePolicy(id, policy) {
		return (await this.#send("PUT", pathOf("policies", id) + query({ space: this.#options.space }), policy)).body
	}

	/**
	 * Takes a policy out of force. Scope: rules.
	 * @param {string} id
	 */
	async retirePolicy(id) {
		await this.#send("DELETE", pathOf("policies", id) + query({ space: this.#options.space }))
	}

	/**
	 * Creates a webhook for the space. Save its `secret`. This and the other webhook methods need the scope events.
	 * @param {api.NewWebhook} [webhook] Without a `url`, events are stored for {@link Client.events}.
	 * @returns {Promise<api.Webhook>}
	 */
	async createWebhook(webhook) {
		return (await this.#send("POST", "/api/webhooks", { space: this.#options.space, ...webhook })).body
	}

	/** @returns {Promise<api.Webhook[]>} */
	async listWebhooks() {
		return (await this.#send("GET", `/api/webhooks${query({ space: this.#options.space })}`)).body.items
	}

	/**
	 * @param {string} id
	 * @returns {Promise<api.Webhook>}
	 */
	async getWebhook(id) {
		return (await this.#send("GET", webhookPath(id))).body
	}

	/**
	 * @param {string} id
	 * @param {api.NewWebhook} change Omitted fields are unchanged.
	 * @returns {Promise<api.Webhook>}
	 */
	async updateWebhook(id, change) {
		return (await this.#send("PATCH", webhookPath(id), change)).body
	}

	/** @param {string} id */
	async deleteWebhook(id) {
		await this.#send("DELETE", webhookPath(id))
	}

	/**
	 * Generates a new `secret`. The old one stays valid for 24 hours.
	 * @param {string} id
	 * @returns {Promise<api.Webhook>}
	 */
	async rotateWebhookSecret(id) {
		return (await this.#send("POST", `${webhookPath(id)}/secret`)).body
	}

	/**
	 * Queues a `webhook.test` event.
	 * @param {string} id
	 * @returns {Promise<api.WebhookEntry>}
	 */
	async testWebhook(id) {
		return (await this.#send("POST", `${webhookPath(id)}/test`)).body
	}

	/**
	 * Sends past events again.
	 * @param {string} id
	 * @param {api.WebhookReplay} replay
	 * @returns {Promise<api.Webhook>}
	 */
	async replayWebhook(id, replay) {
		return (await this.#send("POST", `${webhookPath(id)}/replay`, replay)).body
	}

	/**
	 * Yields a webhook's stored events, oldest first, and ends after the newest.
	 * @param {string} id
	 * @param {{after?: number}} [options] The `number` of the last entry that you processed.
	 * @returns {AsyncGenerator<api.WebhookEntry, void>}
	 */
	async *events(id, { after = 0 } = {}) {
		for await (const page of this.#pages(`${webhookPath(id)}/events`, { after })) yield* page.items
	}

	/**
	 * @param {string} path
	 * @param {Record<string, string | number | undefined>} parameters
	 */
	async *#pages(path, parameters) {
		let cursor
		do {
			const { body } = await this.#send("GET", path + query({ ...parameters, limit: 100, cursor }))
			yield body
			cursor = body.next
		} while (cursor)
	}

	/**
	 * Sends a request until it succeeds or must not be retried. All attempts share an idempotency key.
	 * @param {string} method
	 * @param {string} path
	 * @param {object} [body]
	 * @returns {Promise<{status: number, body: any}>}
	 */
	async #send(method, path, body, retries = this.#options.maxRetries) {
		const headers = new Headers({ Authorization: `Bearer ${this.#options.key}` })
		if (method !== "GET") headers.set("Idempotency-Key", crypto.randomUUID())
		const position = method === "GET" && this.#writes.header()
		if (position) headers.set("Position", position)
		if (body) headers.set("Content-Type", "application/json")
		const request = { method, headers, body: JSON.stringify(body) }
		for (let attempt = 0; ; attempt++) {
			const result = await attemptRequest(this.#options.url + path, request, this.#options.timeoutMs)
			if (!(result instanceof Error)) {
				this.#writes.record(result.position)
				return result
			}
			const seconds = retryDelay(result, attempt)
			if (attempt >= retries || seconds > MAX_RETRY_AFTER_SECONDS) throw result
			await new Promise((resolve) => setTimeout(resolve, seconds * 1000))
		}
	}
}

/**
 * @param {string} url
 * @param {RequestInit} request
 * @param {number} timeoutMs
 */
async function attemptRequest(url, request, timeoutMs) {
	try {
		const response = await fetch(url, { ...request, redirect: "manual", signal: AbortSignal.timeout(timeoutMs) })
		const text = await response.text()
		if (response.ok) {
			const body = [202, 204].includes(response.status) ? undefined : JSON.parse(text)
			return { status: response.status, body, position: response.headers.get("Position") ?? "" }
		}
		const isProblem = response.headers.get("Content-Type")?.startsWith("application/problem+json")
		return new ApiError(response, isProblem ? JSON.parse(text) : {})
	} catch (cause) {
		return new ConnectionError(`No usable response from ${new URL(url).origin}: ${cause}`, { cause })
	}
}

/**
 * Returns the seconds to wait before the next attempt, or Infinity if a retry cannot help.
 * @param {ApiError | ConnectionError} error
 * @param {number} attempt
 */
function retryDelay(error, attempt) {
	const backoff = Math.min(0.5 * 2 ** attempt, 8) * (0.5 + Math.random() / 2)
	if (!(error instanceof ApiError)) return backoff
	return RETRY_STATUSES.includes(error.status) ? (error.retryAfter ?? backoff) : Infinity
}

/** @param {Record<string, string | number | undefined>} parameters */
function query(parameters) {
	const given = Object.entries(parameters).filter(([, value]) => value !== undefined)
	return `?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}`
}

/**
 * @param {string} collection
 * @param {string} id
 */
function pathOf(collection, id) {
	return `/api/${collection}/${encodeURIComponent(id)}`
}

/** @param {string} id */
function webhookPath(id) {
	return pathOf("webhooks", id)
}

/**
 * Checks the signature and the age of a webhook request, and returns its event. Later servers may send other types of
 * event than the declared ones.
 * @param {string} secret The webhook's secret, which starts with `whsec_`.
 * @param {Headers | Record<string, string | string[] | undefined>} headers
 * @param {string | Uint8Array} body The raw body, before any JSON parsing.
 * @returns {Promise<api.WebhookEvent>}
 * @throws {SignatureError}
 */
export async function verifyWebhook(secret, headers, body) {
	const bytes = decodeBase64(secret.replace(/^whsec_/, ""))
	if (!bytes?.length) throw new TypeError("The webhook secret must be whsec_ followed by Base64.")
	if (typeof body !== "string" && !ArrayBuffer.isView(body)) throw new TypeError("Pass the raw body, not parsed JSON.")
	const [id, timestamp, signatures] = ["webhook-id", "webhook-timestamp", "webhook-signature"].map((name) => {
		const value = typeof headers.get === "function"
			? headers.get(name)
			: Object.entries(headers).find(([key]) => key.toLowerCase() === name)?.[1]
		if (!value) throw new SignatureError(`The request has no ${name} header.`)
		return String(value)
	})
	if (!(Math.abs(Date.now() / 1000 - Number(timestamp)) <= SIGNATURE_TOLERANCE_SECONDS)) {
		throw new SignatureError("The request's timestamp is not within five minutes of the current time.")
	}
	const text = typeof body === "string" ? body : new TextDecoder().decode(body)
	const signed = new TextEncoder().encode(`${id}.${timestamp}.${text}`)
	const key = await crypto.subtle.importKey("raw", bytes, { name: "HMAC", hash: "SHA-256" }, false, ["verify"])
	for (const signature of signatures.split(" ")) {
		const mac = signature.startsWith("v1,") && decodeBase64(signature.slice(3))
		if (mac && (await crypto.subtle.verify("HMAC", key, mac, signed))) return JSON.parse(text)
	}
	throw new SignatureError("No signature of the request matches the secret.")
}

/** @param {string} text */
function decodeBase64(text) {
	try {
		return Uint8Array.from(atob(text), (c) => c.charCodeAt(0))
	} catch {
		return undefined
	}
}
