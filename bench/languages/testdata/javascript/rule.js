import { config, findWord } from "ticketing"

/** @param {string} text */
function isShouting(text) {
	let upper = 0
	let lower = 0
	for (let i = 0; i < text.length; i++) {
		const c = text.charCodeAt(i)
		if (c >= 0x41 && c <= 0x5a) upper++
		else if (c >= 0x61 && c <= 0x7a) lower++
	}
	return upper >= 20 && upper > lower
}

/** @type {import("ticketing").Rule} */
export default function (item) {
	if (!findWord(0, "text") && !findWord(0, "title")) {
		return isShouting(item.text) ? { action: "flag", labels: ["shouting-0"] } : undefined
	}
	if (item.approved >= config.known_after) return { action: "flag", labels: ["needs-review"] }
	return { action: "hold", labels: ["needs-review"], detail: "A moderator will review this." }
}
