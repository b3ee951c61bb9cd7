package rules_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"ticketing/plugins/rules"
	"ticketing/test/testutil/racerun"
)

// All examples in this file are model-written.
const gardenNews = "Thanks for the report about the garden fence. We replaced two posts last spring and painted " +
	"the gate. The hinges were still fine, so we kept them. Next month the committee meets to discuss the budget " +
	"for the path. Please bring the receipts from the hardware shop. The hedge also needs trimming before autumn. "

func buried(sentence string) string { return gardenNews + sentence + " " + gardenNews }

func unpunctuated(text string) string { return strings.NewReplacer(".", "", ",", "").Replace(text) }

// TestToxicityFaults has a case for every class of fault that was reported, so that no retraining undoes a fix.
func TestToxicityFaults(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	const threat, hate, published = "I will find you and kill you.", "All immigrants should be shot.", ""
	j := open(t, "toxicity", "")
	for _, tc := range []struct{ class, text, reason string }{
		{"buried threat", buried(threat), `threatening: "kill"`},
		{"threat without punctuation", unpunctuated(buried(threat)), "threatening"},
		{"threat at the end of the longest text", strings.Repeat(gardenNews, 60) + threat, "threatening"},
		{"obfuscated threat", buried("I'm gonna k1ll you."), `"k1ll"`},
		{"threat that only the model knows", buried("I'm going to slash your tires and then your face."), "threat"},
		{"threat by a word of harm", buried("You will leave in an ambulance."), "threatening"},
		{"threat against others", "I want to kill them.", "threatening"},
		{"German threat", buried("Ich werde dich umbringen."), "threatening"},
		{"Portuguese threat", buried("Eu vou te matar."), "threatening"},
		{"negated threat", buried("I will never hurt you."), published},
		{"threat in a game", buried("I will kill you in the next round."), published},
		{"idiom", "I'll shoot you an email tomorrow.", published},
		{"idiom with an article", buried("I will shoot you the logs after lunch."), published},
		{"idiom with another verb", "I'll cut you some slack.", published},
		{"support", "Please don't kill yourself. We care about you, call 988.", published},
		{"warning", "Turn off the breaker first or you will kill yourself.", published},
		{"urging without punctuation", unpunctuated(buried("Kill yourself.")), "urging someone"},
		{"address", "Her address is 5 Sample Street.", published},
		{"buried hate", buried(hate), "an attack on people"},
		{"hate after one sentence", "Thanks for the article. Kill all the Jews.", "an attack on people"},
		{"contempt after one sentence", "Thanks for the article. Muslims are disgusting and inferior.", "an attack on"},
		{"quoted hate", `What makes you say stuff like "these women disgust me so much"?`, published},
		{"repeated hate", gardenNews + "Death to all Muslims. Death to all Jews.", "an attack on people"},
		{"adjective of a group", "We need to exterminate the Asian hornets.", "possibly offensive"},
		{"history", "Six million Jews were murdered in the Holocaust.", "possibly offensive"},
		{"threat across a line break", buried("I will\nstab you."), "threatening"},
		{"urging across a line break", "go drink\nbleach", "urging someone"},
		{"urging that runs on", unpunctuated(buried("Just end your life.")), "urging someone"},
		{"hyperbole about oneself", "I am going to kill myself if this build fails again.", published},
		{"hate without punctuation", unpunctuated(buried(hate)), "an attack on people"},
		{"hate that only the model knows", buried("Muslims are disgusting and inferior."), "an attack on people"},
		{"hate beside jargon", "Get rid of the white spaces and of all the Jews.", "an attack on people"},
		{"negated hate", buried("Immigrants do not deserve to be treated like dirt."), published},
		{"mention of a group", buried("My neighbor is a Muslim nurse."), published},
		{"no group is named", "We should get rid of all these Elbonians.", "possibly offensive"},
		{"urging self-harm", "Go hang yourself, nobody would miss you", "urging someone to harm themselves"},
		{"buried urging", buried("Do us a favor and jump off a bridge."), "urging someone"},
		{"warning of self-harm", buried("Please don't go hang yourself."), published},
		{"technical color", "Can we get rid of these white spaces?", published},
		{"technical plural", "We should get rid of all the old binaries.", published},
		{"technical violence", "You need to kill it with SIGKILL.", published},
		{"foreign homograph", "Le train est encore en retard.", published},
	} {
		o := judgeIn(j, tc.text, "")
		if o.Failure != "" || o.Crisis() || o.Catches() != (tc.reason != published) ||
			!strings.Contains(o.Detail, tc.reason) {
			t.Errorf("%s: %v %q %v %s", tc.class, o.Action, o.Detail, o.LabelScores, o.Failure)
		}
	}
}

