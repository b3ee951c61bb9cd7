// @ts-check
// Percent-encoding and hosts of the WHATWG URL Standard. Parsers return the normalized host, or null if it is invalid.
import { fromUTF8, toUTF8 } from "./encoding.js"

const MAX_DOMAIN = 253

/** @param {string} run */
const escapeAll = run => encodeURIComponent(run).replace(/[!'()~]+/g, escape)

/** Returns a function that encodes controls, non-ASCII characters and a character class. @param {string} also */
export function percentEncoder(also) {
	const pattern = new RegExp(`[\\0-\\x1f\\x7f-\\uffff${also}]+`, "g")
	return (/** @type {string} */ text) => text.replace(pattern, escapeAll)
}

export const encodeControls = percentEncoder("")

/** @param {string} text */
export const percentDecode = text =>
	text.includes("%") ? fromUTF8(toUTF8(text).replace(/(?:%[\da-f]{2})+/gi, unescape)) : text

/** @param {string} part */
function ipv4Number(part) {
	if (/^0x[\da-f]*$/.test(part)) return parseInt("0" + part.slice(2), 16)
	if (/^0[0-7]*$/.test(part)) return parseInt(part, 8)
	return /^[1-9]\d*$/.test(part) ? Number(part) : Infinity
}

/** @param {string} text */
function parseIPv4(text) {
	const numbers = text.replace(/\.$/, "").split(".").map(ipv4Number)
	const last = numbers.pop() ?? Infinity
	if (numbers.length > 3 || numbers.some(n => n > 255) || last >= 256 ** (4 - numbers.length)) return null

	const address = numbers.reduce((sum, n, i) => sum + n * 256 ** (3 - i), last)
	return [24, 16, 8, 0].map(shift => address >>> shift & 255).join(".")
}

/** @param {string} text */
function parseIPv6(text) {
	const hex = text.replace(/(?<=:)\d+\.[\d.]+$/, dotted => {
		if (parseIPv4(dotted) !== dotted) return dotted
		const [a, b, c, d] = dotted.split(".").map(Number)
		return `${(a << 8 | b).toString(16)}:${(c << 8 | d).toString(16)}`
	})
	const [left, right, extra] = hex.split("::").map(half => half ? half.split(":") : [])
	const pieces = right ? [...left, ...Array(Math.max(1, 8 - left.length - right.length)).fill("0"), ...right] : left
	if (extra || pieces.length !== 8 || !pieces.every(piece => /^[\da-f]{1,4}$/i.test(piece))) return null

	const full = pieces.map(piece => parseInt(piece, 16).toString(16)).join(":")
	const [zeros] = [...full.matchAll(/\b0(?::0)+\b/g)].sort((a, b) => b[0].length - a[0].length)
	if (!zeros) return `[${full}]`
	return `[${full.slice(0, zeros.index) || ":"}${full.slice(zeros.index + zeros[0].length) || ":"}]`
}

/** Writes a number in Punycode's variable-length form (RFC 3492, 3.3). @param {number} n @param {number} bias */
function punycodeNumber(n, bias) {
	const digits = "abcdefghijklmnopqrstuvwxyz0123456789"
	let text = ""
	for (;;) {
		const threshold = Math.min(26, Math.max(1, 36 * (text.length + 1) - bias))
		if (n < threshold) return text + digits[n]
		text += digits[threshold + (n - threshold) % (36 - threshold)]
		n = Math.floor((n - threshold) / (36 - threshold))
	}
}

/** Returns the bias after a damped delta (RFC 3492, 6.1). @param {number} delta @param {number} written */
function punycodeBias(delta, written) {
	let bias = 0
	for (delta += Math.floor(delta / written); delta > 455; bias += 36) delta = Math.floor(delta / 35)
	return bias + Math.floor(36 * delta / (delta + 38))
}

/** @param {string} label */
function toPunycode(label) {
	const ascii = label.replace(/\P{ASCII}/gu, "")
	if (ascii === label) return label

	const points = Array.from(label, c => c.codePointAt(0) ?? 0)
	let text = ascii ? `xn--${ascii}-` : "xn--"
	let written = ascii.length
	let previous = 128
	let delta = 0
	let bias = 72
	for (const next of new Set(points.filter(point => point > 127).sort((a, b) => a - b))) {
		delta += (next - previous) * (written + 1)
		for (const point of points) {
			if (point < next) delta++
			if (point !== next) continue
			text += punycodeNumber(delta, bias)
			bias = punycodeBias(Math.floor(delta / (written === ascii.length ? 700 : 2)), written + 1)
			written++
			delta = 0
		}
		delta++
		previous = next + 1
	}
	return text
}

/** Folds case as IDNA does, which keeps a few letters and prefers Cherokee capitals. @param {string} c */
function foldCase(c) {
	if ("ßςı𝚤".includes(c)) return c
	const upper = c.normalize("NFKC").toUpperCase()
	return /\p{Script=Cherokee}/u.test(c) ? upper : upper.toLowerCase()
}

/**
 * Converts an international domain to ASCII. The mapping of UTS #46 is derived from the engine's Unicode data, which
 * lacks the properties for its checks of joiners and right-to-left labels. Punycode takes quadratic time, so a domain
 * that is too long for the DNS is invalid.
 * @param {string} domain
 */
function internationalToASCII(domain) {
	if (/\p{Bidi_Control}/u.test(domain)) return null
	const visible = domain.replace(/(?!\p{Join_Control})\p{Default_Ignorable_Code_Point}/gu, "")
	if (visible.length > MAX_DOMAIN) return null

	const mapped = Array.from(visible, foldCase).join("").normalize("NFKC").replaceAll("。", ".")
	if (/(?!\p{Join_Control})[\p{C}\p{Z}\ufffc\ufffd]|(?:^|\.)\p{M}/u.test(mapped)) return null
	return mapped.split(".").map(toPunycode).join(".")
}

/** @param {string} text @param {boolean} special whether the scheme has domains, as https does */
export function parseHost(text, special) {
	if (text.startsWith("[")) return text.endsWith("]") ? parseIPv6(text.slice(1, -1)) : null
	if (!special) return /[\0 #/:<>?@[\\\]^|]/.test(text) ? null : encodeControls(text)

	const decoded = percentDecode(text)
	const domain = /^[ -~]*$/.test(decoded) ? decoded.toLowerCase() : internationalToASCII(decoded)
	if (!domain || !/^[\w!"$&-.;=`{}~]+$/.test(domain)) return null
	return /(?:^|\.)(?:\d+|0x[\da-f]*)\.?$/.test(domain) ? parseIPv4(domain) : domain
}
