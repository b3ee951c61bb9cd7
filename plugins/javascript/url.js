// @ts-check
// URL and URLSearchParams of the WHATWG URL Standard. The parser splits with regular expressions, which use far less
// fuel than the standard's loop over characters.
import { defineGlobals, wellFormed } from "./encoding.js"
import { encodeControls, parseHost, percentDecode, percentEncoder } from "./url_host.js"

/**
 * The normalized parts of a URL. The query and the fragment include their first character, and are empty if absent.
 * A path is a string if it has no segments, as in mailto:.
 * @typedef {{scheme: string, username: string, password: string, host: string | null, port: string,
 *   path: string[] | string, query: string, fragment: string}} Parts
 */

/** The special schemes, with their default ports. */
const SPECIAL = new Map(Object.entries({ http: "80", https: "443", ws: "80", wss: "443", ftp: "21", file: "" }))
const DRIVE = /^[a-z][:|](?:\/|$)/i

const encodeFragment = percentEncoder(' "<>`')
const encodeQuery = percentEncoder(' "#<>')
const encodeSpecialQuery = percentEncoder(" \"#<>'")
const encodePath = percentEncoder(' "#<>?`{}')
const encodeUser = percentEncoder(' "#/:-@[-^`{-}')
const encodeForm = percentEncoder("!-)+,/:-@[-^`{-~")

/** @param {unknown} value */
const withoutBreaks = value => wellFormed(value).replaceAll("\t", "").replaceAll("\n", "").replaceAll("\r", "")

/** Splits a text before the first separator. @param {string} text @param {string} separator */
function splitBefore(text, separator) {
	const at = text.indexOf(separator)
	return at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at)]
}

/** @param {Parts} url @param {string} text */
const withSlashes = (url, text) => SPECIAL.has(url.scheme) ? text.replaceAll("\\", "/") : text

/** @param {Parts} url @param {string} text */
function setQuery(url, text) {
	url.query = SPECIAL.has(url.scheme) ? encodeSpecialQuery(text) : encodeQuery(text)
}

/** Reports whether the port is valid. @param {Parts} url @param {string} text */
function setPort(url, text) {
	if (!/^\d*$/.test(text) || Number(text) > 65535) return false
	const port = text && String(Number(text))
	url.port = port === SPECIAL.get(url.scheme) ? "" : port
	return true
}

/** Reports whether the host is valid. @param {Parts} url @param {string} text */
function setHost(url, text) {
	const file = url.scheme === "file"
	const name = file && !text ? "" : parseHost(text, SPECIAL.has(url.scheme))
	if (name === null) return false
	url.host = file && name === "localhost" ? "" : name
	return true
}

/** Returns the host, and the port with its colon. @param {string} text */
function splitPort(text) {
	const bracket = text.startsWith("[") ? text.indexOf("]") + 1 : 0
	const [name, port] = splitBefore(text.slice(bracket), ":")
	return [text.slice(0, bracket) + name, port]
}

/** Reports whether the authority is valid. @param {Parts} url @param {string} text */
function setAuthority(url, text) {
	if (url.scheme === "file") return setHost(url, text)

	const at = text.lastIndexOf("@")
	if (at >= 0) {
		const [username, password] = splitBefore(text.slice(0, at), ":")
		url.username = encodeUser(username)
		url.password = encodeUser(password.slice(1))
	}
	const [name, port] = splitPort(text.slice(at + 1))
	return (name !== "" || text === "") && setHost(url, name) && setPort(url, port.slice(1))
}

/** Removes the last segment, unless it is a drive. @param {Parts} url @param {string[]} path */
function shorten(url, path) {
	if (url.scheme !== "file" || path.length !== 1 || !DRIVE.test(path[0])) path.pop()
	return path
}

/** @param {Parts} url @param {string} text @param {string[]} path the directory in which text starts */
function setPath(url, text, path = []) {
	url.path = path
	if (!text && url.host !== null && !SPECIAL.has(url.scheme)) return

	let dots = null
	for (const segment of encodePath(text.startsWith("/") ? text.slice(1) : text).split("/")) {
		dots = /^(?:\.|%2e)(\.|%2e)?$/iy.exec(segment)
		if (dots?.[1]) shorten(url, path)
		if (dots) continue
		const isDrive = url.scheme === "file" && path.length === 0 && DRIVE.test(segment)
		path.push(isDrive ? segment[0] + ":" : segment)
	}
	if (dots) path.push("")
}

