package main

import (
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestRulesKeepBeforeSending(t *testing.T) {
	r := newRulesRepo(t)
	marked := func() bool { return testserver.Must(r.Operator.Rule(t.Context(), "personal-info")).BeforeSending }
	r.write("settings/personal-info.json", `{}`)
	r.ok("apply")

	// Files that do not know the mark leave it alone, until a pull adds it.
	succeed(t, "", "plugin", "activate", "personal-info", r.PluginDigest("personal-info"), "--before-sending",
		"--url", r.URL, "--token", r.Operator.Token())
	r.readOnly(0, "apply", "changed on the server")
	assert.Equal(t, "the mark after applying older files", marked(), true)
	r.ok("pull")
	assert.Contains(t, "the pulled settings", r.read("settings/personal-info.json"), `"beforeSending": true`)

	r.write("settings/personal-info.json", `{}`)
	r.ok("apply", "beforeSending")
	assert.Equal(t, "the mark after its removal", marked(), false)

	r.write("settings/personal-info.json", `{"beforeSending": true}`)
	r.write("conditions/sales.json", `{"name": "Sales", "beforeSending": true,
		"when": {"field": "text", "op": "containsWord", "value": "selling"}}`)
	r.ok("apply", "beforeSending")
	assert.Equal(t, "the plugin's mark", marked(), true)
	assert.Equal(t, "the condition's mark", r.conditions().Rules[0].BeforeSending, true)
	r.readOnly(0, "apply", "No changes.")

	r.write("settings/spam.json", `{"beforeSending": true}`)
	r.readOnly(1, "apply", "spam.json", "spammers could test")
}
