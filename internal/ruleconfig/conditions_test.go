package ruleconfig

import "testing"

// What nobody changes stays: other members, a stored list, and a list without entries, which no text meets.
func TestConditionsComeBack(t *testing.T) {
	const config = `{"judge_staff":true,"match":[{"words":"sha256:00"},{"domains":[]}],` +
		`"regex":[{"patterns":["<a"],"kind":"post"}],"any":[{"links":2}]}`
	all, err := Conditions([]byte(config))
	if err != nil || len(all) != 4 {
		t.Fatalf("%+v, %v", all, err)
	}
	if got, err := PutConditions([]byte(config), all); err != nil || string(got) != config {
		t.Errorf("%s, %v", got, err)
	}
}