/** Resolves a path against a base. @param {Parts} url @param {string} text @param {Parts} base */
function setRelative(url, text, base) {
	Object.assign(url, base, { query: url.query || (text ? "" : base.query), fragment: url.fragment })
	if (!text) return

	const file = url.scheme === "file"
	if (file && DRIVE.test(text.replace(/^\//, ""))) setPath(url, text)
	else if (!text.startsWith("/")) setPath(url, text, shorten(url, [...base.path]))
	else setPath(url, text, file && DRIVE.test(base.path[0]) ? [base.path[0]] : [])
}

/**
 * Parses the text between the scheme and the query, and reports whether it is valid.
 * @param {Parts} url @param {string} text @param {Parts | null} base
 */
function setLocation(url, text, base) {
	const file = url.scheme === "file"
	const needsHost = SPECIAL.has(url.scheme) && !file
	if (text.startsWith("//") || (needsHost && !base)) {
		const rest = needsHost ? text.replace(/^\/*/, "") : text.slice(2)
		const [authority, path] = file && DRIVE.test(rest) ? ["", rest] : splitBefore(rest, "/")
		if (!setAuthority(url, authority)) return false
		setPath(url, path)
	} else if (base) {
		setRelative(url, text, base)
	} else if (file || text.startsWith("/")) {
		url.host = file ? "" : null
		setPath(url, text)
	} else {
		url.path = encodeControls(text)
	}
	return true
}

/** Removes spaces and controls at both ends. @param {string} text */
function trimControls(text) {
	let end = text.length
	while (end > 0 && text[end - 1] <= " ") end--
	return text.slice(0, end).replace(/^[^!-\uffff]*/, "")
}

/** @param {unknown} input @param {unknown} [baseInput] @returns {Parts | null} */
function parseURL(input, baseInput) {
	let base = baseInput === undefined ? null : parseURL(baseInput)
	if (baseInput !== undefined && !base) return null

	const text = trimControls(withoutBreaks(input))
	const prefix = /^[a-z][a-z\d+.-]*:/iy.exec(text)?.[0] ?? ""
	const scheme = prefix.slice(0, -1).toLowerCase() || base?.scheme
	if (prefix && (scheme !== base?.scheme || !SPECIAL.has(scheme ?? ""))) base = null
	if (!scheme || (typeof base?.path === "string" && !text.startsWith("#"))) return null

	const [rest, fragment] = splitBefore(text.slice(prefix.length), "#")
	const [location, query] = splitBefore(rest, "?")
	/** @type {Parts} */
	const url = { scheme, username: "", password: "", host: null, port: "", path: [], query: "",
		fragment: encodeFragment(fragment) }
	setQuery(url, query)
	return setLocation(url, withSlashes(url, location), base) ? url : null
}

/** @param {unknown} input @param {unknown} [base] */
function mustParseURL(input, base) {
	const url = parseURL(input, base)
	if (url) return url
	throw Object.assign(new TypeError("Invalid URL"), { code: "ERR_INVALID_URL" })
}

/** @param {string} query */
const parsePairs = query => query.replace(/^\??/, "").split("&").filter(Boolean).map(pair => {
	const [name, value] = splitBefore(pair.replaceAll("+", " "), "=")
	return [percentDecode(name), percentDecode(value.slice(1))]
})

/** Selects pairs by name, and by value if there is one. @param {unknown} name @param {unknown} [value] */
function pairFilter(name, value) {
	const wanted = (value === undefined ? [name] : [name, value]).map(wellFormed)
	return (/** @type {string[]} */ pair) => wanted.every((text, i) => pair[i] === text)
}

/** Makes params read and write the query of a URL. @type {(params: URLSearchParams, url: Parts) => URLSearchParams} */
let connectParams

class URLSearchParams {
	/** @type {string[][]} */
	#pairs
	/** @type {Parts | undefined} */
	#url

	static {
		connectParams = (params, url) => {
			params.#url = url
			params.#pairs = parsePairs(url.query)
			return params
		}
	}

	/** @param {any} init */
	constructor(init = "") {
		if (Object(init) !== init) {
			this.#pairs = parsePairs(wellFormed(init ?? ""))
			return
		}
		this.#pairs = Array.from(init[Symbol.iterator] ? init : Object.entries(init), entry => {
			const pair = typeof entry === "string" ? [] : [...entry]
			if (pair.length !== 2) throw new TypeError("each pair must have a name and a value")
			return pair.map(wellFormed)
		})
	}

	#updateURL() {
		if (this.#url) this.#url.query = this.size > 0 ? `?${this}` : ""
	}

	get size() { return this.#pairs.length }

	/** @param {string} name */
	get(name) { return this.#pairs.find(pairFilter(name))?.[1] ?? null }

	/** @param {string} name */
	getAll(name) { return this.#pairs.filter(pairFilter(name)).map(pair => pair[1]) }

	/** @param {string} name @param {string} [value] */
	has(name, value) { return this.#pairs.some(pairFilter(name, value)) }

	/** @param {string} name @param {string} value */
	append(name, value) {
		this.#pairs.push([wellFormed(name), wellFormed(value)])
		this.#updateURL()
	}

	/** @param {string} name @param {string} [value] */
	delete(name, value) {
		const matches = pairFilter(name, value)
		this.#pairs = this.#pairs.filter(pair => !matches(pair))
		this.#updateURL()
	}

	/** @param {string} name @param {string} value */
	set(name, value) {
		const matches = pairFilter(name)
		const first = this.#pairs.find(matches)
		if (!first) return this.append(name, value)

		first[1] = wellFormed(value)
		this.#pairs = this.#pairs.filter(pair => pair === first || !matches(pair))
		this.#updateURL()
	}

	sort() {
		this.#pairs.sort(([a], [b]) => Number(a > b) - Number(a < b))
		this.#updateURL()
	}

	/** @param {(value: string, name: string, params: URLSearchParams) => void} callback @param {unknown} [self] */
	forEach(callback, self) {
		for (const [name, value] of this) callback.call(self, value, name, this)
	}

	*entries() { for (let i = 0; i < this.size; i++) yield [...this.#pairs[i]] }
	*keys() { for (const [name] of this) yield name }
	*values() { for (const [, value] of this) yield value }
	[Symbol.iterator]() { return this.entries() }

	toString() { return this.#pairs.map(pair => pair.map(encodeForm).join("=")).join("&").replaceAll(" ", "+") }
}

// Except for href, the setters ignore an invalid value.
class URL {
	#url
	/** @type {URLSearchParams | undefined} */
	#params

	/** @param {unknown} input @param {unknown} [base] */
	constructor(input, base) { this.#url = mustParseURL(input, base) }

	/** @param {unknown} input @param {unknown} [base] */
	static canParse(input, base) { return parseURL(input, base) !== null }

	/** @param {unknown} input @param {unknown} [base] */
	static parse(input, base) {
		try {
			return new URL(input, base)
		} catch (error) {
			if (error instanceof TypeError) return null
			throw error
		}
	}

	get #allowsUserAndPort() { return Boolean(this.#url.host) && this.#url.scheme !== "file" }
	get #hasUserOrPort() { return Boolean(this.username || this.password || this.port) }

	get href() {
		const { username, password, host, query, fragment } = this.#url
		const user = password ? `${username}:${password}@` : username && `${username}@`
		const path = this.pathname
		const guard = path.startsWith("//") ? "/." : "" // keeps the path from being read as a host
		return this.protocol + (host === null ? guard : `//${user}${this.host}`) + path + query + fragment
	}
	set href(value) {
		this.#url = mustParseURL(value)
		if (this.#params) connectParams(this.#params, this.#url)
	}

	/** @returns {string} */
	get origin() {
		if (SPECIAL.get(this.#url.scheme)) return `${this.protocol}//${this.host}`
		const inner = this.protocol === "blob:" ? URL.parse(this.pathname) : null
		return inner && /^https?:/.test(inner.protocol) ? inner.origin : "null"
	}

	get protocol() { return this.#url.scheme + ":" }
	set protocol(value) {
		const url = this.#url
		const scheme = /^[a-z][a-z\d+.-]*(?=:|$)/i.exec(withoutBreaks(value))?.[0].toLowerCase()
		if (!scheme || SPECIAL.has(scheme) !== SPECIAL.has(url.scheme)) return
		if ((scheme === "file" && this.#hasUserOrPort) || (url.scheme === "file" && !url.host)) return
		url.scheme = scheme
		setPort(url, url.port)
	}

	get username() { return this.#url.username }
	set username(value) { if (this.#allowsUserAndPort) this.#url.username = encodeUser(wellFormed(value)) }

	get password() { return this.#url.password }
	set password(value) { if (this.#allowsUserAndPort) this.#url.password = encodeUser(wellFormed(value)) }

	get host() { return this.port ? `${this.hostname}:${this.port}` : this.hostname }
	set host(value) { this.#changeHost(value, { allowPort: this.protocol !== "file:" }) }

	get hostname() { return this.#url.host ?? "" }
	set hostname(value) { this.#changeHost(value, { allowPort: false }) }

	/** @param {string} value @param {{allowPort: boolean}} options */
	#changeHost(value, { allowPort }) {
		const url = this.#url
		const [name, port] = splitPort(withSlashes(url, withoutBreaks(value)).split(/[/?#]/)[0])
		if (typeof url.path === "string" || (port && !allowPort) || (!name && (port || this.#hasUserOrPort))) return
		if (setHost(url, name) && port.length > 1) this.port = port.slice(1)
	}

	get port() { return this.#url.port }
	set port(value) {
		const digits = withoutBreaks(value).replace(/\D.*/s, "")
		if (this.#allowsUserAndPort && (digits || value === "")) setPort(this.#url, digits)
	}

	get pathname() {
		const { path } = this.#url
		return typeof path === "string" ? path : ["", ...path].join("/")
	}
	set pathname(value) {
		if (typeof this.#url.path !== "string") setPath(this.#url, withSlashes(this.#url, withoutBreaks(value)))
	}

	get search() { return this.#url.query === "?" ? "" : this.#url.query }
	set search(value) {
		setQuery(this.#url, `${value}` && withoutBreaks(`${value}`.replace(/^\??/, "?")))
		if (this.#params) connectParams(this.#params, this.#url)
	}

	get searchParams() { return this.#params ??= connectParams(new URLSearchParams(), this.#url) }

	get hash() { return this.#url.fragment === "#" ? "" : this.#url.fragment }
	set hash(value) { this.#url.fragment = `${value}` && encodeFragment(withoutBreaks(`${value}`.replace(/^#?/, "#"))) }

	toString() { return this.href }
	toJSON() { return this.href }
}

defineGlobals(URL, URLSearchParams)
