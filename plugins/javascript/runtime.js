// @ts-check
// The module "ticketing", which ticketing.d.ts documents. The heap is restored before each item, so the variables of
// this module never need to be reset.
//
// A build leaves out each paragraph that declares a single name which no later paragraph and no script uses. So declare
// a name before its first use.
const host = import.meta.host
const view = new DataView(host.buffer)

/**
 * What the linker knows. Each field has its property, manifest name, number and type, and whether it is declared.
 * @type {{fields: [string, string, number, string, boolean][], capabilities: string[],
 *   origins: {files: string[], lines: string}}}
 */
const { fields, capabilities, origins } = JSON.parse(host.metadata)
host.metadata = "" // keeps the text out of the snapshot
export const config = JSON.parse(host.config || "{}")

const ACTIONS = ["none", "allow", "flag", "hold", "reject"]
const FORMS = ["lowercase", "folded", "skeleton"]
const VERDICT = ["action", "labels", "detail", "score", "severity", "code", "abstain", "error"]
const MAX_SCORE = 10000, MAX_INT = 2 ** 31 - 1
const NOT_FOUND = -1, BAD_ARGUMENT = -4, TOO_LARGE = -5

let flags = -1 // of the item; negative while the script's top-level code runs

/** @param {unknown} value */
function show(value) {
	if (typeof value !== "object" || value === null || value instanceof Error || value instanceof RegExp) {
		return String(value)
	}
	try {
		return JSON.stringify(value instanceof Set || value instanceof Map ? [...value] : value)
	} catch {
		return String(value) // it has a cycle or a BigInt
	}
}

/** @type {(name: string, value: any, min: number, max: number) => number} */
function integer(name, value, min, max) {
	if (Number.isInteger(value) && value >= min && value <= max) return value
	throw new RangeError(`${name} must be an integer from ${min} to ${max}, not ${show(value)}`)
}

/** @type {(name: string, value: unknown) => string} */
function string(name, value) {
	if (typeof value === "string" && value !== "") return value.toWellFormed()
	throw new TypeError(`${name} must be a string that is not empty`)
}

/** @type {(name: string, value: any, choices: string[]) => number} */
function choice(name, value, choices) {
	const index = choices.indexOf(value)
	if (index < 0) throw new TypeError(`${name} must be one of ${choices.join(", ")}, not ${show(value)}`)
	return index
}

/** @param {string} capability */
function need(capability) {
	if (flags < 0) throw new Error("this function needs an item: call it from the exported function")
	if (!capabilities.includes(capability)) throw new Error(`add "${capability}" to "capabilities" in plugin.json`)
}

// The item. Fields are fetched when they are first read.

/** @param {number} id */
function readNumber(id) {
	return host.fieldBytes(id) < 0 ? undefined : view.getUint32(0, true) + view.getUint32(4, true) * 2 ** 32
}

/** @param {number} id */
function readText(id) {
	const text = host.fieldText(id)
	return typeof text === "string" ? text : ""
}

/** @param {number} id */
function readOptionalText(id) {
	const text = host.fieldText(id)
	return typeof text === "string" ? text : undefined
}

/** @param {number} id */
function readID(id) {
	if (host.fieldBytes(id) < 0) return undefined
	view.setUint8(16, 0) // pads the 128 bits to 26 digits of 5 bits
	let text = ""
	for (let bit = 0; bit < 128; bit += 5) {
		text += "0123456789abcdefghjkmnpqrstvwxyz"[view.getUint16(bit >> 3) >> (11 - (bit & 7)) & 31]
	}
	return text
}

/** @type {Record<string, (id: number) => unknown>} */
const readers = {
	number: readNumber,
	text: readText,
	id: readID,
	kind: id => readNumber(id) === 1 ? "post" : "comment",
	boolean: id => [false, true][readNumber(id) ?? 2],
	json: id => JSON.parse(readText(id) || "{}"),
	array: id => JSON.parse(readText(id) || "[]"),
	optionalText: readOptionalText,
	optionalJSON: id => {
		const text = readOptionalText(id)
		return text === undefined ? undefined : JSON.parse(text)
	},
}

