// Records what Node.js returns for each probe. node.jsonl is from Node.js 20.20:
//
//     node record.mjs [RANDOM CASES OF EACH KIND] > node.jsonl
import { probe } from "./probe.mjs"

const record = (...call) => console.log(JSON.stringify([call, probe(call)]))

let seed = 1
const below = n => (seed = seed * 48271 % 2147483647) % n
const pick = choices => choices[below(choices.length)]
const several = choices => Array.from({ length: below(7) }, () => pick(choices))

const schemes = ["https://", "HTTP://", " http:\\\\", "ht\ttp:", "ws:///", "ftp://", "git+ssh://", "file://", "//", ""]
const users = ["", "", "", "bank.example@", "a:b:c@d@", "ü;=@", ":@"]
const hosts = ["example.org", "WWW.Example.COM.", "localhost", "bücher.de", "faß.de", "ПРИМЕР.рф", "例え。テスト",
	"ｅｘａｍｐｌｅ.com", "exa\u00admple.com", "%65xample.com", "аpple.com", "😀.ws", "ΟΔΟΣ.gr", "مثال.إختبار", "a_b.c",
	"xn--bcher-kva.de", "0x7f.1", "2130706433", "0300.0250.0.1", "1.2.3.256", "a.09", "[::1]", "[1:0:0:2:0:0:0:3]",
	"[::FFFF:1.2.3.4]", "[1::2::3]", "[::]", "a b", "a%2fb", "a%ffb", "a／b", ""]
const ports = ["", "", "", ":80", ":0443", ":8080", ":", ":65536", ":x"]
const segments = ["/a", "/", "/../b", "/%2E/c", "\\d", "/é f", "/{g}", "/%zz", "/(h)", "/😀"]
const queries = ["", "?", "?a=1&b=2&a=3", "?q=a+b%20c&&d", "?é='\"<", "?%ff=%E2%82&x==", "??a"]
const fragments = ["", "#", "#top ", "#a b`#é"]
const bases = [null, null, "https://u@example.org:8/x/y?z#w", "file:///C:/x/y", "app://h/x/y"]
const path = () => several(segments).join("")
const values = { protocol: ["http", "wss:", "app", "1"], username: users, password: users, hostname: hosts,
	host: ["example.com:81", "example.com/x", "[::2]:443"], port: ["", "443", "8x", "70000"], pathname: segments,
	search: queries, hash: fragments, href: ["http://a/?b=c", "nothing"] }

for (const host of hosts) record("host", host)
for (const url of ["mailto:a@example.org?subject=é", "javascript:alert(1)", "blob:https://example.org/1", "a:/.//b"]) {
	record("parse", url)
}
for (const url of ["", "..", "../../z/.", "/z", "?q", "#f", "https:z"]) record("parse", url, bases[2])
for (const [property, choices] of Object.entries(values)) {
	for (const value of choices.slice(0, 4)) record("set", bases[2], property, value)
}
for (const method of ["get", "getAll", "has", "append", "set", "delete", "sort", "keys", "values", "entries"]) {
	for (const name of ["b", "é !~*"]) record("params", "b=1&a=2&b=3", method, name, "3")
}
for (const init of ["?a=b", { a: 1, "\ud800": "&" }, [["a", "b"], ["a", "c"]], [["a"]], ["ab"]]) {
	record("newParams", init)
}

const sequences = [0, 0x25, 0x80, 0xa0, 0xc0, 0xc3, 0xe0, 0xed, 0xf0, 0xf4, [0xef, 0xbb, 0xbf],
	[0xf0, 0x9f, 0x98, 0x80]]
for (let i = 0; i < (process.argv[2] ?? 60); i++) {
	const start = [schemes, users, hosts, ports].map(pick).join("")
	record("parse", start + path() + pick(queries) + pick(fragments), pick(bases))
	record("encode", several(["a", "%", "\0", "é", "世", "😀", "\ud83d"]).join(""), below(9))
	record("decode", several(sequences).flat(), below(5), pick([{}, {}, { fatal: true }, { ignoreBOM: true }]))
}
