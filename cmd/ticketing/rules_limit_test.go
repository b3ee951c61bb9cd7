package main

import (
	"testing"

	"ticketing/domain"
)

func TestMaxChangedCountsQueuedItemsAndNeedsContent(t *testing.T) {
	r := newRulesRepo(t)
	const beans = `"when": {"field": "text", "op": "containsWord", "value": ["beans"]}`
	r.write("conditions/beans.json", `{"name": "Beans", "action": "review", `+beans+`}`)

	r.readOnly(1, "apply --max-changed 2%", "There is no stored content yet", "add --allow-unmeasured")
	r.readOnly(0, "apply --dry-run --max-changed 2% --allow-unmeasured", "Dry run: would apply 1 change.")

	ann := r.Member("Ann")
	r.posts(ann, "The beans grow well this year.", domain.Approved)
	r.posts(ann, "So do the pears.", domain.Approved)
	r.readOnly(1, "apply --max-changed 49% --allow-unmeasured", "It would queue 1 more for review.", "1 of 2 items (50%)")

	r.write("conditions/beans.json", `{"name": "Beans", "action": "notify", "message": "Hello.", `+beans+`}`)
	r.readOnly(0, "apply --dry-run --max-changed 0%", "It would send a message about 1 more.")
}
