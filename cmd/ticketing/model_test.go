package main

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
)

// approveHeld stores an item that the model holds, and approves it as a moderator.
func approveHeld(t *testing.T, api *client.Client) {
	t.Helper()
	_, err := api.CreateSpace(t.Context(), "game", "Game")
	if err != nil {
		t.Fatal(err)
	}
	succeed(t, "", "model", "change", "guard", "--enabled", "--sample", "100", "--spaces", "game")
	item := client.JudgedText{ID: "1", Text: "I made " + fakemodel.Trigger + " today.", Keep: true}
	item.Author.ID = "kim"
	if _, err := api.JudgeMany(t.Context(), "game", []client.JudgedText{item}); err != nil {
		t.Fatal(err)
	}
	open := poll(t, func() (client.List[client.Ticket], error) {
		return api.Tickets(t.Context(), client.TicketFilter{State: domain.TicketOpen}, client.Page{})
	}, func(l client.List[client.Ticket]) bool { return len(l.Items) == 1 })
	if _, err := api.Decide(t.Context(), open.Items[0].ID, "*", domain.OutcomeApprove, ""); err != nil {
		t.Fatal(err)
	}
	poll(t, func() (client.ModelTrial, error) {
		return api.RunModelTrial(t.Context(), client.NewModelTrial{Endpoint: client.ModelChange{Name: "guard"}}, nil)
	}, func(trial client.ModelTrial) bool { return trial.Total == 1 })
}

func TestModelCommands(t *testing.T) {
	l, model := server(t), fakemodel.Start(t)
	expect := func(got string, wants ...string) {
		t.Helper()
		for _, want := range wants {
			if !strings.Contains(got, want) {
				t.Errorf("%q lacks %q", got, want)
			}
		}
	}
	expect(succeed(t, "", "model", "test", model.URL, fakemodel.Trigger), "violation", fakemodel.Label)
	policy := write(t, "policy.txt", "\ufeffNo taunts.\r\nNo threats.\r\n")
	expect(succeed(t, "sk-0123456789\n", "model", "create", "guard", model.URL, "--format", "chat", "--policy", policy,
		"--key-stdin", "--bands", "my-rule:10-20"), "disabled")
	expect(succeed(t, "", "model", "test", "guard", "Hello"), "clean")
	if r := model.Requests()[1]; r.Key != "sk-0123456789" ||
		!strings.Contains(r.System, "\nNo taunts.\nNo threats.\n") {
		t.Errorf("the model received %+v", r)
	}
	succeed(t, "", "model", "change", "guard", "--bands", "", "--release=false")
	if e := decode[domain.ModelEndpoint](t, succeed(t, "", "model", "show", "guard")); len(e.ScoreBands) != 0 ||
		e.Release || !e.Hold || !e.HasSecret || e.Format != "chat" {
		t.Errorf("%+v", e)
	}
	expect(fail(t, "", "model", "change", "guard"), "at least one setting")
	expect(fail(t, "", "model", "change", "guard", "--bands", "toxicity"), "toxicity:30-95")
	expect(fail(t, "", "model", "change", "guard", "--endpoint", fakemodel.Start(t).URL), "key")
	expect(fail(t, "", "model", "trial", "guard"), "not approved or rejected any content")

	approveHeld(t, l.api)
	expect(succeed(t, "", "model", "trial", "guard"), "agrees with 0 of 1 decision", "moderator: approved",
		fakemodel.Rationale)
	expect(succeed(t, "", "model", "list"), "guard", "enabled")
	model.Stop()
	expect(fail(t, "", "model", "test", "guard", "Hello"), "Could not reach the endpoint")
	succeed(t, "", "model", "delete", "guard")
	expect(fail(t, "", "model", "show", "guard"), "No external model")
}
