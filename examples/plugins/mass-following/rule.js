import { config, increment, labelAuthor } from "ticketing"

const { follows = 20, minutes = 30 } = config

/**
 * Labels an account that follows too many others in a short time. Other rules can then test the label. Reading
 * item.type is what makes the server run this script on events.
 * @type {import("ticketing").Rule}
 */
export default function (item) {
	if (item.type !== "follow") return
	if (increment("follows", minutes * 60) <= follows) return

	labelAuthor("mass-following", 7)
	return { action: "flag" }
}
