// @ts-check
// TextEncoder and TextDecoder of the WHATWG Encoding Standard, for UTF-8. Bytes are handled as strings with one
// character per byte, because built-in string functions use far less fuel than a loop.

/** Converts an argument to a string without lone surrogates. @param {unknown} value */
export const wellFormed = value => `${value}`.toWellFormed()

/** @param {string} text */
export const toUTF8 = text => unescape(encodeURIComponent(text))

const TAIL = "[\\x80-\\xbf]"
const TWO_OF_THREE = `(?:\\xe0[\\xa0-\\xbf]|\\xed[\\x80-\\x9f]|[\\xe1-\\xec\\xee\\xef]${TAIL})`
const TWO_OF_FOUR = `(?:\\xf0[\\x90-\\xbf]|\\xf4[\\x80-\\x8f]|[\\xf1-\\xf3]${TAIL})`
const COMPLETE = `(?:[\\xc2-\\xdf]|${TWO_OF_THREE}|${TWO_OF_FOUR}${TAIL})${TAIL}`
const INCOMPLETE = `${TWO_OF_THREE}|${TWO_OF_FOUR}${TAIL}?|[\\xc2-\\xf4]`
const SEQUENCE = new RegExp(`(${COMPLETE})|${INCOMPLETE}|[\\x80-\\xff]`, "g")
const INCOMPLETE_END = new RegExp(`(?:${INCOMPLETE})$`)

/** Returns the length without a last character that lacks bytes. @param {string} bytes */
const completeLength = bytes => bytes.length - (INCOMPLETE_END.exec(bytes.slice(-3))?.[0].length ?? 0)

/** Replaces each invalid sequence by U+FFFD, unless that is fatal. @param {string} bytes */
export function fromUTF8(bytes, fatal = false) {
	try {
		return decodeURIComponent(escape(bytes))
	} catch {
		if (fatal) throw new TypeError("the data is not valid UTF-8")
		return decodeURIComponent(escape(bytes.replace(SEQUENCE, (_, valid) => valid ?? "\xef\xbf\xbd")))
	}
}

/** @param {string} bytes */
const toArray = bytes => Uint8Array.fromBase64(btoa(bytes))

/** @param {unknown} data */
function fromBuffer(data) {
	if (ArrayBuffer.isView(data)) return atob(new Uint8Array(data.buffer, data.byteOffset, data.byteLength).toBase64())
	if (data instanceof ArrayBuffer) return fromBuffer(new Uint8Array(data))
	throw new TypeError("the input must be an ArrayBuffer or a view of one")
}

class TextEncoder {
	get encoding() { return "utf-8" }

	encode(text = "") { return toArray(toUTF8(wellFormed(text))) }

	/** @param {string} text @param {Uint8Array} destination */
	encodeInto(text, destination) {
		if (!(destination instanceof Uint8Array)) throw new TypeError("the destination must be a Uint8Array")
		const fitting = toUTF8(wellFormed(text)).slice(0, destination.length)
		const bytes = fitting.slice(0, completeLength(fitting))
		destination.set(toArray(bytes))
		return { read: fromUTF8(bytes).length, written: bytes.length }
	}
}

class TextDecoder {
	#fatal
	#ignoreBOM
	#pending = "" // the incomplete end of the previous chunk
	#started = false // the stream has produced a character

	/** @param {{fatal?: boolean, ignoreBOM?: boolean}} [options] */
	constructor(label = "utf-8", options) {
		if (!/^\s*(utf-?8|unicode-1-1-utf-8|unicode11utf8|(x-)?unicode20utf8)\s*$/i.test(label)) {
			throw new RangeError(`the encoding ${label} is not supported; only UTF-8 is`)
		}
		this.#fatal = Boolean(options?.fatal)
		this.#ignoreBOM = Boolean(options?.ignoreBOM)
	}

	get encoding() { return "utf-8" }
	get fatal() { return this.#fatal }
	get ignoreBOM() { return this.#ignoreBOM }

	/** @param {unknown} data @param {{stream?: boolean}} [options] */
	decode(data = new Uint8Array(), options) {
		const bytes = this.#pending + fromBuffer(data)
		const end = options?.stream ? completeLength(bytes) : bytes.length
		const skipBOM = !this.#started && !this.#ignoreBOM && bytes.startsWith("\xef\xbb\xbf")
		this.#pending = bytes.slice(end)
		this.#started = Boolean(options?.stream) && (this.#started || end > 0)
		return fromUTF8(bytes.slice(skipBOM ? 3 : 0, end), this.#fatal)
	}
}

/** Makes classes global, with the tags by which libraries recognize them. @param {Function[]} classes */
export function defineGlobals(...classes) {
	for (const value of classes) {
		Object.defineProperty(value.prototype, Symbol.toStringTag, { value: value.name, configurable: true })
		Object.defineProperty(globalThis, value.name, { value, writable: true, configurable: true })
	}
}

defineGlobals(TextEncoder, TextDecoder)
