// Runs in Node.js and in the engine. Each probe returns what a script can observe.
const parts = url => [url.href, url.origin, url.protocol, url.username, url.password, url.host, url.hostname, url.port,
	url.pathname, url.search, url.hash, [...url.searchParams]]

const probes = {
	parse: (input, base) => parts(new URL(input, base ?? undefined)),
	host: name => new URL(`http://${name}/`).host,
	set(input, property, value) {
		const url = new URL(input)
		const params = url.searchParams
		url[property] = value
		return [url.href, `${params}`]
	},
	params(query, method, ...values) {
		const url = new URL(`https://example.org/?${query}#top`)
		const result = url.searchParams[method](...values)
		return [result?.next ? [...result] : result, url, url.searchParams.size]
	},
	newParams: init => `${new URLSearchParams(init)}`,
	encode(text, size) {
		const encoder = new TextEncoder()
		const buffer = new Uint8Array(size)
		return [[...encoder.encode(text)], encoder.encodeInto(text, buffer), [...buffer]]
	},
	decode(bytes, cut, options) {
		const decoder = new TextDecoder("UTF8", options)
		const all = new Uint8Array(bytes)
		return [decoder.decode(all.subarray(0, cut), { stream: true }) + decoder.decode(all.subarray(cut)),
			decoder.decode(all.buffer)]
	},
}

export function probe([name, ...values]) {
	try {
		return probes[name](...values)
	} catch (error) {
		return error.name
	}
}
