package gateway

import (
	"maps"
	"slices"
	"testing"

	"ticketing/domain"
)

// WebhookEvent has one alternative for each type of event, and together they have the fields of WebhookEventData.
func TestDescriptionCoversWebhookEvents(t *testing.T) {
	m := loadModel(t)
	var types []string
	fields := map[string]bool{}
	for _, alternative := range schemaAt(m, "WebhookEvent").OneOf {
		own := schemaAt(m, alternative.Name()).AllOf[1].Properties
		kind, _ := own.Get("type")
		for _, value := range kind.Enum {
			types = append(types, value.Value)
		}
		data, _ := own.Get("data")
		for _, name := range propertiesOf(m, data) {
			fields[name] = true
		}
	}
	for _, pair := range [][2][]string{
		{types, append(domain.WebhookEventTypes(), domain.HookTest)},
		{slices.Collect(maps.Keys(fields)), propertiesOf(m, schemaAt(m, "WebhookEventData"))},
	} {
		slices.Sort(pair[0])
		if slices.Sort(pair[1]); !slices.Equal(pair[0], pair[1]) {
			t.Errorf("the events have %v, want %v", pair[0], pair[1])
		}
	}
}
