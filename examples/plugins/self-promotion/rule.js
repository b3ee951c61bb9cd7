import { config, requestReview } from "ticketing"

const { trusted_after = 5, shortest_name = 6 } = config

/**
 * Keeps only the letters and digits of a name, so that "Bright Smile" and "bright-smile" are equal.
 * @param {string} name
 */
const simplify = name => name.toLowerCase().normalize("NFD").replace(/[^a-z0-9]/g, "")

/**
 * Publishes a newcomer's link to a site whose address contains the author's name, and queues it for review.
 * @type {import("ticketing").Rule}
 */
export default function (item) {
	const name = simplify(item.authorName)
	if (item.approved >= trusted_after || name.length < shortest_name) return
	if (!item.links.some(link => simplify(link.host).includes(name))) return

	requestReview()
	return { action: "flag", labels: ["self-promotion"], detail: "It links to a site that is named like its author." }
}