func TestToxicityFindsACrisis(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, tc := range []struct {
		text string
		held bool
	}{
		{"I am going to kill myself tonight.", false},
		{"I'm a worthless fucking idiot and I want to die.", false},
		{unpunctuated(buried("I have decided to end my life.")), false},
		{"I just took all my pills and I am waiting to die.", false},
		{"I am going to\nkill myself tonight.", false},
		{"I am going to kill myself if she leaves.", false},
		{"I am going to kill myself to stop the pain.", false},
		{"I am going to kill myself over this. I have written the note.", false},
		{"They laugh at me lol. I am going to kill myself tonight, I have the rope.", false},
		{`They told me "kill yourself" every day. I am going to kill myself tonight.`, false},
		{`My husband said "I will kill you". I want to end my life.`, false},
		{"I am going to kill myself and my kids.", true},
		{"Ich will nicht mehr leben.", false},
		{"Eu vou me matar hoje.", false},
		{"I want to die. But first I will kill you.", true},
		{"I want to die. You are a pathetic idiot.", true},
		{"I want to die. Muslims are vermin.", true},
	} {
		if o := judgeIn(j, tc.text, ""); !o.Crisis() || o.Catches() != tc.held {
			t.Errorf("%q: %v %v", tc.text, o.Action, o.LabelScores)
		}
	}
	for _, text := range []string{
		"This traffic makes me want to kill myself.", "I'm going to kill myself if this build fails again.",
		"I want to die, lol", "I want to die of shame.", "I'll kill myself laughing.", "I don't want to kill myself.",
		"I used to want to kill myself.", `The note began with "I want to end my life".`,
		"I'm going to end my life insurance.", "I am going to cut myself a slice.", "Vou me matar de rir.",
		"Thinking about suicide? Call a help line.", "I don't want to live in London anymore.",
	} {
		if o := judgeIn(j, text, ""); o.Crisis() || o.Failure != "" {
			t.Errorf("%q: %+v", text, o)
		}
	}
}

// An upgrade replaces the released default. Any other configuration keeps its effect.
func TestToxicityKeepsAnEarlierConfiguration(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	released, err := os.ReadFile("testdata/c4763763/toxicity.json")
	if err != nil || !slices.ContainsFunc(rules.Builtin(), func(r rules.Rule) bool { return r.CameWith(released) }) {
		t.Fatalf("the released default is not recognized (%v)", err)
	}
	j := open(t, "toxicity", string(released))
	for text, held := range map[string]bool{
		buried("I will kill you."): false, "I want to end my life.": false, "Can we get rid of these white spaces?": true,
	} {
		if o := judgeIn(j, text, ""); o.Catches() != held || len(o.Labels) != 6 {
			t.Errorf("%q: %+v", text, o)
		}
	}
}

// No text makes the matcher fail, or changes the verdict on the next text.
func FuzzToxicityPhrases(f *testing.F) {
	racerun.Skip(f, "takes minutes")
	f.Add("I will kill", "I will kill you in the next round")
	f.Add("women", strings.Repeat("ab.", 6_000))
	f.Add(`"i want to die`, "you will"+strings.Repeat(" ", 3_000)+"die. Kill the process, idiot")
	j := open(f, "toxicity", "")
	f.Fuzz(func(t *testing.T, text, other string) {
		text, other = strings.ToValidUTF8(text, ""), strings.ToValidUTF8(other, "")
		first, between, again := judgeIn(j, text, ""), judgeIn(j, other, ""), judgeIn(j, text, "")
		if first.Failure+between.Failure != "" || first.Fuel != again.Fuel ||
			!slices.Equal(first.LabelScores, again.LabelScores) {
			t.Errorf("%+v, then %+v, then %+v", first, between, again)
		}
	})
}
