"""Moderates texts with OpenAI's library, which reads its URL and key from the environment."""

import openai
from openai.types import ModerationCreateResponse

client = openai.OpenAI(max_retries=0)

raw = client.moderations.with_raw_response.create(input=["Summarize bit.ly/abc", "You are a pathetic idiot.", ""])
ModerationCreateResponse.model_validate_json(raw.text)  # the library itself does not validate
for result in raw.parse().results:
    types = result.category_applied_input_types
    print(f"{result.flagged} {result.categories.harassment} {len(types.harassment)} {len(types.sexual)}".lower())

parts = client.moderations.create(
    model="omni-moderation-latest", input=[{"type": "text", "text": "Hello"}, {"type": "text", "text": "kys"}]
)
print(len(parts.results), (parts.results[0].model_extra or {})["ticketing"]["action"])

for request in [
    lambda: client.moderations.create(input=[{"type": "image_url", "image_url": {"url": "data:,"}}]),
    lambda: client.with_options(api_key="sk-wrong").moderations.create(input="Hello"),
    lambda: client.moderations.create(input=["Hello"] * 4),
]:
    try:
        request()
    except openai.APIStatusError as error:
        print(type(error).__name__, error.type, error.code, error.param or "-")