/** @type {Record<string, any>} */
const item = {
	get isEdit() { return (flags & 1) !== 0 },
	get isModerator() { return (flags & 2) !== 0 },
	get isOperator() { return (flags & 4) !== 0 },
	get hasOnTopicLink() { return (flags & 8) !== 0 },
}

/** @param {string} name */
const undeclared = name => new Error(`add "${name}" to "fields" in plugin.json`)

/** @type {Map<string, typeof fields[0]>} */
const fieldsByProperty = new Map()
for (const field of fields) {
	const [property, name, id, type, declared] = field
	let fetched = false
	/** @type {unknown} */
	let value
	const get = () => {
		if (fetched) return value
		if (!declared) throw undeclared(name)
		fetched = true
		return value = readers[type](id)
	}
	Object.defineProperty(item, property, { get, enumerable: declared })
	fieldsByProperty.set(property, field)
}
Object.freeze(item)

/** @type {(property: string, type?: string) => number} */
function fieldID(property, type) {
	const field = fieldsByProperty.get(property)
	if (!field || type && field[3] !== type && field[3] !== "optionalText") {
		throw new TypeError(`${show(property)} is not a ${type ? "text " : ""}field of the item`)
	}
	if (!field[4]) throw undeclared(field[1])
	return field[2]
}

// Searches.

/** @type {(kind: string, set: number | string) => number} */
function setIndex(kind, set) {
	need(kind)
	/** @type {{label?: string}[]} */
	const sets = config[kind] ?? []
	const index = typeof set === "string" ? sets.findIndex(s => s.label === set) : set
	if (!sets[index]) throw new Error(`"${kind}" in the configuration has no set ${JSON.stringify(set)}`)
	return index
}

