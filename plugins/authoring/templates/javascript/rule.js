import { config, findWord } from "ticketing"

/**
 * Holds content with a listed phrase for review, or only flags it if the author is trusted.
 * @type {import("ticketing").Rule}
 */
export default function (item) {
	if (!findWord("needs-review", "text") && !findWord("needs-review", "title")) return
	if (item.approved >= config.known_after) return { action: "flag", labels: ["needs-review"] }
	return { action: "hold", labels: ["needs-review"], detail: "A moderator will review this." }
}
