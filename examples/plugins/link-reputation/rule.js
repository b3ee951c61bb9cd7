import { config, findWord, increment } from "ticketing"

const { trusted_after = 5, suspicious_per_hour = 3 } = config

/**
 * Reports whether the item links to a domain of a list, or to one of its subdomains. The server searches the list, so
 * its length does not matter.
 * @param {string} list
 */
const linksTo = list => Boolean(findWord(list, "text") ?? findWord(list, "title"))

/**
 * Rejects links to blocked domains. Holds links to suspicious domains, unless a trusted author posts only a few.
 * @type {import("ticketing").Rule}
 */
export default function (item) {
	if (linksTo("blocked")) {
		return { action: "reject", labels: ["blocked-link"], detail: "Links to this site are not allowed." }
	}
	if (!linksTo("suspicious")) return
	const recent = increment("suspicious links", 3600)
	if (item.approved >= trusted_after && recent <= suspicious_per_hour) {
		return { action: "flag", labels: ["suspicious-link"] }
	}
	return { action: "hold", labels: ["suspicious-link"], detail: "A moderator will check this link." }
}