class Match {
	#field
	#offset
	/** @param {number} entry @param {string} field @param {number} offset */
	constructor(entry, field, offset) {
		this.entry = entry
		this.#field = field
		this.#offset = offset
	}
	get index() { return host.stringIndex(item[this.#field], this.#offset) }
}

/** @type {(hit: bigint, field: string) => Match | null} */
const matchOf = (hit, field) => hit < 0n ? null : new Match(Number(hit >> 32n), field, Number(hit & 0xffffffffn))

/** @typedef {typeof import("ticketing")} API */

/** @type {API["findWord"]} */
export const findWord = (set, field = "text") =>
	matchOf(host.match(setIndex("match", set), fieldID(field, "text")), field)

/** @type {API["findWords"]} */
export const findWords = (set, field = "text") => {
	const index = setIndex("match", set), id = fieldID(field, "text"), matches = []
	let count = host.matchAll(index | 1 << 30, id) // with disguised words, unless the host is too old for that flag
	if (count < 0) count = host.matchAll(index, id)
	for (let i = 0; i < count; i++) {
		matches.push(new Match(view.getUint32(8 * i, true), field, view.getUint32(8 * i + 4, true)))
	}
	return matches
}

/** @type {API["findPattern"]} */
export const findPattern = (set, field = "text") =>
	matchOf(host.regex(setIndex("regex", set), fieldID(field, "text")), field)

/** @type {API["inList"]} */
export const inList = (list, field = "text") => host.listHas(setIndex("lists", list), fieldID(field, "text")) === 1

/** @type {API["normalized"]} */
export const normalized = (form, field = "text") => {
	need("norm")
	const text = host.norm(choice("the form", form, FORMS) + 1, fieldID(field, "text"))
	return typeof text === "string" ? text : ""
}

/** @type {(kind: number, field: string) => bigint} */
function hash(kind, field) {
	need("hash")
	return BigInt.asUintN(64, host.hash(kind, fieldID(field, "text")))
}

/** @type {API["textHash"]} */
export const textHash = (field = "text") => hash(1, field)

/** @type {API["simHash"]} */
export const simHash = (field = "text") => hash(2, field)

// State.

/** @type {API["increment"]} */
export const increment = (counter, windowSeconds, { per = "author", amount = 1 } = {}) => {
	need("counters")
	const name = string("the counter's name", counter)
	let id = 0x811c9dc5 // FNV-1a
	for (let i = 0; i < name.length; i++) id = Math.imul(id ^ name.charCodeAt(i), 0x01000193)
	return Math.max(0, host.counterAdd(id, fieldID(per), integer("amount", amount, -MAX_INT, MAX_INT),
		integer("windowSeconds", windowSeconds, 1, 31 * 86400)))
}

/** @type {API["kv"]} */
export const kv = {
	get(key) {
		need("kv")
		const text = host.kvGet(string("the key", key))
		return typeof text === "string" ? JSON.parse(text) : undefined
	},
	set(key, value, ttlSeconds = 0) {
		need("kv")
		const text = JSON.stringify(value)
		if (text === undefined) throw new TypeError(`${show(value)} cannot be stored as JSON`)
		const result = host.kvPut(string("the key", key), text, integer("ttlSeconds", ttlSeconds, 0, MAX_INT))
		if (result === TOO_LARGE) throw new RangeError("the value is too large: the limit is 4 KiB of JSON")
		return result === 0
	},
	delete(key) {
		need("kv")
		host.kvPut(string("the key", key), 0, 0, 0)
	},
}

/** @type {API["randomBits"]} */
export const randomBits = () => {
	need("rand")
	return BigInt.asUintN(64, host.rand())
}
Math.random = () => Number(randomBits() >> 11n) / 2 ** 53

// Other rules and moderators.

/** @type {API["scoreOf"]} */
export const scoreOf = (rule, label) => {
	need("outcomes")
	const score = host.outcome(String(rule), String(label ?? ""))
	return score < 0 ? undefined : score
}

/** @type {API["explain"]} */
export const explain = (name, { note, conditions = [] } = {}) => {
	need("explain")
	host.explain(1, string("the name", name))
	if (note) host.explain(2, string("the note", note))
	for (const text of conditions) host.explain(3, string("a condition", text))
}

/** @type {API["requestReview"]} */
export const requestReview = () => {
	need("explain")
	host.review()
}

/** @type {API["exempt"]} */
export const exempt = rule => {
	need("exempt")
	return host.exempt(string("the rule's name", rule)) === 0
}

/** @type {API["ruleCondition"]} */
export const ruleCondition = search => {
	need("conditions")
	const result = host.condition(search | 0)
	if (result === BAD_ARGUMENT) throw new RangeError(`the rule set has no search ${search}`)
	return result > 0 ? host.bufferText(result - 1) : result === NOT_FOUND ? undefined : null
}

/** @type {API["ruleText"]} */
export const ruleText = number => {
	need("conditions")
	const text = host.ruleText(number | 0)
	if (typeof text !== "string") throw new RangeError(`the rule set has no text ${number}`)
	return text
}

/** @type {API["tellAuthor"]} */
export const tellAuthor = message => {
	need("author_effects")
	host.detail(truncate("the message", message, 1024))
	host.label("notify:author", MAX_SCORE)
}

/** @type {API["labelAuthor"]} */
export const labelAuthor = (name, days) => {
	need("author_effects")
	host.label(`author:${string("the label's name", name)}:${integer("days", days, 1, 90)}d`, MAX_SCORE)
}

/** @param {number} level */
const logger = level => (/** @type {unknown[]} */ ...values) => host.log(level, values.map(show).join(" "))
Object.assign(globalThis, {
	console: { debug: logger(0), log: logger(1), info: logger(1), warn: logger(2), error: logger(3) },
})

// The engine has no locale data and no time zones, and its methods would silently ignore these arguments.

/** @type {(owner: any, name: string, localesAt?: number) => void} */
function refuseLocales(owner, name, localesAt = 0) {
	const method = owner[name]
	/** @this {unknown} @param {unknown[]} values */
	function value(...values) {
		if (values[localesAt] === undefined && values[localesAt + 1] === undefined) return method.apply(this, values)
		throw new RangeError(`${name}: locales and options are not supported; there is no Intl, and times are in UTC`)
	}
	Object.defineProperty(owner, name, { value, writable: true, configurable: true })
}
for (const type of [Date, Number, BigInt, Array, Object.getPrototypeOf(Uint8Array)]) {
	refuseLocales(type.prototype, "toLocaleString")
}
for (const name of ["toLocaleDateString", "toLocaleTimeString"]) refuseLocales(Date.prototype, name)
for (const name of ["toLocaleLowerCase", "toLocaleUpperCase"]) refuseLocales(String.prototype, name)
refuseLocales(String.prototype, "localeCompare", 1)

// The calls from the engine.

/** @type {(name: string, value: unknown, maxBytes: number) => string} */
function truncate(name, value, maxBytes) {
	const text = string(name, value)
	if (text.length * 3 <= maxBytes) return text
	// The slice ends with the character that crosses the limit, or with the padding if there is none.
	const padded = text + " "
	return padded.slice(0, host.stringIndex(padded, maxBytes + 1)).replace(/.$/su, "")
}

/** @param {any} verdict */
function pack(verdict) {
	if (verdict instanceof Promise) throw new TypeError("the exported function must not be async")
	if (typeof verdict !== "object") throw new TypeError(`it must be an object such as {action: "hold"}`)
	for (const key in verdict) choice("a property", key, VERDICT)
	const { action = "none", labels = [], detail, score = 0, severity = 0, code = 0, abstain, error } = verdict
	if (error !== undefined) return 2n << 60n | BigInt(integer("error", error, 0, 2 ** 32 - 1))
	if (abstain) return 1n << 60n
	if (typeof labels !== "object") throw new TypeError("labels must be an array, or an object with a score for each")
	for (const [name, score] of Array.isArray(labels) ? labels.map(name => [name, MAX_SCORE]) : Object.entries(labels)) {
		host.label(truncate("a label", name, 64), integer("a label's score", score, 0, MAX_SCORE))
	}
	if (detail) host.detail(truncate("detail", detail, 1024))
	const high = choice("action", action, ACTIONS) << 24 | integer("score", score, 0, MAX_SCORE) << 8 |
		integer("severity", severity, 0, 255)
	return BigInt(high) << 32n | BigInt(integer("code", code, 0, 2 ** 32 - 1))
}

/** @type {Host["evaluate"]} */
host.evaluate = (rule, itemFlags) => {
	flags = itemFlags
	const verdict = rule(item)
	try {
		return verdict ? pack(verdict) : 0n
	} catch (error) {
		const { stack, message } = error instanceof Error ? error : { stack: "", message: show(error) }
		host.log(3, `${place(stack)}: invalid verdict: ${message}`)
		return 15n << 60n // not a status, so the host records "bad output"
	}
}

// The stack of an error in a regular expression literal is empty, but this hook is told its line.
let syntaxErrorLine = 0
Error.prepareStackTrace = (_, calls) => { syntaxErrorLine ||= calls[0]?.getLineNumber() }
host.compiled = () => { Error.prepareStackTrace = undefined }

/** @type {Host["ruleOf"]} */
host.ruleOf = exports => {
	if (typeof exports.default === "function") return exports.default
	throw new SyntaxError("the script must export a function: export default function (item) { ... }")
}

/** Returns the source file and line from which a line of the script was built. @param {number} line */
function origin(line) {
	const digits = origins.lines.slice(8 * (line - 1), 8 * line) // see origins.go
	const original = parseInt(digits.slice(4), 36)
	return original ? `${origins.files[parseInt(digits.slice(0, 4), 36)]}:${original}` : `rule.js:${line}`
}

/** Returns the file and line of the innermost call in the script. @param {any} stack */
function place(stack) {
	const line = syntaxErrorLine || Number(/[( ]rule\.js:(\d+)/.exec(stack)?.[1])
	if (line > 0) return origin(line)
	return origins.files?.findLast(Boolean) ?? "rule.js" // a bundle ends with its entry point
}

/** @type {Host["describe"]} */
host.describe = (error, stack) =>
	error instanceof Error ? `${place(error.stack)}: ${error}` : `${place(stack)}: uncaught ${show(error)}`

/** @type {Host["locate"]} */
host.locate = () => {
	// Unlike the text of a stack, these calls have a line for a function that has not called another one yet.
	Error.prepareStackTrace = (_, calls) => {
		const call = calls.find(call => call.getFileName() === "rule.js")
		return call && origin(call.getLineNumber())
	}
	return new Error().stack
}
