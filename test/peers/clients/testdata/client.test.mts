// Tests of the TypeScript client. clients_test.go provides the server and the proxy.
import assert from "node:assert/strict"
import { createHash } from "node:crypto"
import { once } from "node:events"
import { readFile } from "node:fs/promises"
import { createServer, type IncomingMessage, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { buffer } from "node:stream/consumers"
import { test } from "node:test"

import { ApiError, Client, ConnectionError, SignatureError, verifyWebhook } from "ticketing-client"
import type { ClientOptions, ModerationRequest } from "ticketing-client"

const { SERVER = "", PROXY = "", TICKETING_KEY: KEY = "" } = process.env

const connect = (options?: Partial<ClientOptions>) => new Client({ url: SERVER, key: KEY, space: "my-game", ...options })
const client = connect()
const hello = { id: "1", text: "Hi", author: { id: "bo" } }

function item(id: string, text: string, author: string): ModerationRequest {
	return { id, text, author: { id: author }, keep: true }
}

async function all<T>(values: AsyncIterable<T>): Promise<T[]> {
	const list = []
	for await (const value of values) list.push(value)
	return list
}

test("the life of an item", async () => {
	const [id, author] = ["a/b?c&d=é", "kim 4+"]
	assert.equal((await client.judge(item(id, "You are a pathetic idiot. \ud83d", author))).action, "hold")
	assert.equal((await client.recordDecision({ id, decision: "reject" })).action, "reject")
	assert.equal((await client.getItem({ id, author, revision: 1 })).by, "moderator")
	assert.equal((await client.appeal({ id, author: { id: author }, reason: "A joke." })).kind, "appeal")
	const report = { id: "x", author: { id: author }, reporter: { id: "bo" }, reason: "Rude.", text: "Hi" }
	assert.equal((await client.report(report)).kind, "report")
	assert.ok(await client.deleteItem({ id, author }))
	assert.ok(await client.eraseAuthor(author))
	await assert.rejects(client.getItem({ id: "x", author }), { status: 404 })
})

test("a marketplace", async () => {
	const listBike = async (id: string, price: number) => {
		const listing = { id, type: "listing", title: `Bike ${id}`, author: { id: "lee" }, attributes: { price }, keep: true }
		return (await client.judge(listing)).action
	}
	assert.equal(await listBike("one", 40), "allow")
	await client.createAuthorLabel({ author: { id: "lee" }, name: "chargeback", days: 90 })
	assert.equal((await all(client.authorLabels({ author: "lee" })))[0].name, "chargeback")
	assert.deepEqual([await listBike("two", 40), await listBike("three", 400)], ["hold", "allow"])
	await client.deleteAuthorLabel({ name: "chargeback", author: "lee" })
	assert.deepEqual(await all(client.authorLabels({ name: "chargeback" })), [])

	const message = { id: "m2", type: "message", text: "See you at three.", author: { id: "lee" } }
	const context = [{ id: "m1", author: { id: "max" }, text: "Please stop." }]
	const policy = (await client.getPolicies()).policies[0].id
	assert.equal((await client.report({ ...message, context, reporter: { id: "max" }, policy })).kind, "report")
})

test("sanctions, notes and policies", async () => {
	assert.equal((await client.savePolicy("scams", { name: "Scams" })).name, "Scams")
	const { id } = await client.createSanction({ author: { id: "sam" }, kind: "ban", policy: "scams" })
	assert.equal((await all(client.sanctions({ author: "sam" })))[0].id, id)
	assert.equal((await client.judge(item("s1", "Hello", "sam"))).action, "reject")
	assert.ok((await client.appealSanction(id, { text: "It was not me." })).appeal)
	assert.equal((await client.liftSanction(id)).state, "lifted")
	await client.undoSanction(id)
	assert.notEqual((await client.getSanction(id)).state, "active")
	await client.retirePolicy("scams")
	assert.ok((await client.getPolicies()).policies.every((policy) => policy.id !== "scams"))

	const note = await client.createAuthorNote({ author: { id: "sam" }, text: "Warned by email." })
	assert.deepEqual(await client.listAuthorNotes("sam"), [note])
	await client.deleteAuthorNote(note.id)
	assert.deepEqual(await client.listAuthorNotes("sam"), [])
})

test("reads send the newest position of each log", async () => {
	const client = connect({ url: PROXY + "/positions" })
	for (const id of ["tickets/1@1:9", "moderation/0@1:5,tickets/1@1:10", "tickets/1@1:2"]) {
		await client.deleteItem({ id, author: "bo" })
	}
	assert.equal((await client.getItem({ id: "", author: "bo" })).id, "moderation/0@1:5 tickets/1@1:10")
})

test("images", async () => {
	const file = await readFile("photo.jpg")
	const avatar = { id: "avatar", author: { id: "eve" } }
	const { images = [] } = await client.judge({ ...avatar, images: [{ data: file.toString("base64") }] })
	const [{ sha256, pdq, quality }] = images
	assert.equal(sha256, createHash("sha256").update(file).digest("hex"))
	assert.equal((await client.judge({ ...avatar, images: [{ pdq, quality }] })).images?.[0].pdq, pdq)
})

test("batches and pages", async () => {
	const hook = (await client.createWebhook({ events: ["item.decided", "item.held"] })).id
	const items = Array.from({ length: 131 }, (_, i) => item(String(i), i ? "Hi" : "", "ada"))
	const verdicts = await client.judgeBatch(items, { partial: true })
	assert.deepEqual(verdicts.filter((v) => v.error).map((v) => v.id), ["0"])
	assert.deepEqual((await all(client.authorHistory("ada"))).map((page) => page.items.length), [100, 30])
	const entries = await all(client.events(hook))
	assert.ok(entries.every((entry, i) => entry.number === i + 1))
	assert.equal((await all(client.events(hook, { after: entries.length - 2 })))[0].number, entries.length - 1)
	assert.ok(entries.some(({ event }) => event.type === "item.decided" && event.data.item.author === "ada"))
	await client.deleteWebhook(hook)
})

test("errors", async () => {
	const invalid = await client.judge({ ...hello, text: "" }).catch((error) => error)
	assert.ok(invalid instanceof ApiError && invalid.requestId)
	assert.match(String(invalid), /^ApiError: 400 .* text: Text is required/)
	assert.deepEqual([invalid.code, invalid.errors[0].field], ["invalid_request", "text"])
	await assert.rejects(connect({ key: "wrong" }).listWebhooks(), { status: 401 })
	// At once, because the wait would be too long.
	await assert.rejects(connect({ url: `${PROXY}/down` }).listWebhooks(), { status: 502, code: undefined, retryAfter: 3600 })
	// @ts-expect-error: the values of a request are closed
	await assert.rejects(client.judge({ ...hello, onTimeout: "celebrate" }), { status: 400 })
})

test("retries", async () => {
	const [url, before, began] = [`${PROXY}/lossy`, (await client.listWebhooks()).length, Date.now()]
	const hook = await connect({ url }).createWebhook()
	assert.ok(Date.now() - began >= 1200, "it waits for the backoff and for Retry-After")
	assert.equal((await client.listWebhooks()).length, before + 1)
	await client.deleteWebhook(hook.id)
	await assert.rejects(connect({ url }).judge({ ...hello, timeoutMs: 5000 }), ConnectionError)
	await assert.rejects(connect({ url, maxRetries: 1 }).judge(hello), { status: 503 })
})

test("unknown values", async () => {
	const verdict = await connect({ url: `${PROXY}/future` }).judge(hello)
	assert.ok(verdict.action === "celebrate") // tsc would refuse this for a closed enum
})

test("signatures", { timeout: 60_000 }, async (t) => {
	const receiver = createServer().listen(0, "127.0.0.1")
	t.after(() => receiver.close().closeAllConnections())
	await once(receiver, "listening")
	const delivery = once(receiver, "request") as Promise<[IncomingMessage, ServerResponse]>
	const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`
	const { id, secret: old = "" } = await client.createWebhook({ url, events: ["thread.pinned"] })
	const { secret = "" } = await client.rotateWebhookSecret(id)
	const { event } = await client.testWebhook(id)
	const [request, response] = await delivery
	const [headers, body] = [request.headers, await buffer(request)]
	response.end()
	assert.deepEqual(await verifyWebhook(old, headers, body), event)
	assert.deepEqual(await verifyWebhook(secret, new Headers(headers as Record<string, string>), String(body)), event)
	for (const attempt of [
		() => verifyWebhook("whsec_b3RoZXI=", headers, body),
		() => verifyWebhook(secret, headers, `${body} `),
		() => verifyWebhook(secret, {}, body),
		() => verifyWebhook(secret, { ...headers, "webhook-id": "other" }, body),
		() => verifyWebhook(secret, { ...headers, "webhook-timestamp": "nan" }, body),
		() => verifyWebhook(secret, { ...headers, "webhook-signature": "v1,é v1" }, body),
	]) {
		await assert.rejects(attempt, SignatureError)
	}
	await assert.rejects(verifyWebhook("", headers, body), TypeError)
	await client.updateWebhook(id, { enabled: false })
	assert.equal((await client.replayWebhook(id, { event: event.id })).waiting, 1)
	assert.equal((await client.getWebhook(id)).enabled, false)
	await client.deleteWebhook(id)
	const later = Date.now() + 400_000
	t.mock.method(Date, "now", () => later)
	await assert.rejects(verifyWebhook(secret, headers, body), SignatureError)
})
