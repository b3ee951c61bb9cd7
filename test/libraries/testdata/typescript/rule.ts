import type { Item } from "ticketing"
import { getDomain } from "tldts"

export default function (item: Item) {
	const links = item.text.match(/https?:\/\/\S+/gi) ?? []
	const domain = links.map(link => getDomain(URL.parse(link)?.hostname ?? "")).at(-1)
	if (domain) return { action: "flag", labels: [domain] }
}
