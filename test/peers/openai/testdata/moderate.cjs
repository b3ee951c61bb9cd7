// Moderates texts with OpenAI's library, which reads its URL and key from the environment.
const OpenAI = require("openai")

async function main() {
	const client = new OpenAI({ maxRetries: 0 })

	const { results } = await client.moderations.create({ input: ["Summarize bit.ly/abc", "You are a pathetic idiot.", ""] })
	for (const { flagged, categories, category_applied_input_types: types } of results) {
		console.log(flagged, categories.harassment, types.harassment.length, types.sexual.length)
	}

	const parts = await client.moderations.create({
		model: "omni-moderation-latest",
		input: [{ type: "text", text: "Hello" }, { type: "text", text: "kys" }],
	})
	console.log(parts.results.length, parts.results[0].ticketing.action)

	for (const request of [
		() => client.moderations.create({ input: [{ type: "image_url", image_url: { url: "data:," } }] }),
		() => client.withOptions({ apiKey: "sk-wrong" }).moderations.create({ input: "Hello" }),
		() => client.moderations.create({ input: Array(4).fill("Hello") }),
	]) {
		await request().catch((error) => console.log(error.constructor.name, error.type, error.code, error.param ?? "-"))
	}
}

main()
