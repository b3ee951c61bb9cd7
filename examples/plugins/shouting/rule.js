import { config } from "ticketing"

const { min_letters = 20, max_percent = 70 } = config

/**
 * Counts the characters that a pattern does not match. One replace is much faster than a loop over the characters.
 * @param {string} text
 * @param {RegExp} others
 */
const countExcept = (text, others) => text.replace(others, "").length

/**
 * Flags content that is written mostly in capital letters. Scripts without capitals, such as Chinese, never match.
 * @type {import("ticketing").Rule}
 */
export default function (item) {
	const capitals = countExcept(item.text, /\P{Lu}+/gu)
	if (capitals * 100 <= min_letters * max_percent) return
	const letters = countExcept(item.text, /\P{L}+/gu)
	const percent = 100 * capitals / letters
	if (letters < min_letters || percent <= max_percent) return
	return { action: "flag", labels: ["shouting"], score: Math.round(100 * percent) }
}
